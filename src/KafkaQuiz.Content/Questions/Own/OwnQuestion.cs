using System.Text;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Lint;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions.Own;

/// <summary>
/// Reads an instructor's own question with the model and the validator of the course's banks, under relaxed rules: one language is
/// enough, lists may be shorter or longer, and level, reasons, examples and source are optional (docs/reference/own-questions.md).
/// </summary>
public static class OwnQuestion
{
    /// <summary>How the key of every instructor's bank begins. The key stands where a course question has its section.</summary>
    public const string BankPrefix = "bank-";

    /// <summary>Maximum number of characters in the YAML text of one question.</summary>
    public const int MaxLength = 64 * 1024;

    /// <summary>Maximum number of characters in a question's id within its bank.</summary>
    public const int MaxIdLength = 64;

    /// <summary>Where the canonical form keeps the bank's secret.</summary>
    internal const string SecretKey = "secret";

    /// <summary>The <see cref="QuestionInfo.Source"/> of a question that has no link.</summary>
    public static Uri NoLink { get; } = new("about:blank");

    /// <summary>Whether a full question id, or a section, belongs to an instructor's bank.</summary>
    public static bool IsOwn(string idOrSection) => idOrSection.StartsWith(BankPrefix, StringComparison.Ordinal);

    /// <summary>Reads and validates one question. Bad input never throws.</summary>
    /// <param name="yaml">The question as one YAML map.</param>
    /// <param name="bankKey">The key of its bank, beginning with <see cref="BankPrefix"/>.</param>
    /// <param name="secret">
    /// The bank's secret. It goes into the content hash and the shuffles: a learner who sees those could otherwise compute the key from them.
    /// </param>
    public static OwnQuestionReading Read(string yaml, string bankKey, string secret = "")
    {
        var faults = new FaultList("question") { IsRelaxed = true };
        if (yaml.Length > MaxLength)
        {
            var message = new LocalizedText($"문제가 너무 깁니다({MaxLength}자 이하).", $"The question is too long (at most {MaxLength} characters).");
            faults.Add(FaultSeverity.Error, 1, 1, "too-long", message);
        }

        var node = faults.Errors == 0 ? YamlFile.Read(yaml, faults) : null;
        var question = node is null ? null : Validate(node, bankKey, secret, faults);
        var problems = faults.All.DistinctBy(fault => (fault.Place, fault.Message))
            .Select(fault => new QuestionProblem(node is null ? "" : FindPath(node, fault.Place) ?? "", fault));
        return new(faults.Errors == 0 ? question : null, [.. problems]);
    }

    /// <summary>The key of the bank that a full question id, or a bank's key, names.</summary>
    public static string GetBankKey(string id) => id.Split('/')[0];

    internal static Question? WithSecret(Question? question, string? secret) =>
        question is null || secret is null ? question : question with { Info = question.Info with { Secret = secret } };

    private static Question? Validate(YamlNode node, string bankKey, string secret, FaultList faults)
    {
        QuestionReader.Shape.Check(node, faults);
        if (node["id"] is { Text.Length: > MaxIdLength } id)
            faults.Error(id, "too-long", $"id가 너무 깁니다({MaxIdLength}자 이하).", $"The id is too long (at most {MaxIdLength} characters).");
        if (faults.Errors > 0)
            return null;

        // An uploaded image is named by its own hash, so the canonical form alone identifies what is shown.
        string? figure = node["figure"]?.Text;
        var parts = CanonicalJson.Read(QuestionReader.Canonical(node, bankKey, figure)).Entries;
        var secretPart = new YamlEntry(new(SecretKey, true, 0, 0), new YamlScalar(secret, true, 0, 0));
        string canonical = CanonicalJson.Write(new YamlMap([.. parts, secretPart], 0, 0));

        // Variants are cached by hash, and a change must show without a restart, so the hash also covers the worked solution.
        string hash = ContentHash.Of(canonical, Encoding.UTF8.GetBytes(CanonicalJson.Write(node)));
        var question = QuestionReader.ReadItem(node, bankKey, canonical, hash, figure, null, false, faults, isChecked: false);
        question = WithSecret(question, secret);
        if (question is not null)
        {
            var item = new ReadQuestion(question, node, faults.File);
            DrawLint.Check(item, faults);
            BankLint.CheckLengths(item, faults);
            if (question.IsParameterised && faults.Errors == 0)
                CheckEveryVariant(question, node, faults);
        }

        return question;
    }

    // The lint skips a seed whose first draw fails `require`. An attempt draws again then, and that draw must not fail in an exam.
    private static void CheckEveryVariant(Question question, YamlNode node, FaultList faults)
    {
        try
        {
            for (ulong seed = 0; seed < DrawLint.Draws; seed++)
                question.Vary(seed);
        }
        catch (ExpressionException error)
        {
            faults.Add(FaultSeverity.Error, node.Line, node.Column, "draw-fails", error.Problem);
        }
    }

    // A block map begins where its first key does, so the outermost node at the position is the one that was meant.
    private static string? FindPath(YamlNode node, Place place)
    {
        if (node.Line == place.Line && node.Column == place.Column)
            return "";
        var children = node.Entries.Select(entry => (Name: entry.Key.Text, Node: entry.Value))
            .Concat(node.Items.Select((item, index) => (Name: index.ToString(provider: null), Node: item)));
        foreach (var (name, child) in children)
        {
            if (FindPath(child, place) is { } path)
                return path.Length == 0 ? name : name + "." + path;
        }

        return null;
    }
}

/// <summary>The result of reading an instructor's question.</summary>
/// <param name="Question">Null if there is an error.</param>
/// <param name="Problems">Errors, and warnings that are only advice.</param>
public sealed record OwnQuestionReading(Question? Question, IReadOnlyList<QuestionProblem> Problems);

/// <summary>An error or a warning, with the field that it is about.</summary>
/// <param name="Path">Keys and list indexes joined by dots (<c>choices.0.text</c>); empty for the question as a whole.</param>
/// <param name="Fault">What is wrong, and at which line.</param>
public sealed record QuestionProblem(string Path, Fault Fault)
{
    /// <summary>Whether it keeps the question from being used.</summary>
    public bool IsError => Fault.Severity == FaultSeverity.Error;

    /// <summary>The message, followed by the fix if there is one.</summary>
    public LocalizedText Text =>
        Fault.Fix is { } fix ? new LocalizedText(Fault.Message.Ko + " " + fix.Ko, Fault.Message.En + " " + fix.En) : Fault.Message;
}
