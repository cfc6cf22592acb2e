using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Holds a completion back while a required exam is unsettled, because a completion is never evaluated again.</summary>
internal static class UnsettledExams
{
    /// <summary>The ids of the members who meet every requirement as it stands, and must still wait.</summary>
    public static async ValueTask<HashSet<Guid>> FindWaitingAsync(
        IReadTransaction database, Classroom classroom, List<(ClassMember Member, ClassRecord Record)> completing, DateTimeOffset now)
    {
        var assignments = await CompletionLookups.AssignmentsAsync(database, classroom.Id);
        var exams = assignments.FindAll(exam => RequiredExams.IsRequired(classroom, exam));
        var waiting = new HashSet<Guid>();

        // An account gets its section with its approval, and with it the section's exam.
        var unplaced = completing.FindAll(found => found.Member.IsUnverified && exams.Exists(exam => !exam.IsFor(found.Member)));
        if (unplaced.Count > 0 && await ClassLookups.HasRosterAsync(database, classroom.Id))
            waiting.UnionWith(unplaced.Select(found => found.Member.Id));

        // A practical exam has points from its first task on, but the completion should store the final score.
        foreach (var exam in exams.Where(exam => exam.Kind == AssignmentKind.Lab))
        {
            string id = exam.Id.ToString();
            var partial = completing.FindAll(found => found.Record.Met.Any(met => met.Of == id && met.Result < 100));
            if (partial.Count == 0) continue;
            var running = await AssignedLabs.MembersAtWorkAsync(database, exam, now);
            waiting.UnionWith(partial.Select(found => found.Member.Id).Where(running.Contains));
        }

        return waiting;
    }
}
