using System.Security.Claims;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Totals;

/// <summary>An instructor's decisions about final grades: the scale, overrides, finalising and reopening. Each is safe to repeat.</summary>
internal sealed class DecideFinalGrades(
    ClassAccess access,
    ReadFinalGrades reader,
    RecountAfterUnlock recount,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    public Task<ClassAnswer<Classroom>> SetScaleAsync(
        ClaimsPrincipal user, Guid classId, LetterScaleForm form, CancellationToken cancellationToken)
    {
        return ChangeAsync(user, classId, seat => Task.FromResult(SetScale(seat.Class)), cancellationToken);

        ClassAnswer<Classroom> SetScale(Classroom classroom)
        {
            if (GradeLock.Check(classroom) is { } locked) return locked;
            var errors = new FormErrors();
            var scale = form.Parse(errors);
            if (errors.Count > 0) return errors;
            classroom.LetterScale = GradingSettings.Serialize(scale);
            return classroom;
        }
    }

    /// <summary>Sets one learner's letter by hand; an empty letter removes the override. Nobody else's letter changes.</summary>
    public Task<ClassAnswer<Classroom>> OverrideAsync(
        ClaimsPrincipal user, Guid classId, Guid memberId, string? typedLetter, string? why, CancellationToken cancellationToken)
    {
        return ChangeAsync(user, classId, AddOverrideAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> AddOverrideAsync(ClassSeat seat)
        {
            var table = await reader.ReadAsync(seat, cancellationToken);
            if (table.Rows.FirstOrDefault(found => found.Entry.Member.Id == memberId) is not { } row) return default;
            if (GradeLock.Check(seat.Class) is { } locked) return locked;
            if (row.Entry.Member.ErasedAt is not null) return ChangeMember.Erased();

            string letter = LetterScaleForm.NormalizeLetter(typedLetter);
            if (letter == (row.Override?.Letter ?? "")) return seat.Class;
            if (table.Scale is null) return NoScale();
            if (letter.Length > 0 && !table.Letters.Contains(letter))
            {
                string letters = string.Join(", ", table.Letters);
                return new FormErrors("letter", T($"다음 중 하나여야 합니다: {letters}", $"Must be one of {letters}."));
            }

            if (CheckReason(why) is { } errors) return errors;
            var change = NewChange(table, FinalGradeAction.Override, user);
            change.MemberId = memberId;
            change.Letter = letter;
            change.Why = Remark.Read(why);
            database.Add(change);
            return seat.Class;
        }
    }

    /// <summary>Stores every learner's letter, total and rank, and locks the grades.</summary>
    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="blanksAsZero">Confirms that blanks count as 0; required if there are any.</param>
    /// <param name="version">The <see cref="FinalGradeTable.GetVersion"/> that the user has seen; null skips that check.</param>
    /// <param name="cancellationToken">Cancels the change.</param>
    public Task<ClassAnswer<Classroom>> FinaliseAsync(
        ClaimsPrincipal user, Guid classId, bool blanksAsZero, string? version, CancellationToken cancellationToken)
    {
        return ChangeAsync(user, classId, StoreAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> StoreAsync(ClassSeat seat)
        {
            if (seat.Class.FinalisedAt is not null) return seat.Class;
            if (GradeLock.Check(seat.Class) is { } locked) return locked;
            var table = await reader.ReadAsync(seat, cancellationToken);
            if (table.Scale is null) return NoScale();
            if (await FindObstacleAsync(table, blanksAsZero, version, cancellationToken) is { } obstacle)
            {
                return new FormErrors("", obstacle);
            }

            var finalisation = NewChange(table, FinalGradeAction.Finalise, user);
            database.Add(finalisation);
            foreach (var row in table.Rows)
            {
                var grade = NewChange(table, FinalGradeAction.Finalise, user);
                grade.MemberId = row.Entry.Member.Id;
                grade.Letter = row.Letter!;
                grade.Total = row.FinalTotal;
                grade.Rank = row.Rank;
                database.Add(grade);
            }

            seat.Class.FinalisedAt = finalisation.At;
            return seat.Class;
        }
    }

    /// <summary>Unlocks finalised grades. What was finalised stays in the history.</summary>
    public Task<ClassAnswer<Classroom>> ReopenAsync(ClaimsPrincipal user, Guid classId, string? why, CancellationToken cancellationToken)
    {
        return ChangeAsync(user, classId, UnlockAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> UnlockAsync(ClassSeat seat)
        {
            if (seat.Class.FinalisedAt is null) return seat.Class;
            if (seat.Class.ArchivedAt is not null) return GradeLock.Check(seat.Class)!;
            if (CheckReason(why) is { } errors) return errors;

            var change = NewChange(await reader.ReadAsync(seat, cancellationToken), FinalGradeAction.Reopen, user);
            change.Why = Remark.Read(why);
            database.Add(change);
            seat.Class.FinalisedAt = null;
            await database.SaveChangesAsync(cancellationToken);
            await recount.HandleAsync(seat.Class, user.UserId(), cancellationToken);
            return seat.Class;
        }
    }

    private static FormErrors NoScale() => new("", T("먼저 등급 기준을 정해 주세요.", "Choose a grading scale first."));

    private static FormErrors? CheckReason(string? typed)
    {
        string why = Remark.Read(typed);
        if (why.Length == 0) return new("why", T("사유를 입력해 주세요. 변경 기록에 남습니다.", "Give a reason. It is kept in the history."));
        return Remark.Fault(why, GradeChange.WhyMaxLength) is { } error ? new("why", error) : null;
    }

    /// <summary>Runs a change in one transaction, on the class as that transaction sees it, and saves it if it succeeds.</summary>
    private async Task<ClassAnswer<Classroom>> ChangeAsync(
        ClaimsPrincipal user, Guid classId, Func<ClassSeat, Task<ClassAnswer<Classroom>>> change, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return default;
        return await database.InOneTransactionAsync(
            async () =>
            {
                var classroom = await database.Set<Classroom>().SingleAsync(found => found.Id == classId, cancellationToken);
                var answer = await change(seat with { Class = classroom });
                if (answer.IsDone) await database.SaveChangesAsync(cancellationToken);
                return answer;
            },
            cancellationToken);
    }

    private async Task<string?> FindObstacleAsync(
        FinalGradeTable table, bool blanksAsZero, string? version, CancellationToken cancellationToken)
    {
        if (version is not null && version != table.GetVersion())
        {
            return T(
                "화면을 연 뒤에 성적이 바뀌었습니다. 다시 확인하고 확정하세요.", "The grades have changed since you loaded them. Review them again, then finalise.");
        }

        var assignments = table.Gradebook.Assignments.Select(assignment => assignment.Id).ToList();
        int running = await (
            from attempt in database.Set<AssignedAttempt>()
            where attempt.HandedInAt == null && assignments.Contains(attempt.AssignmentId)
            join member in database.Set<ClassMember>() on attempt.MemberId equals member.Id
            where member.Role == ClassRole.Learner && member.RemovedAt == null
            select attempt).CountAsync(cancellationToken);
        if (running > 0)
        {
            return T(
                $"진행 중인 시도가 {running}개 있습니다. 끝날 때까지 기다리거나 해당 과제를 마감하세요.",
                $"{Plural(running, "attempt")} still in progress. Wait until all are submitted, or close the assignment.");
        }

        // Their work is not in anybody's total yet, and nobody can be approved once the grades are locked.
        int unapproved = table.Unapproved;
        if (unapproved > 0)
        {
            return T(
                $"승인 대기 중인 계정이 {unapproved}개 있습니다. 구성원에서 먼저 승인하거나 내보내세요.",
                $"{Plural(unapproved, "account")} still awaiting approval. Approve or remove unapproved accounts under Members first.");
        }

        // Without a roster such accounts count, and the registrar would get two letters for one number.
        int duplicates = table.Rows.Count(row => row.Entry is { IsDuplicate: true, Member.IsUnverified: true });
        if (duplicates > 0)
        {
            return T(
                $"다른 학습자와 같은 학번을 입력한 계정이 {duplicates}개 있습니다. ‘구성원 → 본인 확인’에서 합치거나 학번을 수정하세요.",
                $"Found {Plural(duplicates, "account")} with another learner's student number. Merge or correct the duplicates under "
                + "Members → Review first.");
        }

        if (table.Rows.Count(row => row is { IsWaiting: true, Letter: null }) is > 0 and int waiting)
        {
            return T(
                $"서술형 채점을 기다리는 학습자가 {waiting}명 있습니다. 채점하거나, 그 과제의 점수를 직접 입력하거나 면제하세요.",
                $"Essays from {Plural(waiting, "learner")} are not marked yet. Mark them, enter the grades manually, or excuse the "
                + "assignment.");
        }

        var letters = table.Letters;
        if (table.Rows.FirstOrDefault(row => row.Letter is null || !letters.Contains(row.Letter)) is { } ungraded)
        {
            return T(
                $"{ungraded.Entry.Name}: 등급 기준에 맞는 등급이 없습니다. 점수를 입력하거나 등급을 직접 지정하세요.",
                $"{ungraded.Entry.Name} has no letter grade on this scale. Enter their grades, or set the letter manually.");
        }

        if (table.Blanks == 0 || blanksAsZero) return null;
        return T(
            $"점수가 없는 칸이 {table.Blanks}개 있습니다. 점수를 입력하거나 면제하거나, 0점으로 처리한다고 확인해 주세요.",
            $"The gradebook has {Plural(table.Blanks, "blank grade")}. Grade or excuse the work, or confirm that blanks count as 0.");
    }

    private FinalGradeChange NewChange(FinalGradeTable table, FinalGradeAction action, ClaimsPrincipal user)
    {
        var now = time.GetUtcNow();
        return new()
        {
            Id = Guid.CreateVersion7(now),
            ClassId = table.Seat.Class.Id,
            Revision = table.History.Count == 0 ? 1 : table.History[0].Change.Revision + 1,
            Action = action,
            By = user.UserId(),
            At = now,
        };
    }
}
