using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents.Own;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Incidents;

/// <summary>
/// An incident is published only after one of its authors has solved it. Any version with the same outage counts, so a change of the
/// title, the ticket or the postmortem needs no new run.
/// </summary>
internal static class SolvedOutages
{
    public static LabRefusal Unsolved => new(
    [
        T("게시하려면 이 장애를 직접 한 번 해결하세요. 원인, 발생 시점, 이름을 바꾸면 다시 해결해야 합니다.",
          "To publish this incident, solve it once yourself. After a change of the cause, its time or a name, solve it again."),
    ]);

    public static async Task<bool> ContainsAsync(
        KafkaQuizDbContext database, LabVersions versions, LabDefinition incident, CancellationToken cancellationToken)
    {
        // Learners get only published versions, which an author has solved before them.
        var hashes = await database.Set<LabEvaluation>().Where(run => run.Complete && run.Session!.LabId == incident.Id)
            .Select(run => run.LabHash).Distinct().ToListAsync(cancellationToken);
        string? published = await database.Set<InstructorLab>().Where(row => row.Id == incident.Id).Select(row => row.PublishedHash)
            .SingleOrDefaultAsync(cancellationToken);
        if (published is not null) hashes.Insert(0, published);

        foreach (string hash in hashes)
        {
            var solved = await versions.DefinitionAsync(database, incident.Id, hash, cancellationToken);
            if (OwnIncident.HasSameOutage(solved, incident)) return true;
        }

        return false;
    }
}
