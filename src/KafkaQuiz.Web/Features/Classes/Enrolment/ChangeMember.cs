using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>Changes what is said of a member, removes them, or lets them in again. A class always keeps an instructor.</summary>
internal sealed class ChangeMember(
    ClassAccess access,
    ClassMembers members,
    KafkaQuizDbContext database,
    MemberTime times,
    RosterChanges changes,
    ResultWriter results,
    IAnswerDecisions decisions,
    TimeProvider time)
{
    public async Task<ClassAnswer<ClassMember>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid id, MemberForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<ClassMember>>(
            async () =>
            {
                if (await FindAsync(classId, id, cancellationToken) is not { } member) return new Missing();
                if (member.ErasedAt is not null) return Erased();
                var (before, identity) = (member.Role, RosterIdentity.FromMember(member));
                var errors = form.Fill(member);
                if (errors.Count == 0) errors = await CheckRoleAsync(member, before, cancellationToken);
                if (errors.Count == 0 && form.Verified == true) errors = await CheckVerifiedAsync(member, cancellationToken);
                if (errors.Count > 0)
                {
                    database.ChangeTracker.Clear();
                    foreach (string field in errors.Keys.ToList()) errors[field] = MemberTexts.Word(seat.Class, errors[field]);
                    return errors;
                }

                bool hasNewNumber = member.StudentNumber != identity.Number;
                if (hasNewNumber && await FreeEntryAsync(member, cancellationToken) is { } entry)
                {
                    database.ChangeTracker.Clear();
                    return await LinkAsync(user, member, identity, entry, form, cancellationToken);
                }

                // What an instructor entered is no longer the learner's own claim.
                if (form.Verified == true || (hasNewNumber && member.StudentNumber.Length > 0)) member.IsUnverified = false;
                // For a deleted account the time stays, because its retention period runs from then.
                if (form.DeclineLeave == true && member.UserId is not null) member.LeaveRequestedAt = null;
                await database.SaveChangesAsync(cancellationToken);
                if (member.MoreTime != identity.MoreTime) await times.OfMemberAsync(member, user.UserId(), cancellationToken);
                // An assignment may be for one section or team.
                if ((member.GroupName, member.Team) != (identity.Group, identity.Team))
                    await results.RecountMemberAsync(new ContextStatements(database), member.Id, time.GetUtcNow());
                return member;
            },
            cancellationToken);
    }

    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="id">The member.</param>
    /// <param name="removed">Whether they are out from now on, or in again.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<ClassMember>> RemoveAsync(ClaimsPrincipal user, Guid classId, Guid id, bool removed, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<ClassMember>>(
            async () =>
            {
                if (await FindAsync(classId, id, cancellationToken) is not { } member) return new Missing();
                if (removed == !member.IsEnrolled()) return member;
                if (removed && member.Role == ClassRole.Instructor && await IsLastInstructorAsync(member, cancellationToken)) return LastInstructor();
                member.RemovedAt = removed ? time.GetUtcNow() : null;
                // Removing somebody who asked to leave grants the request, and their retention period begins.
                if (member.ErasedAt is null) member.LeftAt = member.LeaveRequestedAt is null ? null : member.RemovedAt;
                if (member.UserId is not null) member.LeaveRequestedAt = null;
                await database.SaveChangesAsync(cancellationToken);
                if (removed && member.LeftAt is not null)
                    await Data.Privacy.Erasure.DeleteCorrespondenceAsync(database, [member.Id], cancellationToken);
                await AssignmentSchedule.UpdateWithheldAsync(new ContextStatements(database), classId, time.GetUtcNow());
                if (!removed) await CatchUpAsync(member, user.UserId());
                return member;
            },
            cancellationToken);
    }

    /// <summary>Regrades and lab work do not count while a member is removed.</summary>
    private async Task CatchUpAsync(ClassMember member, Guid by)
    {
        var statements = new ContextStatements(database);
        var now = time.GetUtcNow();
        await decisions.CatchUpAsync(statements, member.ClassId, member.Id, by, now);
        if (member.UserId is { } account) await results.RecountLabsAsync(statements, account, lab: null, ResultCause.Enrolment, now);
    }

    /// <summary>Why nothing is written about somebody whose data was erased.</summary>
    internal static FormErrors Erased() => new("", T(
        "개인정보가 삭제된 학습자입니다. 익명 처리된 점수만 남아 있으며 수정할 수 없습니다.", "This learner's personal data was erased. Only anonymous results remain, and they cannot be changed."));

    /// <summary>The roster entry without an account that has the number which a learner was just given.</summary>
    private async Task<MemberEntry?> FreeEntryAsync(ClassMember member, CancellationToken cancellationToken)
    {
        if (member.UserId is null || !member.IsEnrolledLearner()) return null;
        var known = new KnownMembers(await members.OfAsync(member.ClassId, cancellationToken));
        return known.WithNumber(member.StudentNumber).Find(entry => entry.Member.UserId is null && entry.Member.IsEnrolledLearner());
    }

    /// <summary>
    /// Gives an account the entry whose number it was given. If it held somebody else's entry, that one is freed with its grades;
    /// otherwise the two are one person.
    /// </summary>
    private async Task<ClassAnswer<ClassMember>> LinkAsync(
        ClaimsPrincipal user, ClassMember member, RosterIdentity before, MemberEntry entry, MemberForm form, CancellationToken cancellationToken)
    {
        bool heldAnother = !before.IsUnverified && before.Number.Length > 0 && NameLetters.Differ(before.Name, entry.Member.Name);
        var linked = heldAnother
            ? await changes.SwapAsync(member.ClassId, member.Id, entry.Member.Id, user.UserId(), cancellationToken)
            : await changes.MergeAsync(member.ClassId, member.Id, entry.Member.Id, prefersOther: null, user.UserId(), cancellationToken);
        if (linked is FormErrors errors) return new FormErrors("studentNumber", errors.Values.First());

        // A program may send back the fields that it read. Those describe the former entry, so only real changes are applied.
        var rest = form with
        {
            StudentNumber = null,
            Name = form.Name == before.Name ? null : form.Name,
            Department = form.Department == before.Department ? null : form.Department,
            Group = form.Group == before.Group ? null : form.Group,
            Team = form.Team == before.Team ? null : form.Team,
        };
        return await HandleAsync(user, member.ClassId, member.Id, rest, cancellationToken);
    }

    private async Task<FormErrors> CheckVerifiedAsync(ClassMember member, CancellationToken cancellationToken)
    {
        var known = new KnownMembers(await members.OfAsync(member.ClassId, cancellationToken));
        if (!known.WithNumber(member.StudentNumber).Exists(entry => entry.Member.Id != member.Id && entry.Member.IsEnrolled())) return [];
        return new("verified", T("같은 학번의 학습자가 있습니다. 둘을 합치거나 학번을 수정하세요.", "Another learner has this student number. Merge the two, or correct the number."));
    }

    private Task<ClassMember?> FindAsync(Guid classId, Guid id, CancellationToken cancellationToken) =>
        database.Set<ClassMember>().SingleOrDefaultAsync(member => member.Id == id && member.ClassId == classId, cancellationToken);

    /// <summary>In the transaction that changes the role: two instructors who make each other learners at the same moment would leave the class without any.</summary>
    private async Task<FormErrors> CheckRoleAsync(ClassMember member, ClassRole before, CancellationToken cancellationToken)
    {
        if (before == ClassRole.Instructor && member.Role != ClassRole.Instructor && await IsLastInstructorAsync(member, cancellationToken)) return LastInstructor();
        if (before == ClassRole.Instructor || member.Role != ClassRole.Instructor || await MayTeachAsync(member, cancellationToken)) return [];
        return new("role", T("강사로 지정하려면 먼저 관리자가 이 계정에 강사 역할을 부여해야 합니다.", "An administrator must first give this account the instructor role."));
    }

    private async Task<bool> IsLastInstructorAsync(ClassMember member, CancellationToken cancellationToken) =>
        !await database.EnrolledMembers().AnyAsync(
            one => one.ClassId == member.ClassId && one.Id != member.Id && one.Role == ClassRole.Instructor, cancellationToken);

    private async Task<bool> MayTeachAsync(ClassMember member, CancellationToken cancellationToken) => await (
        from held in database.UserRoles
        where held.UserId == member.UserId
        join role in database.Roles on held.RoleId equals role.Id
        select role.Name).AnyAsync(name => name == Roles.Instructor || name == Roles.Administrator, cancellationToken);

    private static FormErrors LastInstructor() =>
        new("", T("이 수업의 유일한 강사입니다. 먼저 다른 강사를 지정하세요.", "This is the only instructor of the class. Appoint another one first."));
}
