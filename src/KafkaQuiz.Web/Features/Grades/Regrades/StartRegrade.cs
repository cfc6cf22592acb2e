using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;
using KafkaQuiz.Web.Features.Grades.Regrades.Offers;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>Stores a regrade with all that it has to do, and begins with it. Whoever asked may leave: the server goes on.</summary>
internal sealed class StartRegrade(
    RegradeAccess access, KafkaQuizDbContext database, IDurableWriter writer, RegradeContent contents, ShownFigures figures, RunRegrade runner,
    ExamineeKeys keys, OverviewCache overview, UpdateContent assignments, TimeProvider time)
{
    public async Task<ClassAnswer<RegradeRun>> HandleAsync(ClaimsPrincipal user, RegradeForm form, CancellationToken cancellationToken)
    {
        if (!await access.MayAsync(user, form.Class, cancellationToken)) return new Missing();
        var content = await contents.ForFormAsync(user, form, cancellationToken);
        var now = time.GetUtcNow();
        var run = new RegradeRun { Id = form.Id ?? Guid.CreateVersion7(now), By = user.UserId(), At = now, TouchedAt = now };
        var errors = form.Fill(run, content);
        if (run.Why.Length == 0) errors["why"] = T("재채점하는 사유를 입력해 주세요.", "Enter a reason for the regrade.");
        if (await keys.WithholdsAsync(user, run.Subject, cancellationToken)) errors["question"] = ExamineeKeys.Refusal;
        if (errors.Count > 0) return errors;
        if (run.Kind == RegradeKind.Lab)
        {
            await new LabRegrader(database, content.Lab(run.Subject)).StartAsync(run, cancellationToken);
            if (run.ClassId is { } classId) LabRegradeOffers.Forget(overview, classId, run.Subject);
        }
        else
        {
            var figure = content.Question(run.Subject) is { } question ? figures.Of(question) : null;
            await writer.WriteAsync(state => StoreAsync(state, run, figure), cancellationToken);
            bool isCorrection = run.Mode is RegradeMode.Corrected or RegradeMode.FullMarksBefore;
            if (isCorrection && content.Question(run.Subject) is { Info.IsOwn: false } corrected)
                await assignments.SwitchQuestionAsync(corrected, run.ClassId, CancellationToken.None);
        }

        await runner.BeginAsync(run.Id, cancellationToken);
        return run;
    }

    private static async ValueTask<bool> StoreAsync(IWriteTransaction state, RegradeRun run, ShownFigure? figure)
    {
        // Another node may serve another version of the course.
        if (figure is not null) await AttemptRows.ShownFigures.InsertAsync(state, figure);
        return await RegradeWrites.StartAsync(state, run);
    }
}
