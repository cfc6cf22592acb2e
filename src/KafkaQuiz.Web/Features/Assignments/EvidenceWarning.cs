using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>
/// An assignment that refuses the only kind of cluster on which its lab runs. The form refuses that. The API saves it and warns, since a
/// program may change the setting in a later request.
/// </summary>
internal static class EvidenceWarning
{
    /// <returns>The cause and the remedy; null if learners can earn points.</returns>
    public static string? Describe(Assignment assignment, CourseContent content)
    {
        if (assignment.Kind != AssignmentKind.Lab || assignment.Accepts(LabEvidence.PracticeCluster)) return null;
        if (content.Lab(assignment.Scope) is not { } lab || !(lab.IsPracticeOnly || assignment.CompanyRules.Length > 0)) return null;

        string title = lab.Title.Shown();
        return T(
            $"‘{title}’ 실습은 연습 클러스터에서만 할 수 있어 이 설정으로는 아무도 점수를 받지 못합니다. 인정할 채점 근거에 연습 클러스터(practice-cluster)를 추가하세요.",
            $"The lab “{title}” runs only on a practice cluster, so nobody could earn points. "
            + "Add the practice cluster (practice-cluster) to the accepted evidence.");
    }
}
