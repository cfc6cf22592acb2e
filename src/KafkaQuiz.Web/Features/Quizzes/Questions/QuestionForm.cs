using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Web.Features.Quizzes.Questions;

/// <summary>
/// How questions stand in a form: every field of a response is <c>q3.FIELD</c>, and <c>q3.base</c> is the number of the answer that the
/// page showed. With it a page that stayed open in another window, or that is sent twice, overwrites nothing that its reader did not change.
/// </summary>
internal static partial class QuestionForm
{
    /// <summary>The number of the answer that the page showed.</summary>
    private const string Base = "base";

    /// <summary>Name of the cascading value that says that the answers on a page are a learner's, and read by somebody else.</summary>
    public const string OfLearner = "OfLearner";

    /// <summary>Name of the cascading value that says where the image of an unpublished question is.</summary>
    public const string FigureAddress = "FigureAddress";

    public static string AskId(int position) => $"q{position}-ask";

    public static string CardId(int position) => $"q{position}";

    /// <summary>Id of the line that says whether the answer is right: where the reader goes on after checking it.</summary>
    public static string VerdictId(int position) => $"q{position}-verdict";

    /// <summary>Id of what must change in the answer.</summary>
    public static string NoticeId(int position) => $"q{position}-notice";

    public static string Name(int position, string field) => $"q{position}.{field}";

    /// <summary>A field that stands for an answer but belongs to no question of the attempt, in words that help; null where there is none.</summary>
    public static LocalizedText? Foreign(IFormCollection form, RunAttempt attempt)
    {
        foreach (string name in form.Keys)
        {
            if (AnswerField().Match(name) is not { Success: true } match) continue;
            string field = match.Groups["field"].Value;
            if (!int.TryParse(match.Groups["position"].Value, out int position) || position < 1 || position > attempt.Items.Count)
                return new($"'{name}' 필드에 해당하는 문제가 없습니다. 아무것도 저장하지 않았습니다.", $"No question has a field named '{name}'. Nothing was saved.");
            var variant = attempt.Items[position - 1].Variant;
            if (field != Base && !variant.Fields.Contains(field)) return AnswerFields.Refuse(position, field, variant);
        }

        return null;
    }

    /// <summary>The answers that differ from those that the page showed.</summary>
    public static IReadOnlyList<SaveResponses.Item> Changes(IFormCollection form, RunAttempt attempt)
    {
        var changes = new List<SaveResponses.Item>();
        foreach (var item in attempt.Items)
        {
            if (item.Grade is not null || !int.TryParse(form[Name(item.Position, Base)], out int shown)) continue;
            var given = Read(form, item);
            if (given.Json == AnswerAt(item, shown)) continue;
            // The next number if nothing came in between, so that the same form sent twice is one answer.
            changes.Add(new SaveResponses.Item(item.Position, shown == item.Sequence ? shown + 1 : null, given));
        }

        return changes;
    }

    /// <summary>What the form answers a question, whatever became of it before.</summary>
    public static Response Given(IFormCollection form, RunAttempt attempt, int position) =>
        attempt.Items.FirstOrDefault(item => item.Position == position) is { } item ? Read(form, item) : Response.Empty;

    /// <summary>All answer fields of a position, for a form whose question is not known yet.</summary>
    public static Response Given(IFormCollection form, int position)
    {
        string prefix = Name(position, "");
        var names = form.Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal));
        return Read(form, position, names.Select(name => name[prefix.Length..]).Where(field => field != Base));
    }

    /// <summary>Whether the page showed the newest answer to a question; else the form was sent twice, or another window was quicker.</summary>
    public static bool ShowsNewest(IFormCollection form, RunItem item) => int.TryParse(form[Name(item.Position, Base)], out int shown) && shown == item.Newest().Sequence;

    private static string AnswerAt(RunItem item, int sequence) =>
        item.Log.FirstOrDefault(entry => entry.Sequence == sequence)?.Value ?? Response.Empty.Json;

    private static Response Read(IFormCollection form, RunItem item) => Read(form, item.Position, item.Variant.Fields);

    private static Response Read(IFormCollection form, int position, IEnumerable<string> fields) =>
        Response.Of([.. fields.Select(field => (field, form[Name(position, field)].OfType<string>().Select(Normal).ToArray()))]);

    // A form sends line ends as CR LF whatever the reader typed.
    private static string Normal(string value) => value.ReplaceLineEndings("\n");

    [GeneratedRegex(@"^q(?<position>\d+)\.(?<field>.+)$", RegexOptions.CultureInvariant)]
    private static partial Regex AnswerField();
}
