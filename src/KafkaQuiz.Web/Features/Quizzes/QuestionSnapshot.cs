using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>The course's questions that an assignment can ask, in one version. Immutable; stored as a <see cref="QuestionSet"/>.</summary>
internal sealed class QuestionSnapshot
{
    private QuestionSnapshot(IReadOnlyList<string> scopes, IEnumerable<Entry> entries)
    {
        Scopes = scopes;
        Entries = [.. entries];
        var versions = Entries.Select(entry => entry.Version).Order(StringComparer.Ordinal);
        Hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', scopes.Concat(versions)))));
    }

    /// <summary>The chapters and sections that are drawn from, and the ids of picked questions; sorted.</summary>
    public IReadOnlyList<string> Scopes { get; }

    public IReadOnlyList<Entry> Entries { get; }

    public string Hash { get; }

    /// <summary>What a quiz takes from the course. An instructor's own questions change only when their author publishes them.</summary>
    public static IReadOnlyList<string> GetScopes(Assignment assignment, QuizPlan plan)
    {
        if (assignment.Kind == AssignmentKind.ChapterQuiz) return [assignment.Scope];
        var scopes = plan.Parts.Select(part => part.Scope).Concat(plan.Picked).Where(scope => !OwnQuestion.IsOwn(scope));
        return [.. scopes.Distinct().Order(StringComparer.Ordinal)];
    }

    public static QuestionSnapshot Take(CourseContent course, IReadOnlyList<string> scopes) => new(scopes, Select(course, scopes));

    /// <summary>A question that the course still has in that version is not parsed again, and has today's worked solution.</summary>
    public static QuestionSnapshot Parse(string json, CourseContent course)
    {
        var stored = JsonSerializer.Deserialize<StoredSet>(json, JsonSerializerOptions.Web)!;
        return new(stored.Scopes, stored.Questions.Select(Read));

        Entry Read(StoredQuestion row)
        {
            var question = course.QuestionByHash(row.Hash) ?? QuestionArchive.Read(row.Canonical, row.Hash, row.Annotations);
            var info = question.Info with { Objective = row.Objective, IsRetired = row.IsRetired, IsAdvanced = row.IsAdvanced };
            return new(question with { Info = info }, row.IsExamOnly);
        }
    }

    public string ToJson()
    {
        var questions =
            from entry in Entries
            let info = entry.Question.Info
            select new StoredQuestion(
                info.ContentHash, info.Canonical, info.Annotations, info.Objective, info.IsRetired, info.IsAdvanced, entry.IsExamOnly);
        return JsonSerializer.Serialize(new StoredSet(Scopes, [.. questions]), JsonSerializerOptions.Web);
    }

    /// <summary>After the staff have edited the quiz: what it had stays as it was, and what they added comes from the course.</summary>
    public QuestionSnapshot WithScopes(IReadOnlyList<string> scopes, CourseContent course)
    {
        var kept = Entries.Where(entry => IsIn(scopes, entry.Question));
        return new(scopes, kept.UnionBy(Select(course, [.. scopes.Except(Scopes)]), entry => entry.Question.Id));
    }

    public QuestionSnapshot WithVersion(Question corrected) =>
        new(Scopes, Entries.Select(entry => entry.Question.Id == corrected.Id ? entry with { Question = corrected } : entry));

    /// <summary>The course's map with only these questions, to draw from.</summary>
    public CourseContent ToContent(CourseContent course)
    {
        var questions = Entries.ToLookup(entry => entry.IsExamOnly, entry => entry.Question);
        return new(course.Course, [.. questions[false]], [], [.. questions[true]]);
    }

    private static IEnumerable<Entry> Select(CourseContent course, IReadOnlyList<string> scopes) => course.AllQuestions
        .Where(question => IsIn(scopes, question))
        .Select(question => new Entry(question, course.IsExamOnly(question.Id)));

    public static bool IsIn(IReadOnlyList<string> scopes, Question question) =>
        scopes.Any(scope => scope == question.Id || (!question.IsRetired && new QuizPart(scope, 1).Covers(question.Id)));

    internal sealed record Entry(Question Question, bool IsExamOnly)
    {
        /// <summary>Differs if the question asks something else, or other quizzes draw it.</summary>
        public string Version => $"{Question.ContentHash} {Question.IsRetired} {Question.Info.IsAdvanced} {IsExamOnly}";
    }

    private sealed record StoredSet(IReadOnlyList<string> Scopes, IReadOnlyList<StoredQuestion> Questions);

    private sealed record StoredQuestion(
        string Hash, string Canonical, string Annotations, string? Objective, bool IsRetired, bool IsAdvanced, bool IsExamOnly);
}
