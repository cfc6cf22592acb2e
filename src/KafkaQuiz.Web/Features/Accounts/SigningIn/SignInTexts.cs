namespace KafkaQuiz.Web.Features.Accounts.SigningIn;

/// <summary>Why a sign-in did not succeed, and what to do. None tells whether an address has an account.</summary>
internal static class SignInTexts
{
    public static string WrongPassword => T("이메일이나 비밀번호가 맞지 않습니다.", "Incorrect e-mail address or password.");

    public static string WrongCode => T(
        "코드가 맞지 않거나 이미 사용한 코드입니다. 앱에 새로 나온 코드나 아직 쓰지 않은 복구 코드를 입력해 주세요.",
        "The code is incorrect or has already been used. Enter the current code from your app, or an unused recovery code.");

    public static string Locked => T(
        "여러 번 틀려서 잠시 잠겼습니다. 10분 뒤에 다시 시도하거나 비밀번호를 재설정하세요.",
        "Locked after too many failed attempts. Try again in ten minutes, or reset your password.");

    public static string SingleSignOnOnly => T("이 서버에서는 통합 로그인만 쓸 수 있습니다.", "This server accepts single sign-on only.");

    public static string PasswordFirst => T("먼저 비밀번호로 로그인하세요.", "Sign in with your password first.");

    public static string PasskeyRefused => T(
        "패스키로 로그인하지 못했습니다. 다시 시도하거나 비밀번호로 로그인하세요.", "The passkey was not accepted. Try again, or use your password.");
}
