using KafkaQuiz.Content.Korean;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Mailing;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Platform.Mail;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>
/// The mails about an account, in its owner's language. Each is written with the next save: call it before the change that it tells of is saved, and both are there or neither.
/// </summary>
internal sealed class AccountMail(Mailbox box)
{
    /// <summary>Tells the owner that the way to sign in changed (OWASP ASVS 5.0, 6.3.7).</summary>
    public void Changed(User user, KoreanSentence whatKo, string whatEn) => Send(
        user,
        "KafkaQuiz 계정이 변경되었습니다", "Your KafkaQuiz account was changed",
        $"{whatKo}\n\n본인이 한 일이 아니라면 바로 비밀번호를 바꾸고 다른 브라우저에서 모두 로그아웃하세요.",
        $"{whatEn}\n\nIf this was not you, change your password immediately and sign out of all other browsers.");

    /// <summary>Tells somebody what an administrator lets them do now.</summary>
    public void RoleChanged(User user, KoreanSentence whatKo, string whatEn) => Send(
        user,
        "KafkaQuiz 역할이 바뀌었습니다", "Your role in KafkaQuiz was changed",
        $"{whatKo}\n\n관리자가 변경했습니다. 궁금한 점은 관리자에게 문의하세요.",
        $"{whatEn}\n\nAn administrator made this change. Contact them if you have questions.");

    public void FactorsReset(User user) => Send(
        user,
        "KafkaQuiz 2단계 인증이 초기화되었습니다", "Your KafkaQuiz two-factor authentication was reset",
        "관리자가 2단계 인증과 패스키를 초기화했습니다. ‘내 계정’에서 다시 설정하세요.\n\n요청하지 않았다면 바로 관리자에게 문의하세요.",
        "An administrator removed your two-factor authentication and passkeys. Set them up again under “My account”.\n\n"
        + "If you did not ask for this, contact the administrator immediately.");

    /// <summary>Tells a learner that a certificate no longer counts.</summary>
    /// <param name="user">Whose it was.</param>
    /// <param name="number">Of the certificate.</param>
    /// <param name="className">The class that it was for; empty for that of the course.</param>
    /// <param name="reason">As whoever revoked it wrote it.</param>
    /// <param name="mayBeReplaced">Whether the learner may have another one made.</param>
    public void CertificateRevoked(User user, string number, string className, string reason, bool mayBeReplaced)
    {
        bool ofClass = className.Length > 0;
        var (nextKo, nextEn) = (mayBeReplaced, ofClass) switch
        {
            (true, true) => ("수업 화면에서 새 수료증을 발급할 수 있습니다.", "You can issue a new certificate from the class page."),
            (true, false) => ("진도 화면에서 새 수료증을 발급할 수 있습니다.", "You can issue a new certificate from your progress page."),
            (false, true) => ("궁금한 점은 수업의 강사에게 문의하세요.", "If you have questions, ask the instructor of the class."),
            _ => ("궁금한 점은 관리자에게 문의하세요.", "If you have questions, ask an administrator."),
        };
        Send(
            user,
            "KafkaQuiz 수료증이 취소되었습니다", "Your KafkaQuiz certificate was revoked",
            $"{(ofClass ? $"‘{className}’ 수업의 " : "")}수료증 {number}이 취소되었습니다. 배지도 더 이상 유효하지 않습니다.\n\n사유: {reason}\n\n{nextKo}",
            $"The certificate {number}{(ofClass ? $" of the class ‘{className}’" : "")} was revoked, and its badge is no longer valid.\n\nReason: {reason}\n\n{nextEn}");
    }

    /// <summary>The change was refused: what was said of it is not sent.</summary>
    public void TakeBack() => box.TakeBack();

    /// <summary>To nobody. Writing it takes as long as a mail to somebody, so that how long an answer takes does not tell whether an address has an account.</summary>
    public void ToNobody() => box.Put(new Letter("", "", ""), Guid.Empty);

    public void PasswordReset(User user, string link) => Send(
        user,
        "KafkaQuiz 비밀번호 재설정", "Set a new KafkaQuiz password",
        $"아래 주소에서 새 비밀번호를 정하세요. 한 시간 동안 한 번만 사용할 수 있습니다.\n\n{link}\n\n요청하지 않았다면 이 메일을 무시하세요.",
        $"Use this link to set a new password. It can be used once and expires in an hour.\n\n{link}\n\nIf you did not request this, ignore this e-mail.",
        PasswordLink.Lifetime);

    /// <summary>A link by which the owner says that the address is theirs.</summary>
    public void ConfirmAddress(User user, string link) => Send(
        user,
        "KafkaQuiz 이메일 주소 확인", "Confirm your e-mail address for KafkaQuiz",
        $"수업의 공지와 알림을 메일로 받으려면 아래 주소를 열어 이메일 주소를 확인해 주세요. 일주일 동안 쓸 수 있습니다.\n\n{link}\n\n가입한 적이 없다면 이 메일을 무시하세요.",
        $"Open this link to confirm your e-mail address, so that your classes can reach you. It expires in a week.\n\n{link}\n\n"
        + "If you have no KafkaQuiz account, ignore this e-mail.",
        ConfirmationTokens.Lifetime);

    /// <summary>In both languages: the administrator's choice says nothing about the reader's.</summary>
    public void Invitation(User user, string link)
    {
        if (user.Email is not { Length: > 0 } address) return;
        var letter = new Letter(
            address,
            In(user.Language, "KafkaQuiz에 초대합니다 · Your invitation to KafkaQuiz", "Your invitation to KafkaQuiz · KafkaQuiz에 초대합니다"),
            $"""
            {user.DisplayName} 님, 안녕하세요.

            Apache Kafka 퀴즈와 실습을 하는 KafkaQuiz에 계정이 만들어졌습니다. 아래 주소에서 비밀번호를 정하고 시작하세요. 일주일 안에 한 번 쓸 수 있습니다.

            {link}

            로그인할 때는 이 메일을 받은 주소({address})를 씁니다. 링크가 만료되었으면 관리자에게 새 초대를 요청하세요.

            --

            Hello {user.DisplayName},

            An account was created for you on KafkaQuiz, a site with Apache Kafka quizzes and labs. Open the link above and choose a password to get started. The link can be used once and expires in a week.

            Sign in with the address that this e-mail was sent to ({address}). If the link has expired, ask your administrator for a new invitation.
            """);
        box.Put(letter, user.Id, InvitationTokens.Lifetime);
    }

    private void Send(User user, string subjectKo, string subjectEn, KoreanSentence textKo, string textEn, TimeSpan? goodFor = null)
    {
        if (user.Email is { Length: > 0 } address)
            box.Put(new Letter(address, In(user.Language, subjectKo, subjectEn), In(user.Language, textKo, textEn)), user.Id, goodFor);
    }
}
