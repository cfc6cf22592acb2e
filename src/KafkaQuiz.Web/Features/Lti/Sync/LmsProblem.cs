namespace KafkaQuiz.Web.Features.Lti.Sync;

/// <summary>Why a roster was not read or a score was not taken. The numbers and the names are stored.</summary>
internal enum LmsProblem
{
    None = 0,
    Unavailable = 1,
    RateLimited = 2,
    NotAuthorised = 3,
    Misconfigured = 4,
    NotOffered = 5,
    InvalidResponse = 6,
    NotFound = 7,
    Unpublished = 8,
    NotALearner = 9,
    NewerInLms = 10,
    NoAttemptsLeft = 11,
    Refused = 12,
    EmptyRoster = 13,
    Disabled = 14,
    AwaitsLaunch = 15,

    /// <summary>Its name is <see cref="Data.Lti.LtiCourse.Restored"/>.</summary>
    Restored = 16,
}

/// <summary>The problems in plain words, for instructors and for the diagnostics log.</summary>
internal static class LmsProblems
{
    /// <summary>Reads what <see cref="Enum.ToString()"/> stored; an empty text is no problem.</summary>
    public static LmsProblem Parse(string stored) => Enum.TryParse<LmsProblem>(stored, out var problem) ? problem : LmsProblem.None;

    public static LtiProblem Describe(this LmsProblem problem) => problem switch
    {
        LmsProblem.Unavailable => new(
            "unavailable",
            "LMS가 응답하지 않습니다. 자동으로 다시 시도합니다.",
            "The LMS is not responding. The request will be retried automatically."),
        LmsProblem.RateLimited => new(
            "rate-limited",
            "LMS가 요청 속도를 제한하고 있습니다. 잠시 뒤 자동으로 이어서 진행합니다.",
            "The LMS is rate-limiting requests. Synchronisation will resume automatically."),
        LmsProblem.NotAuthorised => new(
            "not-authorised",
            "LMS가 접근을 거부했습니다. LMS 관리자에게 이 도구의 권한과 공개 키 주소를 확인해 달라고 요청하세요.",
            "The LMS denied access. Ask its administrator to check this tool's permissions and the address of its public keys."),
        LmsProblem.Misconfigured => new(
            "misconfigured",
            "LMS의 주소나 응답이 등록 정보와 맞지 않습니다. KafkaQuiz 관리자가 진단 페이지에서 원인을 볼 수 있습니다.",
            "The LMS does not match its registration. A KafkaQuiz administrator can see why on the diagnostics page."),
        LmsProblem.NotOffered => new(
            "not-offered",
            "LMS가 이 기능을 허용하지 않았습니다. LMS 관리자가 도구 설정에서 켠 뒤, LMS에서 링크를 한 번 여세요.",
            "The LMS has not enabled this service. Ask its administrator to turn it on for this tool, then open a link from the LMS once."),
        LmsProblem.InvalidResponse => new(
            "invalid-response",
            "LMS의 응답을 읽을 수 없습니다. 계속되면 LMS 관리자에게 알리세요.",
            "The LMS response could not be read. If this continues, tell its administrator."),
        LmsProblem.NotFound => new(
            "not-found",
            "LMS에서 강좌나 성적 열을 찾을 수 없습니다. 삭제되었거나 게시되지 않았는지 확인하세요.",
            "The LMS cannot find the course or the grade column. Check whether it was deleted or is unpublished."),
        LmsProblem.Unpublished => new(
            "unpublished",
            "LMS의 강좌나 과제가 게시되지 않았거나 종료되었습니다. LMS에서 게시한 뒤 다시 보내세요.",
            "The course or the assignment is unpublished or has ended in the LMS. Publish it there, then send again."),
        LmsProblem.NotALearner => new(
            "not-a-learner",
            "LMS에서 이 강좌의 학습자가 아닙니다. LMS의 수강 정보를 확인하거나 명단을 동기화하세요. "
            + "Moodle은 편집 권한이 없는 교사도 명단에 학습자로 보냅니다. 그런 경우에는 ‘학습자’ 탭에서 역할을 조교로 바꾸세요.",
            "This person is not a learner of the course in the LMS. Check their enrolment there, or synchronise the roster. "
            + "Moodle also lists non-editing teachers as learners: make such a person an assistant on their member page."),
        LmsProblem.NewerInLms => new(
            "newer-in-lms",
            "LMS에 더 최근의 점수가 있습니다. 자동으로 다시 보내며, 계속되면 두 서버의 시계를 확인해야 합니다.",
            "The LMS has a more recent score. The grade will be resent automatically; if the problem persists, check the clocks of "
            + "both servers."),
        LmsProblem.NoAttemptsLeft => new(
            "no-attempts-left",
            "LMS 과제의 제출 횟수를 모두 사용했습니다. LMS에서 횟수 제한을 해제한 뒤 다시 보내세요.",
            "The learner has used all attempts of the assignment in the LMS. Remove the limit there, then send again."),
        LmsProblem.EmptyRoster => new(
            "empty-roster",
            "LMS가 학습자가 없는 명단을 보내 아무도 내보내지 않았습니다. 강좌가 종료되었거나 게시되지 않았을 수 있습니다.",
            "The LMS sent a roster without learners, so nobody was removed. The course may have ended or be unpublished."),
        LmsProblem.Disabled => new(
            "disabled",
            "관리자가 이 LMS와의 연동을 중지했습니다. 다시 켜면 대기 중인 점수를 보냅니다.",
            "An administrator has disabled this LMS. Pending grades are sent once it is enabled again."),
        LmsProblem.AwaitsLaunch => new(
            "awaits-launch",
            "LMS에서 KafkaQuiz 링크를 한 번 열면 명단을 가져옵니다.",
            "The roster arrives once somebody opens a KafkaQuiz link in the LMS."),
        LmsProblem.Restored => new(
            "restored",
            "사이트를 백업에서 복원해 LMS의 점수가 더 최신일 수 있습니다. LMS의 점수와 비교할 수 없는 동안에는 점수를 보내지 않습니다. "
            + "LMS 성적부에만 있는 점수를 여기에 입력한 뒤 전송을 재개하세요.",
            "The site was restored from a backup, so the LMS may have newer grades. None are sent while they cannot be compared. "
            + "Enter the grades that only the LMS has, then resume sending."),
        _ => new("refused", "LMS가 요청을 거부했습니다.", "The LMS rejected the request."),
    };
}
