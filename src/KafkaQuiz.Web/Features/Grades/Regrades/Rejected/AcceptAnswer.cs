using System.Security.Claims;
using System.Text.Json.Nodes;
using KafkaQuiz.Assessment.Regrading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Rejected;

/// <summary>Accepts a group of rejected answers with a regrade, and on request adds the answer to an instructor's own question.</summary>
internal sealed class AcceptAnswer(StartRegrade regrade, BankAccess banks, ReadBank read, SaveQuestion save)
{
    /// <summary>The fields whose key is a list of texts that is the same for every learner.</summary>
    public static IReadOnlyList<string> GetListFields(Question question) => question.Vary(0) switch
    {
        _ when question.IsParameterised => [],
        ClozeVariant cloze => [.. cloze.Blanks.OfType<TextBlank>().Select(blank => blank.Field)],
        ShortTextVariant or CommandVariant or ConfigVariant => ["text"],
        _ => [],
    };

    public async Task<ClassAnswer<RegradeRun>> HandleAsync(
        ClaimsPrincipal user, RegradeForm form, bool addsToKey, CancellationToken cancellationToken)
    {
        // The reason does not quote the answer, because learners may see it before the keys are released.
        string why = T("답안을 검토한 결과 정답으로 인정했습니다.", "This answer was reviewed and accepted as correct.");
        var result = await regrade.HandleAsync(user, form with { Mode = "accepted", Why = why }, cancellationToken);
        if (!addsToKey || result is not RegradeRun run || await TryAddToKeyAsync(user, run, cancellationToken)) return result;
        return new FormErrors("", T(
            "정답으로 인정했지만 문제에는 추가하지 못했습니다. 게시하지 않은 초안이 있거나 정답이 너무 많습니다. 편집기에서 직접 추가해 주세요.",
            "The answer was accepted, but not added to the question, which may have an unpublished draft or too many answers. "
            + "Add it in the editor."));
    }

    private async Task<bool> TryAddToKeyAsync(ClaimsPrincipal user, RegradeRun run, CancellationToken cancellationToken)
    {
        if (AcceptedEntry.Parse(run.Accepted) is not { } entry || run.Subject.Split('/') is not [var key, var name]) return false;
        if (!await banks.TryOpenAsync(user, key, BankRole.Editor, cancellationToken)) return false;

        // Publishing would release somebody's draft with it.
        var bank = banks.Opened(key);
        if (await read.FindAsync(bank, name, cancellationToken) is not { HasDraft: false } stored) return false;
        var tree = QuestionYaml.Parse(stored.Yaml, out _);
        var field = entry.Field == "text" ? tree : tree?["blanks"]?[entry.Field["blank.".Length..]];
        if (field?["answers"] is not JsonArray answers) return false;

        // Answers are templates, in which a learner's brace must stay a brace.
        string literal = entry.Text.Replace("{", "{{", StringComparison.Ordinal);
        if (answers.Any(answer => answer?.ToString() == literal)) return true;
        answers.Add((JsonNode)literal);
        var saved = await save.HandleAsync(bank, name, new(QuestionYaml.Write(tree!), null, stored.Revision, true), cancellationToken);
        return saved.Status == SaveStatus.Saved;
    }
}
