using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Parts;
using KafkaQuiz.Web.Features.Grades.WorkLogs;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.WorkLogs;

namespace KafkaQuiz.Web.Features.Grades.Pages;

/// <summary>What the page of one member's assignment shows beyond its <see cref="WorkView"/>.</summary>
/// <param name="LogAddress">The work log of a lab; null if there is none that the reader may see.</param>
/// <param name="Neighbours">The learners before and after this one, for staff who grade one after the other.</param>
/// <param name="Grants">The member's extra time, for the staff.</param>
/// <param name="ClassWeight">What all assignments of the class weigh together, in hundredths.</param>
/// <param name="PartScores">Empty unless it has several labs.</param>
/// <param name="Clusters">Those that the learner brought, for the staff.</param>
/// <param name="Retake">The reader's own exam, if it allows retakes.</param>
/// <param name="OffersReview">Whether it is the reader's own exam on an incident, and over.</param>
public sealed record WorkDetails(
    string? LogAddress, (MemberEntry? Before, MemberEntry? After) Neighbours, IReadOnlyList<ListedTimeGrant> Grants, int ClassWeight,
    IReadOnlyList<PartScoreJson> PartScores, IReadOnlyList<LabCluster> Clusters, AssignedWork? Retake, bool OffersReview);

/// <summary>Reads the <see cref="WorkDetails"/> that the reader of a view may see.</summary>
internal sealed class ReadWorkDetails(
    MemberWork work, AssignedSessions sessions, ListTimeGrants grants, ClassWeights weights, ReadPartScores parts, FindLabClusters clusters,
    AssignedWorks works, LabCatalog labs, TimeProvider time)
{
    public async Task<WorkDetails> HandleAsync(WorkView view, CancellationToken cancellationToken) => new(
        await FindLogAddressAsync(view, cancellationToken),
        await work.NeighboursAsync(view, cancellationToken),
        view.Seat.IsStaff ? await grants.ReadAsync(view.Assignment, view.Entry.Member.Id, cancellationToken) : [],
        await weights.SumAsync(view.Assignment.ClassId, cancellationToken),
        view.Assignment.HasSeveralParts() ? await parts.HandleAsync(view, cancellationToken) : [],
        view.Assignment.Kind == AssignmentKind.Lab ? await clusters.HandleAsync(view, cancellationToken) : [],
        await FindRetakeAsync(view, cancellationToken),
        await OffersReviewAsync(view, cancellationToken));

    private async Task<string?> FindLogAddressAsync(WorkView view, CancellationToken cancellationToken)
    {
        if (view.IsHeldBack) return null;
        var member = view.Entry.Member;
        var found = await sessions.ListAsync(view.Assignment, member.Id, cancellationToken);
        if (!view.Seat.IsStaff) return found.Count == 0 ? null : WorkLogEndpoints.Address(found[^1].LabId, found[^1].Id);
        return found.Exists(session => !session.IsHidden) ? new LogAddress(member.ClassId, view.Assignment.Id, member.Id).LogPage : null;
    }

    private async Task<AssignedWork?> FindRetakeAsync(WorkView view, CancellationToken cancellationToken) =>
        view is { IsOwn: true, Assignment.RetakeAfterDays: > 0 }
            ? (await works.OfLearnerAsync([view.Seat], cancellationToken)).FirstOrDefault(own => own.Assignment.Id == view.Assignment.Id)
            : null;

    private async Task<bool> OffersReviewAsync(WorkView view, CancellationToken cancellationToken) =>
        view is { IsOwn: true, IsHeldBack: false } && view.ExamEndsAt <= time.GetUtcNow()
        && await labs.FindAsync(view.Entry.Member.UserId, view.Assignment.Scope, cancellationToken) is { Kind: LabKind.Incident };
}
