using System.Security.Claims;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Reads a lesson for the staff. A stream calls one instance again and again.</summary>
internal sealed class ReadProjection(
    ClassAccess access, KafkaQuizDbContext database, IDatabaseReader reader, ReadLabProgress labs, ReadExamBoard exams,
    AnonymousClusters clusters, PlaygroundSessions playgrounds, PracticeBenches benches, SeeLab seeLab, ExamineeKeys examineeKeys,
    HelpQueue help, LessonCatalog catalog, TimeProvider time)
{
    private const int MaxOutputLines = 6;

    private (Guid Poll, PollTally Tally)? _counted;

    /// <returns>Null unless the user is on the staff of the class.</returns>
    public async Task<Projection?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;

        var now = time.GetUtcNow();
        var (lesson, present) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => LessonReads.FindAsync(state, classId), () => WaitingRoomLeases.PresentAsync(state, classId, now)),
            cancellationToken);
        int enrolled = await database.EnrolledLearners()
            .CountAsync(member => member.ClassId == classId && member.UserId != null, cancellationToken);
        bool mayReopen = seat.Manages && !seat.Class.GradesLocked;
        if (lesson is null || lesson.OpenUntil <= now)
        {
            var closed = new Lesson { ClassId = classId, Revision = lesson?.Revision ?? 0, Section = lesson?.Section ?? "" };
            return new(seat.Class, closed, IsOpen: false, Present: 0, enrolled) { MayReopen = mayReopen };
        }

        var projection = new Projection(seat.Class, lesson, IsOpen: true, Math.Min(present.Count, enrolled), enrolled)
        {
            MayReopen = mayReopen,
            WaitingForHelp = await help.CountWaitingAsync(seat.Class, cancellationToken),
        };
        return lesson.Stage switch
        {
            LessonStage.Poll =>
                await WithSceneAsync(projection with { Poll = await ReadPollAsync(user, lesson, cancellationToken) }, cancellationToken),
            LessonStage.Lab => projection with
            {
                Lab = await labs.HandleAsync(lesson, cancellationToken),
                ClosedLab = (await catalog.ListClosedLabsAsync(classId, cancellationToken)).Find(lab => lab.Scope == lesson.Target),
                Picture = await clusters.FindPictureAsync(user, lesson, cancellationToken),
            },
            LessonStage.Quiz => projection with
            {
                Quiz = (await catalog.ListQuizzesAsync(classId, cancellationToken)).Find(quiz => quiz.Id == Guid.Parse(lesson.Target)),
            },
            LessonStage.Exam => projection with { Exam = await exams.HandleAsync(classId, Guid.Parse(lesson.Target), cancellationToken) },
            _ => projection,
        };
    }

    /// <summary>The last command and the end of its output, without what consumers print in the background.</summary>
    private static string ReadOutput(PracticeBench bench)
    {
        var chunks = bench.Bench.Terminal.Transcript.From(0).Where(chunk => PracticePanel.JobOf(chunk) is null).ToList();
        int command = chunks.FindLastIndex(chunk => chunk.Kind == ConsoleChunkKind.Typed);
        if (command < 0) return "";

        var lines = string.Concat(chunks.Skip(command + 1).Select(PracticePanel.Shown)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var shown = lines.TakeLast(MaxOutputLines).Prepend(PracticePanel.Shown(chunks[command]));
        return string.Join('\n', shown.Select(line => line.TrimEnd()));
    }

    private async Task<ProjectedPoll?> ReadPollAsync(ClaimsPrincipal user, Lesson lesson, CancellationToken cancellationToken)
    {
        var poll = await reader.ReadLatestAsync(state => LessonReads.FindPollAsync(state, lesson.PollId), cancellationToken);
        if (poll is null) return null;

        // Checked on every read, because an exam may open while its question is on the screen.
        if (await examineeKeys.WithholdsInLessonAsync(user, lesson.ClassId, poll.QuestionId, cancellationToken)) return null;

        if (_counted?.Poll != poll.Id) _counted = (poll.Id, new PollTally(ShownVariants.Read(poll.Variant)));
        var tally = _counted.Value.Tally;
        var (answers, before) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => LessonReads.ListAnswersAsync(state, poll.Id),
                () => LessonReads.ListAnswersAsync(state, poll.PreviousId ?? Guid.Empty)),
            cancellationToken);
        var scene = poll.IsScene ? playgrounds.FindScene(poll.QuestionId) : null;
        return new(poll, tally.Variant, tally.Count(answers, before), answers.Count, poll.PreviousId is null ? null : before.Count, scene);
    }

    private async Task<Projection> WithSceneAsync(Projection projection, CancellationToken cancellationToken)
    {
        if (projection is not { Lesson.SessionId: { } session, Poll.Round: var round }) return projection;
        try
        {
            // This wakes the cluster after a restart, and keeps it awake while the room discusses.
            if (await benches.FindAsync(session, makesRoom: false, cancellationToken) is not { } bench) return projection;
            return projection with { Picture = await seeLab.PictureAsync(session), Output = round.StepsDone > 0 ? ReadOutput(bench) : "" };
        }
        catch (BenchElsewhereException)
        {
            // The page's stream is forwarded to the node that runs the cluster, and brings the picture.
            return projection;
        }
    }
}
