using System.Text.Json;
using System.Text.Json.Serialization;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Data.Classes;

/// <summary>So many questions from one place of the course.</summary>
/// <param name="Scope">A section (<c>4.3</c>) or a chapter (<c>4</c>).</param>
/// <param name="Count">1 or more.</param>
public sealed record QuizPart(string Scope, int Count)
{
    /// <summary>Whether the question of this full id is in the part's section, chapter or bank.</summary>
    public bool Covers(string question) =>
        question.Length > Scope.Length && question[Scope.Length] is '.' or '/' && question.StartsWith(Scope, StringComparison.Ordinal);
}

/// <summary>What a quiz asks that an instructor composed: questions that are drawn anew for each attempt, questions that everybody gets, or both.</summary>
public sealed record QuizPlan
{
    /// <summary>Questions that a quiz has at most.</summary>
    public const int MostQuestions = 100;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web);

    /// <summary>Of this form, for whoever changes it.</summary>
    public int Version { get; init; } = 1;

    /// <summary>What is drawn.</summary>
    public IReadOnlyList<QuizPart> Parts { get; init; } = [];

    /// <summary>Full ids of the questions that everybody gets.</summary>
    public IReadOnlyList<string> Picked { get; init; } = [];

    /// <summary>Levels that are drawn (<c>apply</c>); empty for all.</summary>
    public IReadOnlyList<string> Levels { get; init; } = [];

    /// <summary>Kinds that are drawn (<c>single-choice</c>); empty for all.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];

    /// <summary>Whether everybody gets the picked questions in the order of <see cref="Picked"/>, followed by the drawn ones part by part.</summary>
    public bool FixedOrder { get; init; }

    /// <summary>Whether the parts take the course's exam-only questions first, and give every attempt the same sections and levels.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ExamPool { get; init; }

    /// <summary>Points by the id of a picked question, or by the scope of a part for each of its questions. Others keep their own.</summary>
    public IReadOnlyDictionary<string, decimal> Points { get; init; } = new Dictionary<string, decimal>();

    /// <summary>Questions of an attempt.</summary>
    [JsonIgnore]
    public int Count => Picked.Count + Parts.Sum(part => part.Count);

    /// <summary>Reads <see cref="Assignment.Questions"/>; a plan without questions where there is none.</summary>
    public static QuizPlan Read(string questions) => questions.Length == 0 ? new() : JsonSerializer.Deserialize<QuizPlan>(questions, Json)!;

    /// <summary>The keys of the instructors' banks that it draws from, and the full ids of the questions that it picks from such banks.</summary>
    public IEnumerable<string> GetBankReferences() => Parts.Select(part => part.Scope).Concat(Picked).Where(OwnQuestion.IsOwn);

    /// <summary>Whether one of its parts has exactly this scope, such as the key of a bank.</summary>
    public bool DrawsFrom(string scope) => Parts.Any(part => part.Scope == scope);

    /// <summary>Whether it draws from a chapter or section, and so has a choice between public and exam-only questions.</summary>
    public bool DrawsFromCourse() => Parts.Any(part => !OwnQuestion.IsOwn(part.Scope));

    /// <summary>Whether it asks any question that is hidden for its sake. What it draws from the public course is not.</summary>
    public bool ReservesQuestions() => Picked.Count > 0 || ExamPool || GetBankReferences().Any();

    /// <summary>Whether it may draw the question of this full id from the exam pool.</summary>
    public bool DrawsFromExamPool(string question) =>
        ExamPool && Content.Questions.ExamPool.MayContain(question) && Parts.Any(part => part.Covers(question));

    /// <summary>Writes what <see cref="Read"/> reads.</summary>
    public string Write() => JsonSerializer.Serialize(this, Json);
}
