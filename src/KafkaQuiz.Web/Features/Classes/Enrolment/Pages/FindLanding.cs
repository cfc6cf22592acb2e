using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>Where a class's code leads its member. Whoever scans the projector's code during a lesson wants to take part in it.</summary>
internal sealed class FindLanding(IDatabaseReader reader, TimeProvider time)
{
    public async Task<string> HandleAsync(Guid classId, CancellationToken cancellationToken)
    {
        var lesson = await reader.ReadLatestAsync(state => LessonReads.FindAsync(state, classId), cancellationToken);
        return lesson?.IsOpenToLearners(time.GetUtcNow()) == true ? ClassLink.LessonAddress(classId) : ClassPages.Address(classId);
    }
}
