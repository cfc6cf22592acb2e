namespace KafkaQuiz.Web.Features.Admin.Status;

/// <summary>One step in setting up a site. It is done on a page (<c>Link</c>), or with settings of the server (<c>Variables</c>).</summary>
public sealed record SetupStep(bool IsDone, string Title, string Why, string? Link, params Setting[] Variables);

/// <summary>What a new site still needs. Each step follows from the site's state, so nobody has to tick it off.</summary>
internal sealed class ReadSetupSteps(KafkaQuizDbContext database, Settings settings)
{
    public async Task<List<SetupStep>> HandleAsync(Guid administrator, CancellationToken cancellationToken) =>
    [
        new(
            await database.Set<Classroom>().AnyAsync(cancellationToken),
            T("첫 수업 만들기", "Create the first class"),
            T("학습자에게 보낼 참여 링크가 나옵니다.", "You get a link for your learners."),
            "/classes"),
        new(
            await database.UserRoles.AnyAsync(role => role.UserId != administrator, cancellationToken)
                || await database.EnrolledLearners().AnyAsync(cancellationToken),
            T("강사 초대하기", "Invite instructors"),
            T("혼자 가르친다면 건너뛰어도 됩니다.", "Skip this if you teach alone."),
            "/admin/users"),
        new(
            await database.Users.AnyAsync(user => user.Id == administrator && user.TwoFactorEnabled, cancellationToken),
            T("2단계 인증 켜기", "Turn on two-factor authentication"),
            T("관리자 계정은 모든 성적을 볼 수 있습니다.", "Your account can see every grade."),
            "/account"),
        new(
            settings.PublicUrl is { IsLoopback: false } || settings.IsClassroom || settings.IsLaunched,
            T("공개 주소 정하기", "Set the public address"),
            T("초대 링크와 배지에 쓰입니다.", "Invitations and badges use it."),
            Link: null,
            Settings.PublicAt),
        new(
            settings.DailyBackupFolder is not null,
            T("자동 백업 켜기", "Turn on daily backups"),
            T("가능하면 다른 디스크의 폴더를 지정하세요.", "Choose a folder on another disk if you can."),
            Link: null,
            Settings.BackupsAt),
        new(
            // Mail needs a public address, which a laptop does not have.
            settings.Smtp is not null || (settings.PublicUrl is null && (settings.IsClassroom || settings.IsLaunched)),
            T("메일 서버 연결하기", "Connect a mail server"),
            T("연결하기 전에는 비밀번호 재설정 링크를 직접 전달해야 합니다.", "Until then, you pass password links on yourself."),
            Link: null,
            Settings.SmtpAt,
            Settings.MailSender),
        new(
            settings.Issuer != Settings.IssuerName.Default && settings.PrivacyContact.Length > 0,
            T("기관 이름과 개인정보 문의처 넣기", "Name your organisation and its privacy contact"),
            T("수료증과 개인정보 안내에 표시됩니다.", "Certificates and the privacy notice show them."),
            Link: null,
            Settings.IssuerName,
            Settings.PrivacyContactAt),
    ];
}
