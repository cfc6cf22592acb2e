using System.Security.Claims;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Checks and carries out a command of the staff who lead a lesson.</summary>
internal sealed class LeadLesson(
    ClassAccess access, LessonCatalog catalog, AnonymousClusters clusters, CurrentCourse course, LessonWriter writer,
    IDatabaseReader reader, ExamineeKeys examineeKeys, ReopenWork reopen)
{
    public static FormErrors Unavailable => new("target", T(
        "지금은 선택할 수 없는 항목입니다. 목록에서 다른 항목을 골라 주세요.", "That is not available now. Choose something else from the list."));

    /// <summary>Why a class can have no lesson any more; null if it can.</summary>
    public static FormErrors? FindObstacle(Classroom classroom)
    {
        if (classroom.ArchivedAt is not null) return new("", T("보관한 수업에서는 강의를 진행할 수 없습니다.", "An archived class cannot have a lesson."));
        if (classroom.FinishedAt is not null) return new("", T("마무리한 수업에서는 강의를 진행할 수 없습니다.", "A finished class cannot have a lesson."));
        return null;
    }

    public async Task<ClassAnswer<Lesson>> HandleAsync(
        ClaimsPrincipal user, Guid classId, LessonCommand command, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return new Missing();
        if (FindObstacle(seat.Class) is { } over) return over;

        string target = command.Target ?? "";
        Guid? id = Guid.TryParse(target, out var parsed) ? parsed : null;
        return command.Action switch
        {
            "start" => await ChangeAsync(Resume),
            "join" => await ChangeAsync(edit => edit.ShowJoinScreen()),
            "end" => await ChangeAsync(edit => edit.End()),
            "section" when course.Content.FindSection(target) is not null =>
                await ChangeAsync(edit => edit.Lesson.Section = target),
            "ask" when await catalog.DrawAsync(user, classId, target, cancellationToken) is { } variant =>
                await ChangeAsync(edit => edit.Ask(variant, isScene: false)),
            "close" when id is not null => await ChangeAsync(edit => edit.Advance(id, PollPhase.Closed)),
            "distribution" when id is not null =>
                await ChangeAsync(edit => edit.Advance(id, PollPhase.Distribution, command.Approved?.Where(PollTally.IsAnswerId))),
            "key" when await MayShowAsync(user, classId, id, cancellationToken) =>
                await ChangeAsync(edit => edit.Advance(id, PollPhase.Key)),
            "again" when await MayShowAsync(user, classId, id, cancellationToken) => await ChangeAsync(edit => edit.AskAgain(id)),
            "note" when course.Content.Note(target) is not null => await ChangeAsync(edit => edit.Show(LessonStage.Note, target)),
            "lab" when (await catalog.ListLabsAsync(classId, cancellationToken)).Exists(lab => lab.Id == target) =>
                await ChangeAsync(edit => edit.Show(LessonStage.Lab, target)),
            "quiz" when (await catalog.ListQuizzesAsync(classId, cancellationToken)).Exists(quiz => quiz.Id == id) =>
                await ChangeAsync(edit => edit.Show(LessonStage.Quiz, parsed.ToString())),
            "exam" when (await catalog.ListExamsAsync(classId, cancellationToken)).Exists(exam => exam.Id == id) =>
                await ChangeAsync(edit => edit.Show(LessonStage.Exam, parsed.ToString())),
            "reopen" => await ReopenAsync(user, seat, id, cancellationToken),
            "cluster" => await ShowClusterAsync(user, classId, target, cancellationToken),
            "message" => await SetMessageAsync(classId, Remark.Read(command.Text), cancellationToken),
            _ => Unavailable,
        };

        async Task<ClassAnswer<Lesson>> ChangeAsync(Action<LessonEdit> change) =>
            await writer.ChangeAsync(classId, change, cancellationToken);
    }

    /// <summary>Opening the projector page again continues a lesson, but not an exam: that has a button of its own.</summary>
    private static void Resume(LessonEdit edit)
    {
        if (edit.Lesson.Stage == LessonStage.Exam) edit.Show(LessonStage.Join);
        edit.ReturnToPoll();
    }

    /// <summary>An exam may have picked the question since it was asked.</summary>
    private async Task<bool> MayShowAsync(ClaimsPrincipal user, Guid classId, Guid? id, CancellationToken cancellationToken)
    {
        var poll = await reader.ReadLatestAsync(state => LessonReads.FindPollAsync(state, id), cancellationToken);
        if (poll?.ClassId != classId) return false;
        return !await examineeKeys.WithholdsInLessonAsync(user, classId, poll.QuestionId, cancellationToken);
    }

    /// <summary>Reopens a lab or quiz, and calls the room to it.</summary>
    private async Task<ClassAnswer<Lesson>> ReopenAsync(ClaimsPrincipal user, ClassSeat seat, Guid? id, CancellationToken cancellationToken)
    {
        var answer = await reopen.HandleAsync(user, seat, id, cancellationToken);
        if (answer is not Assignment work) return answer.Errors ?? Unavailable;

        bool isLab = work.Kind == AssignmentKind.Lab;
        if (isLab && !(await catalog.ListLabsAsync(seat.Class.Id, cancellationToken)).Exists(lab => lab.Id == work.Scope)) return Unavailable;

        var (stage, target) = isLab ? (LessonStage.Lab, work.Scope) : (LessonStage.Quiz, work.Id.ToString());
        return await writer.ChangeAsync(seat.Class.Id, edit => edit.Show(stage, target), cancellationToken);
    }

    private async Task<ClassAnswer<Lesson>> SetMessageAsync(Guid classId, string text, CancellationToken cancellationToken)
    {
        if (Remark.Fault(text, ClassMessage.TextMaxLength) is { } error) return new FormErrors("text", error);
        return await writer.ChangeAsync(classId, edit => edit.Lesson.Message = text, cancellationToken);
    }

    private async Task<ClassAnswer<Lesson>> ShowClusterAsync(
        ClaimsPrincipal user, Guid classId, string task, CancellationToken cancellationToken)
    {
        var lesson = await reader.ReadLatestAsync(state => LessonReads.FindAsync(state, classId), cancellationToken);
        if (lesson is not { Stage: LessonStage.Lab }) return Unavailable;

        var session = task.Length == 0 ? null : await clusters.ChooseAsync(user, lesson, task, cancellationToken);
        if (session is null && task.Length > 0)
        {
            return new FormErrors("target", T(
                "보여 줄 클러스터가 없습니다. 과제로 낸 실습의 연습 클러스터 중 학습자가 직접 지은 이름이 없는 것만 보여 줍니다.",
                "There is no cluster to show. It must be a practice cluster of an assigned lab, without names that its learner made up."));
        }

        return await writer.ChangeAsync(classId, ShowIfStillAtLab, cancellationToken);

        void ShowIfStillAtLab(LessonEdit edit)
        {
            if (edit.Lesson.Target == lesson.Target) edit.Lesson.SessionId = session;
        }
    }
}
