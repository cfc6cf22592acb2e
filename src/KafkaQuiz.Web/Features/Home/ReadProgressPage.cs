using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>The reader's progress in the whole course, with their certificates and their pace.</summary>
internal sealed class ReadProgressPage(
    CurrentCourse course, ProgressReader reader, ReadOwnClasses ownClasses, ReadQueue queues, ReadLabScores scores,
    OwnCourseCompletion completions, OwnCertificate certificates, CertificateNames names)
{
    public async Task<IResult> HandleAsync(ClaimsPrincipal user, FormErrors targetErrors, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var read = await reader.OfAsync(content, user.FindUserId(), cancellationToken);
        IssuedCertificate? certificate = null;
        IReadOnlyList<CompletedCourse> completed = [];
        IReadOnlyDictionary<string, Fraction>? labScores = null;
        if (user.FindUserId() is { } learner)
        {
            if (read.Course.Complete && await completions.TryFindAsync(learner, cancellationToken) is { } completion)
                certificate = await certificates.OfAsync(completion, cancellationToken);

            completed = await certificates.ClassesAsync(learner, cancellationToken);
            labScores = await scores.HandleAsync(learner, cancellationToken);
        }

        var classes = await ownClasses.HandleAsync(user, cancellationToken);
        var queue = await queues.HandleAsync(user.FindUserId(), read, classes.FindStep(content, read), cancellationToken);
        return ProgressPage.Render(new()
        {
            Content = content,
            Progress = read,
            Certificate = certificate,
            RosterName = read.Course.Complete ? await names.SuggestForFormAsync(user, classId: null, certificate, cancellationToken) : null,
            Classes = completed,
            LabScores = labScores,
            Plans = classes.Plans,
            Due = queue.Reviews.Due.Count,
            Target = queue.Target,
            Steps = queue.Steps,
            TargetErrors = targetErrors,
        }).WithStatus(targetErrors);
    }
}
