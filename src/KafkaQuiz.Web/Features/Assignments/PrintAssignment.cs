using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>One version of an exam on paper.</summary>
/// <param name="Seat">The class.</param>
/// <param name="Assignment">The exam.</param>
/// <param name="Title">Its title.</param>
/// <param name="Draw">Decides which questions are drawn. It is random, so that no learner can compute the paper.</param>
/// <param name="Version"><c>A</c> or <c>B</c>.</param>
/// <param name="Questions">In the order in which they are printed.</param>
public sealed record ExamPaper(ClassSeat Seat, Assignment Assignment, string Title, int Draw, string Version, IReadOnlyList<QuestionVariant> Questions)
{
    /// <summary>Whether A and B ask in the same order and have the same key, so that a neighbour's answers can be copied.</summary>
    public bool HasEqualVersions { get; init; }

    /// <summary>Printed on the paper and on its key. They belong together only if it is the same: a question may change between the two.</summary>
    public string CheckCode
    {
        get
        {
            string shown = string.Join(' ', Questions.Select(question => $"{question.ContentHash}:{question.Seed}"));
            return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(shown)))[..6];
        }
    }
}

/// <summary>Draws an exam for paper. Versions A and B ask the same questions, in another order and with other values and shuffles.</summary>
internal sealed class PrintAssignment(
    ClassAccess access, AssignedWorks works, PublishedBanks banks, ShownVariants variants, IDatabaseReader reader, TimeProvider time)
{
    public static bool CanPrint(Assignment assignment) => assignment.Kind is not (AssignmentKind.Lab or AssignmentKind.Offline);

    /// <returns>Null if there is no such quiz or version, or the user does not manage the class.</returns>
    public async Task<ExamPaper?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string version, int? draw, CancellationToken cancellationToken)
    {
        if (version is not ("A" or "B")) return null;
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignment = await works.FindAsync(seat, assignmentId, cancellationToken);
        if (assignment is null || !CanPrint(assignment)) return null;

        int number = draw ?? RandomNumberGenerator.GetInt32(int.MaxValue);
        ulong seed = unchecked((uint)number);
        var plan = QuizPlan.Read(assignment.Questions);
        var content = (await banks.ForAssignmentAsync(assignment, cancellationToken)).Content;
        var reserved = await reader.ReadAsync(
            state => QuestionAvailability.ReservedAsync(state, assignment, time.GetUtcNow()), cancellationToken);
        var (questions, points) = AssignmentDraw.Create(content, assignment, reserved, AskedBefore.None, seed);

        QuestionVariant Weigh(QuestionVariant variant) =>
            points.TryGetValue(variant.QuestionId, out decimal set) ? variant with { Head = variant.Head with { Points = set } } : variant;
        var first = questions.Select(question => Weigh(variants.Draw(question, seed))).ToList();
        var second = questions.Zip(first, (question, seen) => Weigh(variants.Draw(question, seed, seen.Seed))).ToList();
        if (!plan.FixedOrder) second = Reorder(second, seed);
        return new(seat, assignment, AssignmentTexts.Title(assignment, content), number, version, version == "A" ? first : second)
        {
            HasEqualVersions = first.Count > 0 && first.Select(DescribeKey).SequenceEqual(second.Select(DescribeKey)),
        };
    }

    /// <summary>Another order. A shuffle of a few questions often leaves them as they were, and then the first one goes last.</summary>
    private static List<QuestionVariant> Reorder(List<QuestionVariant> questions, ulong seed)
    {
        var shuffled = SeededOrder.Shuffle(questions, seed, variant => "version B of " + variant.QuestionId).ToList();
        bool isUnchanged = shuffled.Select(variant => variant.QuestionId).SequenceEqual(questions.Select(variant => variant.QuestionId));
        return isUnchanged ? [.. shuffled.Skip(1), .. shuffled.Take(1)] : shuffled;
    }

    private static (string Id, string Key) DescribeKey(QuestionVariant variant) =>
        (variant.QuestionId, KeyText.Write(variant, withNumbers: true));
}
