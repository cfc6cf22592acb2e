using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench.Programs.Exercises;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>
/// The steps of writing a programming lab. Its author runs programs in an ordinary session of the draft, as a learner would. The caller
/// has checked that the user may edit the lab.
/// </summary>
internal sealed class EditProgramLab(
    SaveLab save, LabSessions sessions, PracticeBenches benches, ProgramDrafts drafts, ProgramSources sources, CurrentCourse course)
{
    public static string Address(string id) => ManageLabs.Address(id) + "/program";

    /// <returns>Null if the working copy has errors, or is no programming lab.</returns>
    public Lab? Read(InstructorLab stored) =>
        OwnLab.Read(stored.Yaml, stored.Id, course.Content).Lab is { Kind: LabKind.Program } definition ? definition.For(0) : null;

    public async Task<LabRefusal?> SaveAsync(InstructorLab stored, Lab lab, ProgramForm form, CancellationToken cancellationToken)
    {
        if (!ProgramForm.CanEdit(lab)) return null;
        string yaml = LabWriter.Change(stored.Yaml, draft => form.Apply(draft, lab));
        if (form.Errors.Count > 0) return new([T("표시된 항목을 고친 뒤 다시 저장하세요.", "Correct the marked fields, then save again.")]);
        return await StoreAsync(stored, yaml, form["revision"] == $"{stored.Revision}" ? stored.Revision : null, cancellationToken);
    }

    /// <summary>Starts a session without expected results. The lab keeps those that it has until the new ones are saved.</summary>
    public Task<LabRefusal?> StartRecordingAsync(Guid user, InstructorLab stored, Lab lab, CancellationToken cancellationToken)
    {
        var unrecorded = lab.Program is { Exercise: { } exercise } script ? script with { Exercise = exercise with { Inputs = [] } } : null;
        string yaml = LabWriter.Change(stored.Yaml, draft => draft with { Script = unrecorded });
        return StartAsync(user, lab, yaml, runsStarter: false, cancellationToken);
    }

    /// <summary>Starts a session whose editor holds the starter, or else the author's latest program.</summary>
    public async Task<LabRefusal?> StartAsync(Guid user, Lab lab, string yaml, bool runsStarter, CancellationToken cancellationToken)
    {
        string id = lab.Definition.Id;
        var earlier = await sessions.CurrentAsync(user, id, cancellationToken);
        if (await save.TryAsync(user, id, yaml, cancellationToken) is { } refusal) return refusal;
        if (await sessions.CurrentAsync(user, id, cancellationToken) is not { Exam: null } run) return null;

        var draft = await drafts.ReadAsync(run, cancellationToken);
        bool holdsStarter = draft.Source == StarterOf(lab) || (earlier is not null && draft.Source == StarterOf(earlier.Lab));
        string? source = runsStarter ? StarterOf(lab) : holdsStarter ? lab.Program!.Model : null;
        if (source is not null && ProgramDrafts.CanStore(draft with { Source = source }))
            await drafts.SaveAsync(run.Session.Id, draft with { Source = source }, cancellationToken);
        return null;
    }

    /// <summary>Writes what the author's session has shown into the lab: the recorded results, and the source of the model.</summary>
    public async Task<LabRefusal?> KeepModelAsync(Guid user, InstructorLab stored, Lab lab, CancellationToken cancellationToken)
    {
        if (await sessions.CurrentAsync(user, stored.Id, cancellationToken) is not { Lab.Program: { } tried } run) return NotRecorded;
        var saved = LabDraft.Read(stored.Yaml)!;
        var changed = saved;
        bool isRecording = tried.Exercise is { IsRecorded: false };
        if (isRecording)
        {
            var script = lab.Program!;
            var bench = await benches.FindAsync(run.Session.Id, makesRoom: true, cancellationToken);
            if (bench?.Bench.ProgramRuns.Recorded?.Results is not { } results) return NotRecorded;
            if (!ProgramForm.HasSameData(tried, script))
                return new([T("기록하는 동안 예시 입력이나 토픽이 바뀌었습니다. 다시 기록하세요.", "The samples or topics have changed since. Record again.")]);

            changed = ExerciseTree.WithScript(saved, WithResults(ProgramForm.WithoutResults(script), results));
        }

        var runs = await sources.ListAsync([run.Session.Id], cancellationToken);
        if (runs.Find(found => (isRecording || found.Passed == true) && found.Source != StarterOf(run.Lab)) is { } model)
            changed = changed with { Model = model.Source };
        return await StoreAsync(stored, LabWriter.Write(stored.Yaml, saved, changed), stored.Revision, cancellationToken);
    }

    /// <summary>Whether the author has a session that records the model for these samples and topics.</summary>
    public async Task<bool> IsRecordingAsync(Guid user, Lab lab, CancellationToken cancellationToken)
    {
        var run = await sessions.CurrentAsync(user, lab.Definition.Id, cancellationToken);
        return run?.Lab.Program is { Exercise.IsRecorded: false } tried && ProgramForm.HasSameData(tried, lab.Program!);
    }

    private static ProgramScript WithResults(ProgramScript script, ModelResults results)
    {
        var exercise = script.Exercise! with
        {
            Inputs = results.Inputs,
            Varying = results.Varying,
            Free = [.. script.Exercise.Free.Union(results.Varying)],
            Observed = results.Observed,
            AcceptsAnyStart = results.StartsAtEnd,
            HasTextKeys = results.HasTextKeys,
        };

        // The author was told that the model wrote nothing, and has confirmed that it only reads.
        return exercise.AllResults.Any() || exercise.Comparison != ResultComparison.Each
            ? script with { Exercise = exercise }
            : script with { Exercise = exercise with { MoreOutputs = [] }, Output = new(Exercise.NoOutput, 1), DeadLetters = null };
    }

    private static LabRefusal NotRecorded => new(
    [
        T("아직 기록이 끝나지 않았습니다. 실습 페이지에서 '실행을 모두 기록했습니다'가 나올 때까지 모범 답안을 실행하세요.",
          "The recording is not finished. On the lab's page, run your model solution until it says that all runs are recorded."),
    ]);

    private string? StarterOf(Lab lab) => drafts.ReadStarter(lab)?.GetValueOrDefault(ProgramDrafts.FileName);

    /// <summary>Unlike the YAML editor, this saves no lab with errors, because the page could not show it again.</summary>
    private async Task<LabRefusal?> StoreAsync(InstructorLab stored, string yaml, int? revision, CancellationToken cancellationToken)
    {
        if (yaml == stored.Yaml) return null;
        if (yaml.Length > OwnLab.MaxProgramLength)
            return new([T("실습이 너무 큽니다. 예시 입력, 결과 또는 코드를 줄이세요.", "The lab is too large. Shorten the samples, the results or the code.")]);

        var reading = OwnLab.Read(yaml, stored.Id, course.Content);
        if (reading.Lab is null) return new([.. reading.Problems.Select(problem => problem.Message.Shown()).Distinct()]);
        return await save.SaveAsync(stored.Id, yaml, revision, cancellationToken);
    }
}
