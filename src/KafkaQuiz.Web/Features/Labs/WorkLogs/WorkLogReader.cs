using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>Reads a page of a log for a caller who has decided on access. The rows that it reads do not grow with the log.</summary>
internal sealed class WorkLogReader(KafkaQuizDbContext database, TimeProvider time)
{
    private const int MaxKeySteps = 100;

    /// <summary>A step that changed nothing has the picture of the last one before it that did, if that is so near.</summary>
    private const int MaxPictureDistance = 500;

    /// <summary>Without what the cluster saw, and in an incident without any judgement, which would name the cause.</summary>
    public static WorkStep Veil(WorkStep step, bool isIncident)
    {
        step = step with { Events = [], OmittedEvents = 0 };
        return isIncident ? step with { Effects = [], Score = null, IsChange = false, HarmOrigin = null } : step;
    }

    public async Task<WorkLogView> ReadAsync(LabRun run, LogScope scope, LogPosition position, CancellationToken cancellationToken)
    {
        var session = run.Session.Id;
        var head = await database.Set<WorkLog>().AsNoTracking().SingleOrDefaultAsync(log => log.SessionId == session, cancellationToken);
        int total = head is null ? 0 : await CountAsync(head, scope.Until, cancellationToken);
        var rows = database.Set<WorkLogStep>().Where(step => step.SessionId == session && step.Number <= total);

        int? asked = position.Step is { } step && step >= 1 && step <= total ? step : null;
        int lastPage = Math.Max(1, ((total - 1) / WorkLogView.PageSize) + 1);
        int page = Math.Clamp(position.Page ?? ((((asked ?? 1) - 1) / WorkLogView.PageSize) + 1), 1, lastPage);
        int before = (page - 1) * WorkLogView.PageSize;
        var steps = await ListAsync(rows.Where(row => row.Number > before), WorkLogView.PageSize);
        var keySteps = (await ListAsync(rows.Where(row => row.IsKey), MaxKeySteps)).FindAll(found => found.IsKey);

        int number = asked ?? keySteps.Find(found => found.Mark == StepMark.Harmful)?.Number ?? total;
        var selected = steps.Concat(keySteps).FirstOrDefault(found => found.Number == number)
            ?? (await ListAsync(rows.Where(row => row.Number == number), 1)).FirstOrDefault();
        byte[] none = [];
        byte[]? picture = scope.IsVeiled ? null : await rows
            .Where(row => row.Number <= number && row.Number > number - MaxPictureDistance && row.Picture != none)
            .OrderByDescending(row => row.Number).Select(row => row.Picture).FirstOrDefaultAsync(cancellationToken);
        return new WorkLogView(run, total, page, steps, keySteps)
        {
            Selected = selected,
            Picture = StepPicture.Read(picture),
            Verdict = await FindVerdictAsync(session, scope, cancellationToken),
            Given = scope.Given,
            Comments = await ListCommentsAsync(session, scope.ClassId, cancellationToken),
            IsLogged = head is not null,
            UsedHints = head?.UsedHints == true,
            UsedOfferedCommands = head?.UsedOfferedCommands == true,
            IsVeiled = scope.IsVeiled,
        };

        async Task<List<WorkStep>> ListAsync(IQueryable<WorkLogStep> chosen, int max)
        {
            var stored = await chosen.OrderBy(row => row.Number).Take(max).Select(row => row.Content).ToListAsync(cancellationToken);
            var parsed = stored.ConvertAll(WorkStep.Parse);
            return scope.IsVeiled ? parsed.ConvertAll(found => Veil(found, run.Lab.Incident is not null)) : parsed;
        }
    }

    /// <summary>The number of the last step that began by a time.</summary>
    private async Task<int> CountAsync(WorkLog log, DateTimeOffset? until, CancellationToken cancellationToken)
    {
        if (until is null) return log.Steps;
        return await database.Set<WorkLogStep>().Where(step => step.SessionId == log.SessionId && step.At <= until)
            .OrderByDescending(step => step.Number).Select(step => step.Number).FirstOrDefaultAsync(cancellationToken);
    }

    /// <param name="session">Whose steps they are about.</param>
    /// <param name="classId">For the staff. The learner gets those of all her classes, each when its assignment's results are out.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<List<StepComment>> ListCommentsAsync(Guid session, Guid? classId, CancellationToken cancellationToken)
    {
        var found = await (
            from comment in database.Set<WorkLogComment>().AsNoTracking()
            where comment.SessionId == session && (classId == null || comment.ClassId == classId)
            join assignment in database.Set<Assignment>().AsNoTracking() on comment.AssignmentId equals assignment.Id
            orderby comment.At, comment.Id
            select new
            {
                Comment = comment,
                Assignment = assignment,
                By = database.Users.Where(user => user.Id == comment.ById).Select(user => user.DisplayName).FirstOrDefault(),
            }).ToListAsync(cancellationToken);
        var now = time.GetUtcNow();
        return
        [
            .. found.Where(row => classId is not null || !row.Assignment.HoldsResults(now))
                .Select(row => new StepComment(row.Comment.Step, row.Comment.At, row.By ?? "", row.Comment.Text)
                {
                    ById = row.Comment.ById,
                }),
        ];
    }

    /// <summary>As the last regrade has left it.</summary>
    private async Task<LabVerdict?> FindVerdictAsync(Guid session, LogScope scope, CancellationToken cancellationToken)
    {
        var (until, counted) = (scope.Until, scope.Counted);
        var evaluations = database.Set<LabEvaluation>()
            .Where(row => row.SessionId == session && row.Graded && (until == null || row.TakenAt <= until || row.Id == counted));
        int points = await evaluations.Where(row => row.Id == counted || (row.Points == row.MaxPoints && row.Points > 0))
            .OrderByDescending(row => row.Id == counted)
            .Select(row => (int?)row.Points).FirstOrDefaultAsync(cancellationToken) ?? -1;

        // Of equal scores the first one counts, but the last one shows what became of the tasks.
        var evaluation = await evaluations
            .OrderByDescending(row => row.Points == points).ThenByDescending(row => row.TakenAt).ThenByDescending(row => row.Points)
            .Select(row => new { row.Id, row.Verdict }).FirstOrDefaultAsync(cancellationToken);
        if (evaluation is null) return null;

        string? regraded = await database.Set<LabRegrading>().Where(row => row.EvaluationId == evaluation.Id)
            .OrderByDescending(row => row.At).Select(row => row.Verdict).FirstOrDefaultAsync(cancellationToken);
        return VerdictJson.ReadVerdict(regraded ?? evaluation.Verdict);
    }
}
