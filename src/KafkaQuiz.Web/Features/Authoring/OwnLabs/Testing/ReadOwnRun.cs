using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>
/// Finds out whether an author has passed a lab that needs a real program. Any version that grades alike counts, and the published one is
/// proven already, so a change of texts, hints or points needs no new run.
/// </summary>
internal sealed class ReadOwnRun(KafkaQuizDbContext database, LabVersions versions, CurrentCourse course)
{
    public static string Missing => T(
        "게시하려면 학습자로 이 실습을 열고, 실제 프로그램을 연결해 모든 단계를 통과하세요. 검사나 준비 과정을 바꾸면 다시 통과해야 합니다.",
        "To publish this lab, try it as a learner and pass every task with the real program. "
        + "A change of its checks or setup needs a new run.");

    /// <returns>Null if the saved text is invalid, or needs no real program.</returns>
    public async Task<bool?> HandleAsync(Guid user, InstructorLab stored, CancellationToken cancellationToken)
    {
        // A test's page asks every second, and reading a lab is costly.
        if (!stored.Yaml.Contains("runs-with", StringComparison.Ordinal)) return null;
        return OwnLab.Read(stored.Yaml, stored.Id, course.Content).Lab is { RunsWith: not null } lab
            ? !await IsMissingAsync(user, lab, cancellationToken)
            : null;
    }

    public async Task<bool> IsMissingAsync(Guid user, LabDefinition lab, CancellationToken cancellationToken)
    {
        if (lab.RunsWith is null) return false;
        var proven = await database.Set<LabEvaluation>()
            .Where(run => run.Complete && run.Session!.LearnerId == user && run.Session.LabId == lab.Id)
            .Select(run => run.LabHash).Distinct().ToListAsync(cancellationToken);
        string? published = await database.Set<InstructorLab>().Where(row => row.Id == lab.Id).Select(row => row.PublishedHash)
            .SingleOrDefaultAsync(cancellationToken);
        if (published is not null) proven.Add(published);

        var grading = DraftFormat.DescribeGrading(lab);
        foreach (string hash in proven)
        {
            var version = await versions.DefinitionAsync(database, lab.Id, hash, cancellationToken);
            if (version.RunsWith is not null && DraftFormat.DescribeGrading(version).SequenceEqual(grading)) return false;
        }

        return true;
    }
}
