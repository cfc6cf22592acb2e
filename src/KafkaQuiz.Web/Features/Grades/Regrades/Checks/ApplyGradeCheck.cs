using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Applies entries of a grade check. A changed key is not applied here: it takes a regrade, which can be undone.</summary>
internal sealed class ApplyGradeCheck(
    CheckGrades checks,
    EarlierMerges merges,
    RosterChanges roster,
    KafkaQuizDbContext database,
    IDurableWriter writer,
    AnswerGrades grades,
    ResultWriter results,
    TimeProvider time)
{
    /// <summary>Applies the chosen entries. One that has changed or is gone since the user saw it is skipped.</summary>
    /// <param name="user">Who decides.</param>
    /// <param name="classId">The class.</param>
    /// <param name="chosen">The ids of the entries to apply.</param>
    /// <param name="declined">The ids of uncounted work that is to stay so.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>The number of entries applied or declined.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(
        ClaimsPrincipal user, Guid classId, HashSet<string> chosen, HashSet<string> declined, CancellationToken cancellationToken)
    {
        if (await checks.HandleAsync(user, classId, cancellationToken) is not { } check) return new Missing();
        var by = user.UserId();
        int applied = 0;
        foreach (var difference in check.Differences.Where(found => found.CanBeApplied && chosen.Contains(found.Id)))
        {
            // A transaction for each answer, so that learners' saves do not wait for a whole class.
            foreach (var answer in difference.Answers)
                await writer.WriteAsync(state => UpdateAsync(state, difference.Kind, answer, by), cancellationToken);

            applied++;
        }

        foreach (var lab in check.Recounts.Where(found => chosen.Contains(found.Id)))
        {
            await writer.WriteAsync(state => RecountAsync(state, lab, by), cancellationToken);
            applied++;
        }

        foreach (var work in check.Uncounted.Where(found => chosen.Contains(found.Id) || declined.Contains(found.Id)))
        {
            if (!await writer.WriteAsync(state => DecideAsync(state, work, chosen.Contains(work.Id), by), cancellationToken)) continue;
            applied++;
        }

        foreach (var merge in check.Merges.Where(found => chosen.Contains(found.Id.ToString())))
        {
            var change = await database.InOneTransactionAsync(
                () => CompleteAsync(classId, merge, by, cancellationToken), cancellationToken);
            if (change is FormErrors errors) return errors;
            if (change.IsDone) applied++;
        }

        return applied;
    }

    /// <returns>Whether the grade changed.</returns>
    private async ValueTask<bool> UpdateAsync(IWriteTransaction state, GradeDifferenceKind kind, AnswerDifference listed, Guid by)
    {
        if (await RegradeReads.AnswerAsync(state, listed.Attempt, listed.Position) is not { SubmittedAt: not null } answer) return false;
        var derived = await grades.ReadDecisions(state).DeriveAsync(answer);
        bool reweighs = kind == GradeDifferenceKind.Points && Fraction.Parse(answer.Grade.MaxPoints) != listed.Expected.Max;
        if (!reweighs && !derived.DiffersFrom(answer.Grade)) return false;

        if (reweighs) await RegradeWrites.ReweighAsync(state, answer, listed.Expected.Max.ToDecimal());
        string reason = reweighs ? GradeReasons.Reweigh : AnswerGrades.ReasonFor(derived);
        await grades.AppendAsync(state, answer, derived, reason, by, time.GetUtcNow());
        return true;
    }

    private async ValueTask<bool> RecountAsync(IWriteTransaction state, KeptLabResult lab, Guid by)
    {
        if (await ClassLookups.FindAssignmentAsync(state, lab.Assignment.ClassId, lab.Assignment.Id) is not { } assignment) return false;
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, by, StandardReasons.Recounted, time.GetUtcNow());
        await results.RecountAsync(state, assignment, lab.Member.Id, edit);
        return true;
    }

    /// <returns>False if nothing changed, for example because a colleague has just graded the same work.</returns>
    private async ValueTask<bool> DecideAsync(IWriteTransaction state, UncountedWork work, bool counts, Guid by)
    {
        if (!counts && work.IsDeclined) return false;
        if (await ClassLookups.FindAssignmentAsync(state, work.Assignment.ClassId, work.Assignment.Id) is not { } assignment) return false;
        string why = !counts ? StandardReasons.WorkDeclined
            : work.Source is null ? StandardReasons.WorkCounted
            : StandardReasons.WorkCarriedOver;
        var edit = new ResultEdit(GradeChangeKind.Decision, by, why, time.GetUtcNow());
        if (counts && work.IsOffer) return await PracticeOffers.CountAsync(state, results, assignment, work, edit);
        return (await results.ApplyAsync(state, assignment, [work.Member.Id], Decide, edit)).Count > 0;

        void Decide(AssignmentStanding standing)
        {
            if (standing.DecidedAt != work.Standing?.DecidedAt) return;
            if (counts) work.CountIn(standing);
            else standing.DecidedAt = edit.At;
        }
    }

    private async Task<ClassAnswer<RosterChange>> CompleteAsync(
        Guid classId, IncompleteMerge merge, Guid by, CancellationToken cancellationToken)
    {
        var plan = (await merges.PlanAsync(classId, cancellationToken)).Find(found => found.Before[1].Id == merge.Id);
        return plan is null ? new Missing() : await roster.ApplyAsync(classId, RosterChangeKind.Merge, plan, by, cancellationToken);
    }
}
