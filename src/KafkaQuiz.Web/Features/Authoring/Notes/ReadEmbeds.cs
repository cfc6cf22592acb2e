using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>A question in a note, with which readers check themselves. Nothing of it is stored or graded.</summary>
/// <param name="Name">Its id within the bank.</param>
/// <param name="Position">Among the questions that the note shows, from 1.</param>
/// <param name="Variant">The same for every reader.</param>
public sealed record NoteQuestion(string Name, int Position, QuestionVariant Variant)
{
    /// <summary>The hash of its picture; null if it has none.</summary>
    public string? Picture => Variant.Head.Figure?[QuestionImage.PathPrefix.Length..];

    public RunItem ToItem(Response answer) => new(Position, Variant, answer, 0, null, []);
}

/// <summary>Those of a note's questions and labs that one reader gets.</summary>
public sealed record NoteEmbeds(IReadOnlyList<NoteQuestion> Questions, IReadOnlyList<LabDefinition> Labs);

/// <summary>Finds the questions and labs of a note. A note opens no lab, and reveals no key of an assignment.</summary>
internal sealed class ReadEmbeds(KafkaQuizDbContext database, PublishedBanks banks, LabCatalog labs)
{
    public async Task<NoteEmbeds> HandleAsync(Guid user, string bankKey, OwnNoteText text, CancellationToken cancellationToken)
    {
        var open = new List<LabDefinition>();
        foreach (string id in text.ListTargets(NotePartKind.Lab))
        {
            if (await labs.FindAsync(user, id, cancellationToken) is { } lab) open.Add(lab);
        }

        return new(await ListQuestionsAsync(bankKey, text, cancellationToken), open);
    }

    /// <summary>The published ones, without those that an assignment of any running class can ask.</summary>
    public async Task<List<NoteQuestion>> ListQuestionsAsync(string bankKey, OwnNoteText text, CancellationToken cancellationToken)
    {
        var names = text.ListTargets(NotePartKind.Question);
        if (names.Count == 0) return [];

        var running = database.Set<Classroom>().Where(classroom => classroom.ArchivedAt == null).Select(classroom => classroom.Id);
        var plans = await database.Set<Assignment>()
            .Where(assignment => assignment.Questions.Contains(bankKey) && running.Contains(assignment.ClassId))
            .Select(assignment => assignment.Questions).ToListAsync(cancellationToken);
        var assigned = plans.SelectMany(plan => QuizPlan.Read(plan).GetBankReferences()).ToHashSet();
        if (assigned.Contains(bankKey)) return [];

        var bank = await banks.ReadAsync(bankKey, cancellationToken);
        var shown = new List<NoteQuestion>();
        foreach (string name in names)
        {
            string id = $"{bankKey}/{name}";
            if (!assigned.Contains(id) && bank.Questions.FirstOrDefault(found => found.Id == id) is { } question)
                shown.Add(new(name, shown.Count + 1, question.Vary(0)));
        }

        return shown;
    }
}
