using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Programs.Credit;
using KafkaQuiz.Labs.Scoring.OwnWork;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Which default scheme a lab has.</summary>
internal static class WorkMeasures
{
    /// <param name="lab">The graded lab.</param>
    /// <param name="scene">The snapshot.</param>
    /// <param name="verdicts">By task id. Earlier tasks have their points when a later one is measured.</param>
    /// <param name="memory">By task id. A measure may write to it.</param>
    public static IWorkMeasure Choose(
        Lab lab, Scene scene, IReadOnlyDictionary<string, TaskVerdict> verdicts, Dictionary<string, TaskMemory> memory) => lab switch
        {
            { Incident: { Scheme: { } scheme } incident } when scene.Now.Incident?.Value is { } seen =>
                new IncidentProgress(scheme, incident.Cause.Id, seen, scene.Now.Answers),
            { Program.Teaches.Count: > 0 } when scene.Now.Program?.Value is { State: RunState.Finished } run =>
                new ProgramCredit(lab, run, verdicts, new ReachedGoals(lab, scene)),
            { Definition.EarnsForOwnWork: true } => new OwnWorkMeasure(lab, scene, verdicts, memory),
            _ => new ReachedGoals(lab, scene),
        };
}
