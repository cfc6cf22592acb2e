using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>Stores where the roster and the grade columns of a course are. An LMS says so only in its launches.</summary>
internal sealed class RecordServices(KafkaQuizDbContext database, TimeProvider time)
{
    public async Task OfCourseAsync(PendingLaunch launch, CancellationToken cancellationToken)
    {
        var (course, message) = (launch.Course!, launch.Message);
        var row = database.Set<LtiCourse>().Where(known => known.Id == course.Id);
        var now = time.GetUtcNow();
        if (message.CourseTitle.Length > 0 && message.CourseTitle != course.Title)
            await row.ExecuteUpdateAsync(set => set.SetProperty(known => known.Title, message.CourseTitle), cancellationToken);

        if (course.AwaitsLinkLaunch && message.DeepLinking is null)
            await row.ExecuteUpdateAsync(set => set.SetProperty(known => known.AwaitsLinkLaunch, false), cancellationToken);

        // Moodle's addresses name the link, and any of them serves. Only the first one starts a synchronisation.
        if (message.MembershipsUrl is { } memberships && memberships != course.MembershipsUrl)
        {
            await row.ExecuteUpdateAsync(
                set => set
                    .SetProperty(known => known.MembershipsUrl, memberships)
                    .SetProperty(known => known.RosterDueAt, known => known.MembershipsUrl == null ? now : known.RosterDueAt),
                cancellationToken);
        }

        string? lineItems = message.LineItemsUrl ?? course.LineItemsUrl;
        if (message.GradeScopes.Length > 0 && (lineItems != course.LineItemsUrl || message.GradeScopes != course.GradeScopes))
        {
            await row.ExecuteUpdateAsync(
                set => set
                    .SetProperty(known => known.LineItemsUrl, lineItems)
                    .SetProperty(known => known.GradeScopes, message.GradeScopes)
                    .SetProperty(known => known.GradesDueAt, now),
                cancellationToken);
        }
    }

    /// <summary>Records the column of the link that was launched, if it has one.</summary>
    /// <param name="launch">From a linked course.</param>
    /// <param name="assignmentId">Null for a link to the whole course, whose column takes the total.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task OfLinkAsync(PendingLaunch launch, Guid? assignmentId, CancellationToken cancellationToken)
    {
        if (launch.Message.LineItemUrl is not { } url) return;
        var (courseId, linkId) = (launch.Course!.Id, launch.Message.ResourceLinkId);
        var columns = database.Set<LtiLineItem>().Where(item => item.CourseId == courseId);
        var column = columns.Where(item => item.AssignmentId == assignmentId);
        if (await column.AnyAsync(item => item.Url == url, cancellationToken)) return;

        // Of two links to one assignment, the staff decides which column gets the grades.
        bool isLearner = launch.Message.Role == ClassRole.Learner;
        if (isLearner && await column.AnyAsync(item => item.Url != "", cancellationToken)) return;

        await database.InOneTransactionAsync(
            async () =>
            {
                if (await column.AnyAsync(item => item.Url == url, cancellationToken)) return;
                // The link was made again, or leads to other work now. With the rows goes what was sent, so that it is sent again.
                await columns.Where(item => item.AssignmentId == assignmentId || item.Url == url).ExecuteDeleteAsync(cancellationToken);
                var now = time.GetUtcNow();
                var item = new LtiLineItem { Id = Guid.CreateVersion7(now), CourseId = courseId, AssignmentId = assignmentId };
                (item.Url, item.ResourceLinkId) = (url, linkId);
                await database.InsertIfAbsentAsync(item, cancellationToken);
                await database.Set<LtiCourse>().Where(course => course.Id == courseId)
                    .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradesDueAt, now), cancellationToken);
            },
            cancellationToken);
    }
}
