namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>
/// What undoing a grant means for one member. A slip of the staff must not cost a learner anything, so they keep the minutes that their
/// work has already used, and enough to notice the new end.
/// </summary>
/// <param name="KeptMinutes">From 0 to the minutes of the grant.</param>
/// <param name="EndsAttempt">The grant had reopened an attempt that has gained nothing since, and that is over again.</param>
internal readonly record struct GrantUndo(int KeptMinutes, bool EndsAttempt)
{
    public static readonly TimeSpan Notice = TimeSpan.FromMinutes(2);

    /// <param name="standing">The member's, still with the grant.</param>
    /// <param name="grant">One of their grants.</param>
    /// <param name="attempt">Their attempt in progress, or else the last one; null if there is none.</param>
    /// <param name="now">The server's time.</param>
    public static GrantUndo Plan(Assignment exam, AssignmentStanding standing, MinuteGrant grant, ExamAttempt? attempt, DateTimeOffset now)
    {
        if (grant.IsSuspended) return default;
        var trial = standing.Copy();
        trial.MoreMinutes -= grant.Minutes;

        DateTimeOffset?[] submissions = [standing.HandedInAt, attempt?.HandedInAt];
        var mustFit = submissions.Where(at => at > grant.At).Select(at => at!.Value).ToList();
        var mustKeepCredit = mustFit.ToList();
        if (attempt is not null && attempt.IsRunning(now))
        {
            var age = now - grant.At;
            bool wasReopened = attempt.StartedAt < grant.At && attempt.GetEnd(exam, trial) <= grant.At;

            // A quiz has no result yet that would show whether its learner has gone back to work.
            bool isUnused = mustFit.Count == 0 && (exam.IsPracticalExam() || age < Notice);
            if (wasReopened && isUnused) return new(0, EndsAttempt: true);

            // Nobody has planned with minutes that were given a moment ago.
            var noticedAt = now + (age < Notice ? age : Notice);
            mustFit.Add(noticedAt);

            // An attempt that was already late before the grant is late again.
            if (!AssignmentTimes.Of(exam, trial).IsLate(grant.At)) mustKeepCredit.Add(noticedAt);
        }

        int kept = 0;
        while (kept < grant.Minutes && !(mustFit.TrueForAll(Fits) && mustKeepCredit.TrueForAll(KeepsCredit)))
        {
            kept++;
            trial.MoreMinutes++;
        }

        return new(kept, EndsAttempt: false);

        bool Fits(DateTimeOffset at)
        {
            var times = AssignmentTimes.Of(exam, trial);
            var end = attempt is null ? times.EndsAt : attempt.GetEnd(exam, trial);

            // A lab's grading counts only if it is before the end.
            bool isCutOff = at > end || (at == end && at == standing.HandedInAt && exam.Kind == AssignmentKind.Lab);
            return !isCutOff;
        }

        bool KeepsCredit(DateTimeOffset at) =>
            AssignmentTimes.Of(exam, trial).IsLate(at) == AssignmentTimes.Of(exam, standing).IsLate(at)
            && exam.CreditAt(trial, at) >= exam.CreditAt(standing, at);
    }

    public TimeGrants ApplyTo(TimeGrants grants, Guid grantId)
    {
        int kept = KeptMinutes;
        return grants.WithStaffGrants(
            grants.ListStaffGrants().Select(grant => grant.Id == grantId ? grant with { Minutes = kept, IsUndone = true } : grant));
    }
}
