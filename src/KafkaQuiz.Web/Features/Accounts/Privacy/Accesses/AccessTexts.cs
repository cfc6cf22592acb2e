using KafkaQuiz.Data.Privacy;

namespace KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;

/// <summary>Looks at personal data in words, for the learner whose data it was.</summary>
internal static class AccessTexts
{
    /// <summary>Why something is not shown.</summary>
    public static string NotNoted => T(
        "학습자 기록의 열람 내역을 저장할 수 없어 화면을 표시하지 못했습니다. 잠시 후 다시 시도하세요.",
        "Access to learners' data must be logged, but the log cannot be written right now, so this page is not shown. Try again in a moment.");

    public static string Of(AccessKind kind) => kind switch
    {
        AccessKind.Members => T("수업 명단", "The class roster"),
        AccessKind.Member => T("명단에 있는 내 정보와 성적", "Your entry on the roster and your results"),
        AccessKind.Grades => T("성적표", "The gradebook"),
        AccessKind.GradesFile => T("성적표 파일", "The gradebook file"),
        AccessKind.Work => T("내 과제의 결과", "Your assignment result"),
        AccessKind.Answers => T("내 답", "Your answers"),
        AccessKind.Evidence => T("내 실습의 채점 근거", "The evidence for your lab result"),
        AccessKind.QuestionAnswers => T("문제별 응답(익명)", "The answers to a question, without names"),
        AccessKind.Completions => T("수료자 명단", "The list of completions"),
        AccessKind.Completion => T("내 수료 조건과 결과", "Your progress towards completion"),
        AccessKind.Regrades => T("재채점한 점수", "Points changed by a regrade"),
        AccessKind.Requests => T("재채점 요청", "Regrade requests"),
        AccessKind.Progress => T("수료까지의 진행 상황과 마지막 학습일", "The list of progress towards completion and last activity dates"),
        AccessKind.Live => T("퀴즈, 시험, 실습, 도움 요청의 실시간 현황", "The live view of quizzes, exams, labs and requests for help"),
        AccessKind.Workspace => T("과제 실습의 내 작업 공간(명령과 출력)", "Your workspace in an assigned lab, with commands and output"),
        AccessKind.WorkLog => T("과제 실습이나 실기 시험의 내 작업 기록", "Your work log of an assigned lab or a practical exam"),
        AccessKind.HelpRequests => T("실습 도움 요청 목록", "The queue of requests for help"),
        AccessKind.Mailings => T("수업 메일의 받는 사람 목록", "The recipients of class e-mails"),
        _ => T("수업 기록", "Class records"),
    };
}
