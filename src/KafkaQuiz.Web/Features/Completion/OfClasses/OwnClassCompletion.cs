using System.Security.Claims;
using System.Text.Json;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>How far a learner is with a class.</summary>
/// <param name="Class">The class.</param>
/// <param name="Requirements">What it asks for, and how the learner stands with each; once completed, how it was then.</param>
/// <param name="Completion">Null while something is open.</param>
/// <param name="Certificate">The newest; null before the first, and where the completion was taken back.</param>
public sealed record OwnCompletion(Classroom Class, IReadOnlyList<Requirement> Requirements, CompletedCourse? Completion, IssuedCertificate? Certificate)
{
    /// <summary>The assignments of the class, where one is asked for.</summary>
    public IReadOnlyList<Assignment> Assignments { get; init; } = [];

    /// <summary>Null unless the class has a date to complete by, and the learner has still to complete it.</summary>
    public OwnClassPace? Pace { get; init; }

    /// <summary>Spares the learner's plan from reading the class's rule again; null if the rule was not read.</summary>
    internal PlanScope? Scope { get; init; }
}

/// <summary>A learner's own completion of a class, and its certificate.</summary>
internal sealed class OwnClassCompletion(
    ClassAccess access,
    DecideCompletions decide,
    RecordClassCompletions record,
    OwnCertificate certificates,
    IssueCertificate issue,
    ContextReader reader,
    CurrentCourse course)
{
    /// <returns>Null where the user is no learner of the class.</returns>
    public async Task<OwnCompletion?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is { } seat ? await OfAsync(seat, cancellationToken) : null;

    /// <summary>The same for a place that <see cref="ClassAccess"/> gave.</summary>
    public Task<OwnCompletion?> OfAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        ReadAsync(seat, isPreview: false, cancellationToken);

    /// <summary>The same for the staff who view the class as a learner. It shows no completion that is only due.</summary>
    public Task<OwnCompletion?> PreviewAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        ReadAsync(seat, isPreview: true, cancellationToken);

    /// <summary>Whether the learner has a completion of the class, valid or revoked. It judges nothing.</summary>
    public async Task<bool> IsRecordedAsync(ClassSeat seat, CancellationToken cancellationToken) =>
        seat.Member?.UserId is { } learner && await FindAsync(seat.Class.Id, learner, cancellationToken) is not null;

    private async Task<OwnCompletion?> ReadAsync(ClassSeat seat, bool isPreview, CancellationToken cancellationToken)
    {
        if (seat.Member is not { Role: ClassRole.Learner, UserId: { } learner } member) return null;
        var classId = seat.Class.Id;
        var completion = await FindAsync(classId, learner, cancellationToken);
        IReadOnlyList<Requirement> open = [];
        PlanScope? scope = null;
        if (completion is null)
        {
            var candidates = await decide.HandleAsync(seat.Class, [member], cancellationToken);
            scope = new(seat.Class, candidates.Rule, course.Content);
            open = candidates.All[0].Facts.Requirements;
            var due = isPreview ? [] : candidates.Having(CompletionStatus.Due);
            completion = (await decide.DescribeAsync(seat.Class, due, cancellationToken)).SingleOrDefault();
        }

        var own = completion is null
            ? new OwnCompletion(seat.Class, open, null, null) { Scope = scope }
            : new OwnCompletion(seat.Class, Read(completion).Met, completion, completion.RevokedAt is null ? await certificates.OfAsync(completion, cancellationToken) : null);
        if (own.Requirements.All(one => one.Kind != RequirementKind.Assignment)) return own;
        var assignments = await reader.ReadAsync(state => CompletionLookups.AssignmentsAsync(state, classId), cancellationToken);
        // What is asked for and still a draft is told once it is published.
        var drafts = assignments.Where(assignment => assignment.IsDraft).Select(assignment => assignment.Id.ToString()).ToHashSet(StringComparer.Ordinal);
        return own with
        {
            Requirements = [.. own.Requirements.Where(one => !drafts.Contains(one.Of))],
            Assignments = assignments.FindAll(assignment => !assignment.IsDraft),
        };
    }

    /// <summary>Has the certificate made, with the name that the learner confirms.</summary>
    /// <returns>What is wrong; nothing where there is a certificate now; null where the user neither learns in the class nor completed it.</returns>
    public async Task<FormErrors?> IssueAsync(ClaimsPrincipal user, Guid classId, string? name, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is not { Member.Role: ClassRole.Learner } seat)
        {
            return await FindKeptAsync(user, classId, cancellationToken) is (var kept, _)
                ? await issue.HandleAsync(kept, name, cancellationToken)
                : null;
        }

        await record.HandleAsync(seat.Class, seat.Member.Id, cancellationToken);
        return await FindAsync(classId, user.UserId(), cancellationToken) is { RevokedAt: null } completion
            ? await issue.HandleAsync(completion, name, cancellationToken)
            : new("", T("아직 이 수업을 수료하지 않았습니다. 수업 화면에서 남은 조건을 확인하세요.", "You have not completed this class yet. The class page shows what is left."));
    }

    /// <summary>The certificate while it counts, whether or not the learner still belongs to the class; null where there is none.</summary>
    public async Task<IssuedCertificate?> CertificateAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await FindAsync(classId, user.UserId(), cancellationToken) is { RevokedAt: null } completion
            && await certificates.OfAsync(completion, cancellationToken) is { RevokedAt: null } certificate ? certificate : null;

    /// <summary>
    /// The completion of a class whose page the learner cannot open any more, with its newest certificate: they left it or were removed, or the class has forgotten its learners. What was
    /// completed stays theirs.
    /// </summary>
    /// <returns>Null where the class's own page shows it, and where nothing counts.</returns>
    public async Task<(CompletedCourse Completion, IssuedCertificate? Certificate)?> FindKeptAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is { Member.Role: ClassRole.Learner }) return null;
        return await FindAsync(classId, user.UserId(), cancellationToken) is { RevokedAt: null } completion
            ? (completion, await certificates.OfAsync(completion, cancellationToken))
            : null;
    }

    /// <summary>The rule and what met it, as it was written.</summary>
    public static ClassRecord Read(CompletedCourse completion) =>
        CompletionJson.Read<ClassRecord>(completion.Record) is { Met: not null } record
            ? record
            : throw new JsonException($"The completion {completion.Id} has no record of its requirements.");

    /// <summary>The same for a list of learners, which one damaged record must not take down. The completion worker reports it.</summary>
    public static ClassRecord ReadOrEmpty(CompletedCourse completion)
    {
        try
        {
            return Read(completion);
        }
        catch (JsonException)
        {
            return new(completion.CompletedAt, null, [], null);
        }
    }

    private async Task<CompletedCourse?> FindAsync(Guid classId, Guid learner, CancellationToken cancellationToken) =>
        (await reader.ReadAsync(state => CompletionLookups.OfLearnerAsync(state, learner), cancellationToken))
            .Where(completed => completed.ClassId == classId)
            .OrderBy(completed => completed.RevokedAt != null).ThenByDescending(completed => completed.RecordedAt).FirstOrDefault();
}
