using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Exams.ExtraTime;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Exams.Retakes;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Makes, changes, publishes and deletes assignments. Results follow at once: of times and rules that changed, and of labs that were done before.</summary>
internal sealed class EditAssignment(
    ClassAccess access,
    KafkaQuizDbContext database,
    BankAccess banks,
    LabCatalog labs,
    ResultWriter results,
    MemberTime times,
    KeepPoints keepPoints,
    RequiredAssignmentGuard guard,
    TimeProvider time)
{
    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="id">The assignment; null for a new one.</param>
    /// <param name="form">What is said of it.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<Assignment>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid? id, AssignmentForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync<ClassAnswer<Assignment>>(
            async () =>
            {
                // Read here: what somebody else changes at the same moment, such as a release of the results, is not written back.
                var assignment = id is null
                    ? await NewAsync(classId, cancellationToken)
                    : await database.Set<Assignment>().AsNoTracking()
                        .SingleOrDefaultAsync(one => one.Id == id && one.ClassId == classId, cancellationToken);
                if (assignment is null) return new Missing();
                var classroom = await database.ReadClassroomAsync(classId, cancellationToken);
                if (GradeLock.Check(classroom) is { } locked) return locked;
                var oldClosingTime = assignment.ClosesAt;
                bool wasDraft = assignment.IsDraft;
                decimal oldMaximum = assignment.FullMarks;
                bool couldRenew = RenewalExams.CanRenew(assignment);
                bool lackedCategory = id is not null && GradeTexts.LacksCategory(assignment, classroom.GetCategories());
                if (TotalSettings.Fill(form, assignment, classroom) is { Count: > 0 } refused) return refused;
                var content = await ContentAsync(user, assignment, form, cancellationToken);
                var released = id is null ? null : await EarlierRelease.FindAsync(database, assignment, time.GetUtcNow(), cancellationToken);
                var defaults = new ExamDefaults(assignment, hasShownResults: released is not null);
                var errors = form.Fill(assignment, isNew: id is null, content, ReaderZone.Find(seat.Class.TimeZone)!);
                await form.Options.FillAsync(assignment, database, errors, cancellationToken);
                defaults.Apply(assignment, form, time.GetUtcNow());
                bool withholdsIfUnclear = form.WithholdsIfUnclear || defaults.ChoosesRelease(assignment, form);
                released?.ApplyTo(assignment, form with { WithholdsIfUnclear = withholdsIfUnclear }, time.GetUtcNow(), errors);
                ExamPoolRules.Apply(assignment, errors);
                RetakeForm.Check(assignment, errors);
                if (form.Category is null && !lackedCategory) TotalSettings.RequireCategory(assignment, classroom, errors);
                if (errors.Count > 0) return errors;
                bool losesRetakes = couldRenew && !RenewalExams.CanRenew(assignment);
                if (losesRetakes && await guard.FindRenewalObjectionAsync(assignment, cancellationToken) is { } objection)
                    return new FormErrors(RetakeForm.DaysField, objection);
                if (id is not null && await ProtectAttemptsAsync(assignment, form, cancellationToken) is { } harm) return harm;
                if (id is not null && form.KeepPoints && assignment.FullMarks != oldMaximum)
                {
                    var tooHigh = await keepPoints.HandleAsync(assignment, oldMaximum, user.UserId(), cancellationToken);
                    if (tooHigh is not null) return tooHigh;
                }

                if (id is not null) await EndCutAttemptsAsync(assignment, user.UserId(), cancellationToken);
                if (wasDraft && !assignment.IsDraft) assignment.PublishedAt = time.GetUtcNow();
                database.Entry(assignment).State = id is null ? EntityState.Added : EntityState.Modified;
                await database.SaveChangesAsync(cancellationToken);
                database.ChangeTracker.Clear();
                var statements = new ContextStatements(database);
                if (assignment.ClosesAt != oldClosingTime) await TimeGrantWriter.CompleteOlderExtensionsAsync(statements, assignment.Id);
                await times.OfAssignmentAsync(assignment, user.UserId(), cancellationToken);
                var edit = new ResultEdit(GradeChangeKind.SettingsChanged, user.UserId(), StandardReasons.SettingsChanged, time.GetUtcNow());
                await results.RecountAssignmentAsync(statements, assignment, edit);
                if (assignment.Kind == AssignmentKind.Offline) await results.AnnounceReleaseAsync(statements, assignment.Id, edit.At);
                return assignment;
            },
            cancellationToken);
    }

    /// <summary>Deletes an assignment that nobody has begun. Of one with work in it the weight can be set to 0.</summary>
    public async Task<ClassAnswer<Assignment>> DeleteAsync(ClaimsPrincipal user, Guid classId, Guid id, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        var assignment = await database.Set<Assignment>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == id && one.ClassId == classId, cancellationToken);
        if (assignment is null) return new Missing();
        if (await database.CheckGradeLockAsync(classId, cancellationToken) is { } locked) return locked;
        if (await guard.FindObjectionAsync(assignment, cancellationToken) is { } objection) return new FormErrors("", objection);

        await database.MarkClassDueAsync(classId);
        var deletable = await UnusedAssignments.FindAsync(database, assignment, cancellationToken);
        return await deletable.ExecuteDeleteAsync(cancellationToken) == 1 ? assignment : new FormErrors("", T(
            "이미 시작한 학습자가 있거나 점수나 코멘트가 입력되어 있어 삭제할 수 없습니다. 성적에서 빼려면 비중을 0으로 바꾸세요.",
            "Learners have already started this assignment or received a grade or comment, so it cannot be deleted. "
            + "Set its weight to 0 to exclude it from the grades."));
    }

    /// <summary>
    /// The assignment, if nobody has begun it. The extra time that some learners have in every exam is no work. Nor is a lab that somebody of the staff has done: the gradebook
    /// does not have it.
    /// </summary>
    private IQueryable<Assignment> Untouched(Guid id) => database.Set<Assignment>().Where(one => one.Id == id
        && !database.Set<AssignedAttempt>().Any(attempt => attempt.AssignmentId == id)
        && !database.Set<AssignmentStanding>().Any(standing => standing.AssignmentId == id
            && ((standing.OwnMinutes == 0 && standing.SittingId == null) || standing.HandedInAt != null)
            && database.Set<ClassMember>().Any(member => member.Id == standing.MemberId && member.Role == ClassRole.Learner))
        && !database.Set<GradeChange>().Any(change => change.AssignmentId == id && change.Kind != GradeChangeKind.Accommodation
            && change.Kind != GradeChangeKind.FirstAttemptErased
            && (change.Kind != GradeChangeKind.HandedInEarly
                || database.Set<ClassMember>().Any(member => member.Id == change.MemberId && member.Role == ClassRole.Learner))));

    /// <summary>
    /// What a form may choose from: the course, the user's banks and labs, and what the assignment already takes from a colleague's.
    /// </summary>
    private async Task<CourseContent> ContentAsync(
        ClaimsPrincipal user, Assignment assignment, AssignmentForm form, CancellationToken cancellationToken)
    {
        var chosen = form.Questions ?? QuizPlanForm.Empty;
        var wanted = chosen.Parts.Where(part => !string.IsNullOrWhiteSpace(part.Count)).Select(part => part.Scope).Concat(chosen.Picked);
        var content = await banks.ContentAsync(
            user, wanted, [.. QuizPlan.Read(assignment.Questions).GetBankReferences()], cancellationToken);
        if (assignment.GetLabs().Any(OwnLab.IsOwn))
            return content.WithLabs(await labs.ListAssignedAsync(assignment.ClassId, cancellationToken));

        bool wantsOwnLab = form.What?.StartsWith("lab:" + OwnLab.Prefix, StringComparison.Ordinal) == true
            || form.Parts?.Parts.Any(part => OwnLab.IsOwn(part.Lab)) == true;
        return wantsOwnLab ? content.WithLabs(await labs.ListAssignableAsync(user.UserId(), cancellationToken)) : content;
    }

    private static FormErrors Begun() => new("", T(
        "이미 시작했거나 점수나 시간을 받은 학습자가 있어 초안으로 되돌릴 수 없습니다.", "Learners have already started this assignment or received a grade or extra time, so it cannot be reverted to a draft."));

    /// <summary>Refuses an edit that would end attempts in progress at once, or hide an assignment that learners have started.</summary>
    private async Task<FormErrors?> ProtectAttemptsAsync(Assignment edited, AssignmentForm form, CancellationToken cancellationToken)
    {
        var stored = await database.Set<Assignment>().AsNoTracking().SingleAsync(row => row.Id == edited.Id, cancellationToken);
        bool checksEnds = !form.MayEndAttempts && (stored.Minutes, stored.ClosesAt) != (edited.Minutes, edited.ClosesAt);
        bool becomesDraft = edited.IsDraft && !stored.IsDraft;
        if (!checksEnds && !becomesDraft) return null;

        var roll = await ExamRoll.ReadAsync(new ContextStatements(database), stored);
        if (checksEnds)
        {
            int ended = roll.CountEndedBy(edited, await times.ReadSharesAsync(edited.ClassId, cancellationToken), time.GetUtcNow());
            if (ended > 0) return WouldEnd(edited, ended);
        }

        if (!becomesDraft) return null;
        var starters = roll.Attempts.Select(attempt => attempt.MemberId).ToList();
        bool hasLearnerStarted = await database.Set<ClassMember>()
            .AnyAsync(member => EF.Parameter(starters).Contains(member.Id) && member.Role == ClassRole.Learner, cancellationToken);
        return hasLearnerStarted || !await Untouched(edited.Id).AnyAsync(cancellationToken) ? Begun() : null;
    }

    /// <summary>
    /// Call it before the edit is stored. A shorter time ends attempts at a practical exam now, not at a time that has passed.
    /// </summary>
    private async Task EndCutAttemptsAsync(Assignment edited, Guid by, CancellationToken cancellationToken)
    {
        if (!edited.IsPracticalExam()) return;
        var statements = new ContextStatements(database);
        var stored = await database.Set<Assignment>().AsNoTracking().SingleAsync(row => row.Id == edited.Id, cancellationToken);
        if (!stored.IsPracticalExam() || (stored.Minutes, stored.ClosesAt) == (edited.Minutes, edited.ClosesAt)) return;

        var roll = await ExamRoll.ReadAsync(statements, stored);
        var shares = await times.ReadSharesAsync(edited.ClassId, cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.HandedInEarly, by, StandardReasons.SettingsChanged, time.GetUtcNow());
        await ResultWriter.HandInCutAttemptsAsync(statements, roll, edited, shares, edit);
    }

    private FormErrors WouldEnd(Assignment assignment, int attempts) => new(assignment.ClosesAt <= time.GetUtcNow() ? "dueAt" : "minutes", T(
        $"이대로 저장하면 응시 중인 {attempts}명의 답이 바로 제출됩니다. 시각을 확인하세요. 모두 종료하려면 ‘지금 마감’을 누르세요.",
        $"Saving would immediately submit {(attempts == 1 ? "an attempt" : $"{attempts} attempts")} in progress. Check the time. To end them all, use “Close now”."));

    private async Task<Assignment> NewAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var latest = await database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == classId)
            .OrderByDescending(assignment => assignment.CreatedAt)
            .Select(assignment => (DateTimeOffset?)assignment.CreatedAt)
            .FirstOrDefaultAsync(cancellationToken);

        // Lists and exports order by this time.
        var createdAt = StoredTime.After(latest, now);
        return new Assignment { Id = Guid.CreateVersion7(now), ClassId = classId, Weight = Assignment.WeightUnit, CreatedAt = createdAt };
    }
}
