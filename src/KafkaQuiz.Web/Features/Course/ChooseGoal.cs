using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>Notes the goal by which a learner's next steps are ordered.</summary>
internal sealed class ChooseGoal(CurrentCourse course, IDurableWriter writer)
{
    /// <returns>What is wrong.</returns>
    public async Task<FormErrors> HandleAsync(Guid learner, string? id, CancellationToken cancellationToken)
    {
        if (course.Content.Course.Goals.FirstOrDefault(one => one.Id == id) is not { } goal)
            return new("goal", T("코스에 있는 학습 목표 가운데 하나를 골라 주세요.", "Choose one of the course's goals."));

        await writer.WriteAsync(
            state => UserPreferences.SetAsync(state, learner, UserPreferences.LearningGoal, goal.Id), cancellationToken);
        return [];
    }
}
