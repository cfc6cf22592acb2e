using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Statistics;
using KafkaQuiz.Statistics.Items;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>How what a class was assigned fares with its learners.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Assignments">By due time; those that nobody has handed in yet too.</param>
public sealed record ClassFigures(ClassSeat Seat, IReadOnlyList<AssignmentFigures> Assignments);

/// <summary>How the questions of an assignment fare, or the tasks of its lab.</summary>
/// <param name="Learners">How many handed something in.</param>
/// <param name="Quiz">The quiz as a whole; null for a lab and while nobody took it.</param>
/// <param name="Questions">What was asked, each version by itself, by the order of the course; empty for a lab.</param>
/// <param name="Tasks">In the order of the labs and their tasks; empty for a quiz.</param>
public sealed record AssignmentFigures(
    Assignment Assignment, int Learners, QuizStatistics? Quiz, IReadOnlyList<AskedQuestion> Questions, IReadOnlyList<TaskFigures> Tasks)
{
    /// <summary>How many submissions are left out because an essay is not marked yet.</summary>
    public int Unmarked { get; init; }

    /// <summary>Of a lab: the verdicts that count, the oldest first.</summary>
    public IReadOnlyList<LearnerVerdict> Verdicts { get; init; } = [];

    /// <summary>Of a lab: how far its points go with those of the quiz of its chapter, in percent. Without a value where the class was not assigned both.</summary>
    public Estimate WithQuiz { get; init; }
}

/// <summary>The verdict on a learner's lab that counts for an assignment.</summary>
/// <param name="Member">Id of the learner's place in the class.</param>
/// <param name="Lab">The lab's id.</param>
/// <param name="Evaluation">Id of the evaluation.</param>
/// <param name="Verdict">By the newest grading.</param>
public sealed record LearnerVerdict(Guid Member, string Lab, Guid Evaluation, LabVerdict Verdict);

/// <summary>A version of a question that learners of the class answered.</summary>
/// <param name="Id">Full id.</param>
/// <param name="ContentHash">The version.</param>
/// <param name="Question">As its author wrote it; null where the banks no longer have this version.</param>
/// <param name="Item">Its figures.</param>
public sealed record AskedQuestion(string Id, string ContentHash, Question? Question, ItemStatistics Item)
{
    /// <summary>What learners were asked, as it was stored; set only if the banks no longer have this version.</summary>
    public LocalizedText? StoredAsk { get; init; }

    /// <summary>Its gravest fault, or null.</summary>
    public Finding? Finding => Findings.Of(Item, QuestionFigures.Guess(Question));
}

/// <summary>How a task of a lab fares: its facility is the mean share of its points.</summary>
/// <param name="Lab">The lab's id.</param>
/// <param name="Id">Its id in the lab.</param>
/// <param name="Title">Its place in the lab, as in the live view, after the lab's title if the exam has several.</param>
/// <param name="Ask">What it asks, as one learner reads it; null where the lab no longer has it.</param>
/// <param name="Item">Its figures, or null while nobody was graded.</param>
public sealed record TaskFigures(string Lab, string Id, string Title, LocalizedText? Ask, ItemStatistics? Item)
{
    /// <summary>Its gravest fault, or null.</summary>
    public Finding? Finding => Item is null ? null : Findings.OfTask(Item);
}
