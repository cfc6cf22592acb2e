using System.Globalization;

namespace KafkaQuiz.Web.Features.Accounts.Consent;

/// <summary>One purpose for which personal data is kept.</summary>
/// <param name="Why">The purpose.</param>
/// <param name="What">The data.</param>
/// <param name="HowLong">How long it is kept.</param>
public sealed record NoticeLine(string Why, string What, string HowLong);

/// <summary>
/// What is kept of people, why and for how long, as article 15 of the Personal Information Protection Act asks it to be said before they agree. The page
/// <c>/privacy</c> shows all of it. Whoever changes what it says raises <see cref="Version"/>: everybody is then asked once more.
/// </summary>
internal sealed class PrivacyNotice(Settings settings)
{
    public const int Version = 10;

    /// <summary>The first version to say that the staff see the commands of a practical exam.</summary>
    public const int FirstWithExamLogs = 10;

    /// <summary>The version as forms and claims hold it.</summary>
    public static readonly string Current = Version.ToString(CultureInfo.InvariantCulture);

    /// <summary>Who answers for it; empty where the operator has not said.</summary>
    public string Contact => settings.PrivacyContact;

    public bool HasGuests => settings.GuestsAllowed;

    /// <summary>Whether events about learners go to other systems (docs/reference/events.md).</summary>
    public bool TellsOthers => settings.Events is not null;

    /// <summary>What an account needs.</summary>
    public static IReadOnlyList<NoticeLine> OfAccount =>
    [
        new(
            T("본인 확인과 로그인", "Identifying you and signing you in"),
            T("이메일, 이름, 비밀번호(단방향 암호화), 로그인한 브라우저와 시각", "E-mail address, name, password (as a hash), sign-in browsers and times"),
            UntilDeleted),
        new(
            T("채점, 진도와 수료 확인", "Grading, progress and completion"),
            T(
                "선택한 학습 목표와 목표일, 하루 학습 시간, 문제의 답과 점수, 읽었다고 표시한 노트와 그 시각, "
                + "실습의 작업 기록(명령과 출력, 저장한 파일, 답, 힌트 사용)과 그때의 클러스터 상태",
                "Your learning goal, target date and daily minutes, answers and points, the notes that you mark as read and when, "
                + "the work log of your labs (commands and output, saved files, answers, use of hints) "
                + "and the state of your cluster at each step"),
            T("계정을 삭제할 때까지. 선택한 답과 점수는 그 뒤에도 익명 통계로 남습니다", "Until you delete your account. Choices and points stay in statistics without your name")),
    ];

    /// <summary>What the staff of a class sees of its learners.</summary>
    public IReadOnlyList<NoticeLine> OfClass =>
    [
        new(
            T("수업 운영과 성적 처리, 공지와 마감 알림", "Running the class and grading it; announcements and due reminders"),
            T(
                "이름, 이메일, 학번, 학과, 분반과 조, 시험 추가 시간과 회차, 네트워크 제한의 예외, 이 수업 과제의 답과 점수와 제출 시각, 본인이 인정을 요청한 연습 퀴즈, 읽었다고 표시한 필수 노트와 그 시각, 등록일과 수료 기한(변경한 사람과 일시 포함), 시험에 응시한 브라우저, 수료 조건별 점수와 충족 일시(시험 여부와 시도 차수 포함, 교육 담당자도 열람)과 마지막 학습일, 진행 중인 실습과 그 클러스터의 상태, 과제인 실습과 실기 시험의 작업 기록(명령과 그 출력, 저장한 파일, 힌트 사용, 강사의 코멘트), 수업의 과제로 보인 역량(교육 담당자도 열람), 도움 요청과 답변(요청한 실습에서 작성 중인 코드 포함), 강의 중 질문에 대한 답, 강사가 보낸 메시지와 메일, 공지를 본 시각과 마감 알림을 보낸 시각",
                "Name, e-mail address, student number, department, section and team; extra time, sittings and network exemptions in exams; answers, points and times of this class's assignments; practice quizzes that you offer to be counted; the required notes that you mark as read, and when; your enrolment date and deadline, and who moved it when; the browsers on which you sat its exams; your score and date for each completion requirement (whether in an exam, and at which attempt; education managers see these too) and date of last activity; the lab you are working on and its cluster; your work log in assigned labs and practical exams (commands and their output, saved files, use of hints, the staff's comments); the skills that this work shows (education managers see these too); requests for help, with your current code in that lab, and the replies; answers to questions in a lesson; messages and e-mails from instructors; when you saw announcements and were reminded of due work"),
            KeptInClass + T(". 참여할 때 보존 기간을 안내한 수업은 그 기간을 따릅니다", ". A class that states a retention period when you join keeps its records for that period")),
    ];

    /// <summary>The same for a learner who is about to join a class. The period to which they agree is stored with the member.</summary>
    /// <param name="recordYears">For how long the class keeps the record of a learner who leaves; 0 for not at all.</param>
    public IReadOnlyList<NoticeLine> ForJoining(int recordYears)
    {
        if (recordYears == 0) return [OfClass[0] with { HowLong = KeptInClass }];
        string years = recordYears == 1 ? "1 year" : $"{recordYears} years";
        string period = T(
            $"기관이 기록을 보존하는 수업(명단이 있는 수업)에서는 나가거나 계정을 삭제한 뒤에도 이름, 학번, 이메일, 성적이 {recordYears}년 동안 남습니다",
            $"If the institution keeps this class's records, as it does for a class with a roster, your name, student number, "
            + $"e-mail address and grades stay for {years} after you leave or delete your account");
        if (ClassMonths > 0) period += T($". 수업을 보관한 뒤 {ClassMonths}개월이 먼저 지나면 그때 삭제합니다",
            $", but at most {Plural(ClassMonths, "month")} after the class is archived");
        return [OfClass[0] with { HowLong = period }];
    }

    /// <summary>Everything, for the page that lists it.</summary>
    public IEnumerable<NoticeLine> All
    {
        get
        {
            foreach (var line in OfAccount.Concat(OfClass)) yield return line;
            yield return new(
                T("수료증 발급과 확인", "Issuing and checking certificates"),
                T(
                    "수료증에 기재한 이름, 발급번호, 수료일, 평가 방식과 응시한 시험의 이름. 발급번호를 아는 사람은 누구나 볼 수 있습니다",
                    "The name on the certificate, its number, the completion date, how you were assessed and which exams you took. "
                    + "Anybody with the number can see these"),
                UntilDeleted);
            yield return new(
                T("네트워크를 제한한 시험의 접속 확인", "Checking access to an exam that is limited to a network"),
                T("IP 주소", "Your IP address"),
                T("요청마다 확인만 하고 시험 기록에 저장하지 않습니다", "Checked on each request, and not stored with the exam"));
            yield return new(
                T("강사의 문제 가져오기 이어서 하기", "Letting instructors continue an unfinished import of questions"),
                T("올린 파일과 검토 중에 고친 내용(암호화하여 저장)", "The uploaded file and your changes during its review, stored encrypted"),
                T("가져오기를 마치거나 취소할 때까지, 최대 2일", "Until you finish or discard the import, and at most two days"));
            yield return new(
                T("개인정보 접근 기록", "Access log for personal data"),
                T("강사, 조교, 교육 담당자, 관리자의 이름과 열람 일시, 열람 대상과 항목", "Names of instructors, assistants, education managers and administrators, and whose data they accessed and when"),
                T($"{AccessMonths}개월", $"{AccessMonths} months"));
            if (settings.Oidc is not null)
            {
                yield return new(
                    T("통합 로그인", "Single sign-on"),
                    T("소속 기관이 보낸 계정 식별자, 학번이나 사번, 소속", "The account id, student or employee number and department that your organisation sends"),
                    UntilDeleted);
            }

            if (TellsOthers)
            {
                yield return new(
                    T("조직의 다른 시스템에 학습 기록 전송", "Sending learning records to the organisation's other systems"),
                    T("이름을 대신하는 식별자, 제출·통과·완료 내역과 점수", "An id in place of your name; what you submitted, passed and completed, with points"),
                    T("받는 시스템이 정한 기간", "As long as those systems keep it"));
            }

            if (!settings.GuestsAllowed) yield break;
            yield return new(
                T("가입하지 않고 풀어 보기", "Practising without an account"),
                T("브라우저에 저장한 쿠키와 그 브라우저에서 푼 기록", "A cookie in your browser and what you answered there"),
                settings.GuestDays == 0
                    ? T("서버를 운영하는 동안", "As long as the server runs")
                    : T($"{settings.GuestDays}일 동안 접속하지 않으면 삭제합니다",
                        $"Deleted if you do not return for {Plural(settings.GuestDays, "day")}"));
        }
    }

    /// <summary>Months for which it is kept who looked at personal data. The law asks for a year; the thirteenth leaves room for the day on which old rows go.</summary>
    public const int AccessMonths = 13;

    /// <summary>When an archived class forgets who its learners were; null where it runs, or keeps them.</summary>
    public DateTimeOffset? ErasesAt(DateTimeOffset? archivedAt) => settings.KeepClassesMonths == 0 ? null : archivedAt?.AddMonths(settings.KeepClassesMonths);

    /// <summary>Months for which an archived class keeps them; 0 for as long as there is the account.</summary>
    public int ClassMonths => settings.KeepClassesMonths;

    private static string UntilDeleted => T("계정을 삭제할 때까지", "Until you delete your account");

    private string KeptInClass => settings.KeepClassesMonths == 0
        ? T("수업에서 나가거나 계정을 삭제할 때까지", "Until you leave the class or delete your account")
        : T(
            $"수업을 보관한 뒤 {settings.KeepClassesMonths}개월까지. 그 전에 수업에서 나가거나 계정을 삭제하면 그때까지",
            $"Until {Plural(settings.KeepClassesMonths, "month")} after the class is archived, "
            + "or until you leave it or delete your account");
}
