using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Programs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>
/// Finds the runs that prove a programming lab: the author's own, with any version that grades alike. The published version and the
/// course's labs are proven already, so a change of texts or points needs no new run.
/// </summary>
internal sealed class ReadProgramTrials(
    KafkaQuizDbContext database, LabVersions versions, ProgramSources sources, CurrentCourse course, Settings settings)
{
    private const int MaxSessions = 20;

    public async Task<ProgramTrials> HandleAsync(Guid user, Lab lab, CancellationToken cancellationToken)
    {
        string id = lab.Definition.Id;
        var proven = await ListProvenAsync(id, cancellationToken);
        var sessions = await database.Set<LabSession>().AsNoTracking().Where(session => session.LearnerId == user && session.LabId == id)
            .OrderByDescending(session => session.StartedAt).Take(MaxSessions).ToListAsync(cancellationToken);
        List<(Guid Id, Lab Lab)> tried = [];
        foreach (var session in sessions) tried.Add((session.Id, await versions.OfAsync(database, session, cancellationToken)));

        List<Guid> stricter = [.. tried.Where(session => IsAtLeastAsStrict(session.Lab, lab)).Select(session => session.Id)];
        bool modelPasses = proven.Exists(known => IsAtLeastAsStrict(known, lab))
            || await database.Set<LabEvaluation>().AnyAsync(run => stricter.Contains(run.SessionId) && run.Complete, cancellationToken);

        if (!lab.Program!.Starters.ContainsKey(ProgramDrafts.Language)) return new(modelPasses, StarterTrial.Skeleton);
        string? starter = ReadStarter(lab);
        if (proven.Exists(known => IsAtLeastAsStrict(lab, known) && ReadStarter(known) == starter))
            return new(modelPasses, StarterTrial.Fails);

        List<Guid> alike =
            [.. tried.Where(session => IsAtLeastAsStrict(lab, session.Lab)).Select(session => session.Id).Intersect(stricter)];
        var runs = await sources.ListAsync(alike, cancellationToken);
        return new(modelPasses, Judge([.. runs.Where(run => run.Source.Trim() == starter).Select(run => run.Passed)]));
    }

    /// <summary>Whether every program that passes the first lab passes the second.</summary>
    private static bool IsAtLeastAsStrict(Lab first, Lab second) =>
        OwnLab.HasSameRuns(first.Definition, second.Definition)
        && !second.Tasks.Select(task => Identify(task, second)).Except(first.Tasks.Select(task => Identify(task, first))).Any()
        && !(first.Program?.Exercise?.Free ?? []).Except(second.Program?.Exercise?.Free ?? []).Any()
        && !(second.Program?.Exercise?.Required ?? []).Except(first.Program?.Exercise?.Required ?? []).Any();

    /// <summary>Any other check than a plain rule is proven only by the same version of the lab.</summary>
    private static string Identify(LabTask task, Lab lab) =>
        task.Check is ProgramRuleCheck check ? check.Rule.ToString() : lab.Definition.ContentHash;

    private static StarterTrial Judge(List<bool?> verdicts)
    {
        if (verdicts.Contains(true)) return StarterTrial.Passes;
        if (verdicts.Contains(false)) return StarterTrial.Fails;
        return verdicts.Count > 0 ? StarterTrial.NoVerdict : StarterTrial.NotRun;
    }

    private string? ReadStarter(Lab lab) => StarterProject.ReadProgram(settings.Content, lab, ProgramDrafts.Language)?.Trim();

    private async Task<List<Lab>> ListProvenAsync(string id, CancellationToken cancellationToken)
    {
        var proven = course.Content.LabsOfKind(LabKind.Program).ToList();
        string? published = await database.Set<InstructorLab>().Where(row => row.Id == id).Select(row => row.PublishedHash)
            .SingleOrDefaultAsync(cancellationToken);
        if (published is not null) proven.Add(await versions.DefinitionAsync(database, id, published, cancellationToken));
        return proven.ConvertAll(definition => definition.For(0));
    }
}
