using System.Security.Claims;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>What an instructor chose on their first launch from a course.</summary>
/// <param name="Choice"><c>new</c>, <c>existing</c> or <c>copy</c>.</param>
/// <param name="ClassId">The class to link or to copy.</param>
/// <param name="Name">Of a new class or a copy.</param>
/// <param name="Term">Of a new class or a copy.</param>
/// <param name="NewFirstDay">Of a copy.</param>
internal sealed record CourseChoice(string? Choice, Guid? ClassId, string? Name, string? Term, string? NewFirstDay)
{
    /// <summary>Whether a copy counts lab work that learners did before it was made.</summary>
    public bool CountsEarlierLabs { get; init; }
}

/// <summary>Links an LMS course to a new class, to an existing one, or to a copy of last term's.</summary>
internal sealed class LinkCourse(
    KafkaQuizDbContext database, PendingLaunches launches, ClassAccess access, CreateClass create, CopyClass copy, TimeProvider time)
{
    /// <summary>The classes that the user teaches, the newest first.</summary>
    public async Task<List<Classroom>> OwnClassesAsync(ClaimsPrincipal user, CancellationToken cancellationToken) =>
        [.. (await access.OfAsync(user, all: false, cancellationToken)).Where(seat => seat.Manages).Select(seat => seat.Class)];

    public Task<FormErrors> HandleAsync(
        ClaimsPrincipal user, PendingLaunch launch, CourseChoice choice, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync(() => LinkAsync(user, launch, choice, cancellationToken), cancellationToken);

    private async Task<FormErrors> LinkAsync(
        ClaimsPrincipal user, PendingLaunch launch, CourseChoice choice, CancellationToken cancellationToken)
    {
        // The form was sent twice, or a colleague was quicker.
        if (await launches.IsLinkedAsync(launch, cancellationToken)) return [];
        var chosen = await ChooseClassAsync(user, choice, cancellationToken);
        if (chosen is not Classroom classroom) return chosen.Errors ?? new("", T("수업을 선택해 주세요.", "Choose a class."));

        var now = time.GetUtcNow();
        database.Add(new LtiCourse
        {
            Id = Guid.CreateVersion7(now),
            RegistrationId = launch.Registration.Id,
            DeploymentId = launch.Message.DeploymentId,
            ContextId = launch.Message.ContextId,
            ClassId = classroom.Id,
            Title = launch.Message.CourseTitle,
            CreatedAt = now,
            SyncsRoster = true,
            AwaitsLinkLaunch = launch.Message.DeepLinking is not null,
        });
        await database.SaveChangesAsync(cancellationToken);
        // As with an imported roster. Otherwise a learner could leave, launch again, and have all their attempts back.
        await database.Set<Classroom>().Where(row => row.Id == classroom.Id && row.KeepsRecords == null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.KeepsRecords, true), cancellationToken);
        return [];
    }

    private async Task<ClassAnswer<Classroom>> ChooseClassAsync(
        ClaimsPrincipal user, CourseChoice choice, CancellationToken cancellationToken)
    {
        if (choice.Choice == "new") return await create.HandleAsync(user, new ClassForm(choice.Name, choice.Term, null), cancellationToken);
        if (choice.ClassId is not { } id) return new Missing();
        if (choice.Choice == "copy") return await CopyAsync(user, id, choice, cancellationToken);

        var seat = choice.Choice == "existing" ? await access.FindAsync(user, id, ClassAct.Manage, cancellationToken) : null;
        if (seat is null || seat.Class.ArchivedAt is not null) return new Missing();
        return seat.Class;
    }

    /// <summary>The course's learners join at once, so nothing in the copy is open before the instructor has looked at it.</summary>
    private async Task<ClassAnswer<Classroom>> CopyAsync(
        ClaimsPrincipal user, Guid originalId, CourseChoice choice, CancellationToken cancellationToken)
    {
        var form = new CopyForm(choice.Name, choice.Term, null, choice.NewFirstDay);
        var copied = await copy.HandleAsync(user, originalId, form, cancellationToken);
        if (copied is not Classroom classroom) return copied;

        var now = time.GetUtcNow();
        var opened = database.Set<Assignment>().Where(row => row.ClassId == classroom.Id && (row.OpensAt == null || row.OpensAt <= now));
        await opened.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsDraft, true), cancellationToken);
        if (choice.CountsEarlierLabs)
        {
            await database.Set<Classroom>().Where(row => row.Id == classroom.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.NeedsNewWork, false), cancellationToken);
            return copied;
        }

        // Lab work counts from the opening time. A lab that is already due needs new dates from the instructor anyway.
        await opened.Where(row => row.Kind == AssignmentKind.Lab)
            .Where(row => (row.DueAt == null || row.DueAt > now) && (row.ClosesAt == null || row.ClosesAt > now))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.OpensAt, now), cancellationToken);
        return copied;
    }
}
