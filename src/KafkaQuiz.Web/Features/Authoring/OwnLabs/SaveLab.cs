using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Incidents;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>An error or warning in a lab's source.</summary>
/// <param name="Line">1 for the first.</param>
/// <param name="IsError">Whether the problem prevents the lab from being tried out and published.</param>
/// <param name="Message">What is wrong, and what to do.</param>
public sealed record LabProblem(int Line, bool IsError, string Message)
{
    /// <summary>Where in the line it begins; 1 for the first character.</summary>
    public int Column { get; init; }
}

/// <summary>Why something was not done with a lab.</summary>
/// <param name="Reasons">In the reader's language.</param>
/// <param name="IsConflict">Whether the lab was saved elsewhere since the revision that the request began from.</param>
internal sealed record LabRefusal(IReadOnlyList<string> Reasons, bool IsConflict = false);

/// <summary>Validates, saves, tries and publishes a lab. The caller has found it among the user's own.</summary>
internal sealed class SaveLab(
    KafkaQuizDbContext database, StartLab start, StartPractice practice, LabVersions versions, CheckIncidentTime incidentTime,
    CurrentCourse course, TimeProvider time)
{
    public static LabRefusal Conflict => new(
        [T("편집하는 동안 다른 곳에서 이 실습을 저장했습니다. 저장된 내용을 반영한 뒤 다시 저장하세요.",
            "This lab was saved elsewhere while you were editing. Merge those changes, then save again.")],
        IsConflict: true);

    public static string Normalize(string? yaml) => (yaml ?? "").ReplaceLineEndings("\n").Replace("\0", "", StringComparison.Ordinal);

    public List<LabProblem> Validate(string id, string yaml) => [.. OwnLab.Read(yaml, id, course.Content).Problems.Select(ToProblem)];

    /// <summary>The same with warnings for the texts that were changed in only one language.</summary>
    public List<LabProblem> Validate(InstructorLab stored, string yaml)
    {
        var warnings = LabTranslations.FindWarnings(stored, yaml).Select(ToProblem);
        return [.. Validate(stored.Id, yaml).Concat(warnings).OrderBy(problem => problem.Line)];
    }

    /// <summary>Replaces the working copy, which may have errors.</summary>
    /// <returns>Null if it was saved.</returns>
    public async Task<LabRefusal?> SaveAsync(string id, string yaml, int? revision, CancellationToken cancellationToken)
    {
        var reading = OwnLab.Read(yaml, id, course.Content);
        if (yaml.Length == 0 || yaml.Length > OwnLab.GetMaxLength(yaml)) return Invalid(reading);

        return await ChangeAsync(
            id,
            async row =>
            {
                // The same text is the same save sent again, and overwrites nothing.
                if (row.Yaml == yaml) return true;
                if (row.Revision != revision) return false;

                row.TranslatedYaml = LabTranslations.FindBaseline(row, yaml);
                row.Yaml = yaml;
                row.Revision++;
                row.Title = reading.Lab is null ? row.Title : ManageLabs.ListTitle(reading.Lab);
                row.HasDraft = !await database.Set<InstructorLabVersion>().AnyAsync(
                    version => version.LabId == id && version.Number == row.PublishedVersion && version.Yaml == yaml, cancellationToken);
                return true;
            },
            cancellationToken);
    }

    /// <summary>Makes a saved text the next version. <see cref="Testing.TestLab"/> has seen its solution pass.</summary>
    /// <returns>Null if it was published.</returns>
    public async Task<LabRefusal?> PublishAsync(LabDefinition lab, string yaml, CancellationToken cancellationToken)
    {
        if (lab.Kind == LabKind.Incident && !await SolvedOutages.ContainsAsync(database, versions, lab, cancellationToken))
            return SolvedOutages.Unsolved;

        string id = lab.Id;
        await LabVersions.KeepAsync(database, lab, cancellationToken);
        return await ChangeAsync(
            id,
            row =>
            {
                // The check took a while, and only the text that passed it may be published.
                if (row.Yaml != yaml) return Task.FromResult(false);
                if (row.HasDraft)
                {
                    row.PublishedVersion++;
                    database.Add(
                        new InstructorLabVersion { LabId = id, Number = row.PublishedVersion, Yaml = yaml, PublishedAt = time.GetUtcNow() });
                }

                (row.PublishedHash, row.TrialHash, row.HasDraft) = (lab.ContentHash, lab.ContentHash, false);
                return Task.FromResult(true);
            },
            cancellationToken);
    }

    /// <summary>Starts a new session of a saved text for its owner, on a practice cluster if it needs one.</summary>
    /// <returns>Null if the session is ready.</returns>
    public async Task<LabRefusal?> TryAsync(Guid owner, string id, string yaml, CancellationToken cancellationToken)
    {
        var reading = OwnLab.Read(yaml, id, course.Content);
        if (reading.Lab is not { } lab) return Invalid(reading);
        if (await incidentTime.HandleAsync(owner, lab, yaml, cancellationToken) is { } failed) return failed;

        await LabVersions.KeepAsync(database, lab, cancellationToken);
        await database.Set<InstructorLab>().Where(row => row.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.TrialHash, lab.ContentHash), cancellationToken);
        if (await start.HandleAsync(owner, id, restart: true, null, cancellationToken) is not { } started) return Conflict;
        if (lab.Cluster.Brokers == 0) return null;

        var result = started.Refusal ?? await practice.HandleAsync(owner, started.Run.Session.Id, cancellationToken);
        if (result?.Problem is not { } problem) return null;
        return new LabRefusal([result.Detail is null ? problem.Shown() : T("실습을 준비하지 못했습니다: ", "The setup failed: ") + result.Detail]);
    }

    private static LabProblem ToProblem(Fault fault) =>
        new(fault.Place.Line, fault.Severity == FaultSeverity.Error, $"{fault.Message.Shown()} {fault.Fix?.Shown()}".TrimEnd())
        {
            Column = fault.Place.Column,
        };

    public static LabRefusal Invalid(OwnLabReading reading)
    {
        var errors = reading.Problems.Select(ToProblem).Where(problem => problem.IsError);
        return new([.. errors.Select(error => T($"{error.Line}행: {error.Message}", $"Line {error.Line}: {error.Message}"))]);
    }

    /// <param name="id">The lab.</param>
    /// <param name="change">Changes the row, or returns false because somebody else has changed it.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    private Task<LabRefusal?> ChangeAsync(string id, Func<InstructorLab, Task<bool>> change, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<LabRefusal?>(
            async () =>
            {
                database.ChangeTracker.Clear();
                var row = await database.Set<InstructorLab>().FindAsync([id], cancellationToken);
                if (row is null || !await change(row)) return Conflict;
                await database.SaveChangesAsync(cancellationToken);
                database.ChangeTracker.Clear();
                return null;
            },
            cancellationToken);
}
