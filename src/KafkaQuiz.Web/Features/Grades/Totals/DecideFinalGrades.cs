using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>An instructor's decisions about final grades: the scale, overrides, finalising and reopening. Each is safe to repeat.</summary>
internal sealed class DecideFinalGrades(
    FinalGradeLog log,
    FinalGradeChecks checks,
    ReadFinalGrades reader,
    RecountAfterUnlock recount,
    LongWriteGuard longWrites,
    KafkaQuizDbContext database,
    TimeProvider time)
{
    public Task<ClassAnswer<Classroom>> SetScaleAsync(
        ClaimsPrincipal user, Guid classId, LetterScaleForm form, CancellationToken cancellationToken)
    {
        return log.ChangeAsync(user, classId, seat => Task.FromResult(SetScale(seat.Class)), cancellationToken);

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
        return log.ChangeAsync(user, classId, AddOverrideAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> AddOverrideAsync(ClassSeat seat)
        {
            var table = await reader.ReadUnrankedAsync(seat, memberId, cancellationToken);
            if (table.Rows.FirstOrDefault(found => found.Entry.Member.Id == memberId) is not { } row) return new Missing();
            if (GradeLock.Check(seat.Class) is { } locked) return locked;
            if (row.Entry.Member.ErasedAt is not null) return ChangeMember.Erased();

            string letter = LetterScaleForm.NormalizeLetter(typedLetter);
            if (letter == (row.Override?.Letter ?? "")) return seat.Class;
            if (table.Scale is null) return new FormErrors("", GradeTexts.NoScale);
            if (letter.Length > 0 && !table.Letters.Contains(letter))
            {
                string letters = string.Join(", ", table.Letters);
                return new FormErrors("letter", T($"다음 중 하나여야 합니다: {letters}", $"Must be one of {letters}."));
            }

            if (CheckReason(why) is { } errors) return errors;
            var change = log.NewEntry(table, FinalGradeAction.Override, user);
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
    /// <param name="endAppeals">Confirms that the appeal period ends early; required while it is running.</param>
    /// <param name="version">The <see cref="FinalGradeTable.GetVersion"/> that the user has seen; null skips that check.</param>
    /// <param name="cancellationToken">Cancels the change.</param>
    public Task<ClassAnswer<Classroom>> FinaliseAsync(
        ClaimsPrincipal user, Guid classId, bool blanksAsZero, bool endAppeals, string? version, CancellationToken cancellationToken) =>
        FinaliseAsync(user, classId, blanksAsZero, endAppeals, version, isScaleOptional: false, cancellationToken);

    /// <summary>The same, but a class without a scale may be finalised with totals only.</summary>
    public Task<ClassAnswer<Classroom>> FinaliseAsync(
        ClaimsPrincipal user,
        Guid classId,
        bool blanksAsZero,
        bool endAppeals,
        string? version,
        bool isScaleOptional,
        CancellationToken cancellationToken)
    {
        return log.ChangeAsync(user, classId, StoreAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> StoreAsync(ClassSeat seat)
        {
            if (seat.Class.FinalisedAt is not null) return seat.Class;
            if (GradeLock.Check(seat.Class) is { } locked) return locked;
            if (await longWrites.CheckAsync(seat.Class, cancellationToken) is { } refusal) return refusal;
            var table = await reader.ReadAsync(seat, cancellationToken) with { IsScaleOptional = isScaleOptional };
            if (await checks.FindObstacleAsync(table, blanksAsZero, version, cancellationToken) is { } obstacle)
            {
                return new FormErrors("", obstacle);
            }

            var now = time.GetUtcNow();
            if (seat.Class.AppealsUntil > now)
            {
                if (!endAppeals) return AppealsRunning();
                seat.Class.AppealsUntil = now;
            }

            seat.Class.FinalisedAt = log.AddLetters(table, FinalGradeAction.Finalise, user).At;
            return seat.Class;
        }
    }

    /// <summary>Unlocks finalised grades. What was finalised stays in the history.</summary>
    public Task<ClassAnswer<Classroom>> ReopenAsync(ClaimsPrincipal user, Guid classId, string? why, CancellationToken cancellationToken)
    {
        return log.ChangeAsync(user, classId, UnlockAsync, cancellationToken);

        async Task<ClassAnswer<Classroom>> UnlockAsync(ClassSeat seat)
        {
            if (seat.Class.FinalisedAt is null) return seat.Class;
            if (seat.Class.ArchivedAt is not null) return GradeLock.Check(seat.Class)!;
            if (CheckReason(why) is { } errors) return errors;
            if (await longWrites.CheckAsync(seat.Class, cancellationToken) is { } refusal) return refusal;

            var change = log.NewEntry(await reader.ReadAsync(seat, cancellationToken), FinalGradeAction.Reopen, user);
            change.Why = Remark.Read(why);
            database.Add(change);
            seat.Class.FinalisedAt = null;
            seat.Class.FinishedAt = null;
            // The provisional letters are older than those that learners have seen since.
            seat.Class.AppealsUntil = null;
            await database.SaveChangesAsync(cancellationToken);
            await recount.HandleAsync(seat.Class, user.UserId(), cancellationToken);
            return seat.Class;
        }
    }

    private static FormErrors AppealsRunning() => new("", T(
        "이의신청 기간이 아직 끝나지 않았습니다. 기다리거나, 기간을 지금 끝낸다고 확인해 주세요.",
        "The appeal period is still running. Wait, or confirm that it ends now."));

    private static FormErrors? CheckReason(string? typed)
    {
        string why = Remark.Read(typed);
        if (why.Length == 0) return new("why", T("사유를 입력해 주세요. 변경 기록에 남습니다.", "Give a reason. It is kept in the history."));
        return Remark.Fault(why, GradeChange.WhyMaxLength) is { } error ? new("why", error) : null;
    }
}
