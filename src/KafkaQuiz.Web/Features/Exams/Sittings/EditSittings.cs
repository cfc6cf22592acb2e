using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>Lists, adds, changes and deletes the later sittings of an exam.</summary>
internal sealed class EditSittings(
    ClassAccess access,
    AssignedWorks works,
    ClassMembers members,
    KafkaQuizDbContext database,
    ContextReader reader,
    GrantRetakes retakes,
    WithdrawRetakes withdrawals,
    MakeUpMails mails,
    ResultWriter results,
    TimeProvider time)
{
    /// <returns>Null if there is no such assignment, or the user is not on the class's staff.</returns>
    public async Task<SittingList?> ListAsync(ClaimsPrincipal user, Guid classId, Guid examId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, examId, cancellationToken) is not { } exam) return null;
        var entries = await members.OfAsync(classId, cancellationToken);
        var roll = await reader.ReadLearnersAsync(entries.Count, state => ExamRoll.ReadAsync(state, exam), cancellationToken);
        var learners = entries
            .Where(entry => entry.Member.IsNamedLearner() && exam.IsFor(entry.Member))
            .Select(entry => new SittingLearner(
                entry,
                roll.Standings.GetValueOrDefault(entry.Member.Id)?.SittingId,
                roll.FindLastStart(entry.Member.Id)));
        var candidates = roll.ListCandidates(entries, time.GetUtcNow()).ConvertAll(listed => listed.Candidate);
        return new(seat, exam, [.. learners]) { Candidates = candidates };
    }

    /// <summary>Changes a sitting, or adds one if the id is null.</summary>
    public Task<ClassAnswer<ExamSitting>> SaveAsync(
        ClaimsPrincipal user, Guid classId, Guid examId, Guid? id, SittingForm form, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<ClassAnswer<ExamSitting>>(
            async () =>
            {
                if (await ListAsync(user, classId, examId, cancellationToken) is not { Seat.Manages: true } list) return new Missing();
                return await ApplyAsync(user, list, id, form, cancellationToken);
            },
            cancellationToken);

    /// <summary>
    /// Names a learner who has not sat the exam in a later sitting, or in a new one with these settings if the id is null. Unlike other
    /// changes of sittings, this is open to assistants.
    /// </summary>
    public Task<ClassAnswer<ExamSitting>> NameInMakeUpAsync(
        ClaimsPrincipal user, Guid classId, Guid examId, Guid memberId, Guid? sittingId, string? opensAt, string? closesAt,
        string? accessCode, CancellationToken cancellationToken) => database.InOneTransactionAsync<ClassAnswer<ExamSitting>>(
        async () =>
        {
            if (await ListAsync(user, classId, examId, cancellationToken) is not { } list) return new Missing();
            var stored = list.Exam.GetSittings().Find(sitting => sitting.Id == sittingId);
            if (stored?.EndsAt <= time.GetUtcNow()) return new FormErrors("", T("이미 끝난 회차입니다.", "This sitting is over."));

            var form = stored is null
                ? new SittingForm(opensAt, closesAt, accessCode, null, [memberId])
                : new SittingForm(null, null, null, null, [.. stored.Members, memberId]);
            var answer = await ApplyAsync(user, list, sittingId, form, cancellationToken);
            if (answer.Errors?.Of("retake") is null) return answer;
            return new FormErrors("", T(
                "이미 응시한 학습자입니다. 재시험은 강사가 회차 화면에서 허용할 수 있습니다.",
                "This learner has already sat the exam. An instructor can allow a retake on the page of its sittings."));
        },
        cancellationToken);

    public Task<ClassAnswer<ExamSitting>> DeleteAsync(
        ClaimsPrincipal user, Guid classId, Guid examId, Guid id, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<ClassAnswer<ExamSitting>>(
            async () =>
            {
                if (await ListAsync(user, classId, examId, cancellationToken) is not { Seat.Manages: true } list) return new Missing();
                if (GradeLock.Check(list.Seat.Class) is { } locked) return locked;
                var sittings = list.Exam.GetSittings();
                if (sittings.Find(sitting => sitting.Id == id) is not { } stored) return new Missing();
                var roll = await ExamRoll.ReadAsync(new ContextStatements(database), list.Exam);
                if (HasAttempts(list, stored, roll.UnusedRetakes) || stored.Retakes.Any(roll.MustKeep))
                    return new FormErrors("", T("이미 응시한 학습자가 있는 회차는 삭제할 수 없습니다.", "Learners have started, so it cannot be deleted."));

                var withdrawn = roll.UnusedRetakes.Intersect(stored.Retakes);
                await StoreAsync(user, list.Exam, sittings.Where(other => other.Id != id), granted: [], withdrawn, cancellationToken);
                return stored;
            },
            cancellationToken);

    /// <summary>Checks and stores a sitting.</summary>
    private async Task<ClassAnswer<ExamSitting>> ApplyAsync(
        ClaimsPrincipal user, SittingList list, Guid? id, SittingForm form, CancellationToken cancellationToken)
    {
        if (GradeLock.Check(list.Seat.Class) is { } locked) return locked;
        var sittings = list.Exam.GetSittings();
        var stored = sittings.Find(sitting => sitting.Id == id);
        if (id is not null && stored is null) return new Missing();

        var now = time.GetUtcNow();
        var errors = new FormErrors();
        var zone = new ClassCalendar(list.Seat.Class).Zone;
        if (form.Parse(id ?? Guid.CreateVersion7(now), stored, zone, errors) is not { } saved) return errors;
        if (SittingChecks.Check(list, saved, stored, now) is { Count: > 0 } invalid) return invalid;

        // A retake that is moved to another make-up is still one retake.
        var statements = new ContextStatements(database);
        var roll = await ExamRoll.ReadAsync(statements, list.Exam);
        var kept = roll.UnusedRetakes.FindAll(retake => saved.Members.Contains(retake.Member));
        var haveTaken = list.Learners
            .Where(learner => learner.StartedAt is not null && learner.SittingId != saved.Id)
            .Select(learner => learner.Entry)
            .Where(entry => saved.Members.Contains(entry.Member.Id) && !kept.Exists(retake => retake.Member == entry.Member.Id))
            .ToList();
        if (haveTaken.Count > 0 && form.Retake != true) return AskAboutRetake(haveTaken);
        var retaking = haveTaken.ConvertAll(entry => entry.Member);
        if (retakes.Check(roll, retaking) is { } refused) return refused;
        List<ExamRetake> granted = [];
        foreach (var member in retaking) granted.Add(await retakes.PrepareAsync(roll, member, cancellationToken));
        var used = (stored?.Retakes ?? []).Except(roll.UnusedRetakes)
            .Where(old => roll.MustKeep(old) || !retaking.Exists(member => member.Id == old.Member));
        saved = saved with { Retakes = [.. used, .. kept, .. granted] };

        // A learner is named in one sitting only, so naming them again moves them.
        var others = sittings.Where(other => other.Id != id).Select(other => other with
        {
            Members = [.. other.Members.Except(saved.Members)],
            Retakes = [.. other.Retakes.Where(retake => roll.MustKeep(retake) || !saved.Members.Contains(retake.Member))],
        });
        var withdrawn = roll.UnusedRetakes.Intersect(stored?.Retakes ?? []).Except(kept);
        await StoreAsync(user, list.Exam, others.Append(saved), granted, withdrawn, cancellationToken);
        if (saved.EndsAt <= now) return saved;

        // A sitting that was moved is a new date for all of its learners.
        var invited = saved.Members.Except(stored?.OpensAt == saved.OpensAt ? stored.Members : []).ToList();

        // The history is ordered by time, and the entry of a retake is later than the start of this method.
        await results.LiftAbsencesAsync(statements, list.Exam, invited, user.UserId(), time.GetUtcNow());
        await mails.SendAsync(list.Seat.Class, list.Exam, saved, invited, cancellationToken);
        return saved;
    }

    /// <summary>The attempt of a learner with an unused retake belongs to their earlier sitting, to which they may yet return.</summary>
    private static bool HasAttempts(SittingList list, ExamSitting sitting, List<ExamRetake> unused) =>
        unused.Exists(retake => retake.SittingId == sitting.Id)
        || list.In(sitting.Id)
            .ExceptBy(unused.Select(retake => retake.Member), learner => learner.Entry.Member.Id)
            .Any(learner => learner.StartedAt >= sitting.OpensAt);

    private static FormErrors AskAboutRetake(List<MemberEntry> learners)
    {
        string names = string.Join(", ", learners.Select(entry => entry.Name));
        return new("retake", T(
            $"이미 응시한 학습자가 있습니다({names}). 다시 응시하게 하려면 ‘재시험 허용’도 선택하세요.",
            $"Already taken by {names}. To let them take it again, also choose “Allow a retake”."));
    }

    private async Task StoreAsync(
        ClaimsPrincipal user, Assignment exam, IEnumerable<ExamSitting> sittings, List<ExamRetake> granted,
        IEnumerable<ExamRetake> withdrawn, CancellationToken cancellationToken)
    {
        var statements = new ContextStatements(database);
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, user.UserId(), StandardReasons.SettingsChanged, time.GetUtcNow());
        var restored = await withdrawals.RestoreAttemptsAsync(exam, withdrawn, cancellationToken);
        await SittingPlacement.SaveAsync(statements, exam, sittings, edit.At);
        await retakes.AddAttemptsAsync(exam, granted, user.UserId());
        await withdrawals.RestoreStandingsAsync(exam, restored, user.UserId());
        await results.RecountAssignmentAsync(statements, exam, edit);
    }
}
