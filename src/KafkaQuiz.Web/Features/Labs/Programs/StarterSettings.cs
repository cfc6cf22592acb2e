using KafkaQuiz.Content.Labs;
using KafkaQuiz.Practice.Remote;
using KafkaQuiz.Web.Features.Labs.Remote;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>
/// Writes <see cref="StarterProject.TunnelFile"/>. It includes the messages for when the server cannot speak for itself, so that the four
/// starters need no texts of their own.
/// </summary>
internal static class StarterSettings
{
    public static string Write(ConnectionDetails connection, string labPage)
    {
        const string File = StarterProject.TunnelFile;
        string warning = T(
            "이 실습의 연습 클러스터에만 쓸 수 있는 비밀번호가 들어 있습니다. 공유하거나 커밋하지 마세요.",
            "This file holds a password for this lab's practice cluster only. Do not share or commit it.");
        string expired = T(
            $"접속 정보가 만료되었습니다. 로그아웃하거나 실습을 다시 시작하면 만료됩니다. 실습 페이지에서 {File} 파일을 다시 내려받아 덮어쓰세요:",
            $"The credential has expired, as it does when you sign out or restart the lab. Replace {File} with a new one from");
        string noWebSockets = T(
            "중간의 프록시가 WebSocket을 전달하지 않습니다. 다른 네트워크를 쓰거나 서버 관리자에게 알리세요.",
            "A proxy on the way does not forward WebSockets. Try another network, or tell the server's administrator.");
        string busy = T("지금은 서버가 요청을 받을 수 없습니다. 잠시 뒤에 다시 실행하세요.", "The server cannot take this run now. Try again in a moment.");
        string unreachable = T(
            "실습 서버에 연결할 수 없습니다. 네트워크를 확인하고, 브라우저에서 이 주소가 열리는지 보세요:",
            "Cannot reach the lab's server. Check your network, and whether a browser can open");
        string lost = T("채점 결과를 받기 전에 서버 연결이 끊겼습니다. 다시 실행하세요.", "The connection was lost before the verdict arrived. Run again.");
        string exited = T("채점이 끝나기 전에 프로그램이 종료되었습니다.", "The program exited before the verdict arrived.");
        return $"""
            # {warning}
            url={connection.TunnelUrl}
            password={connection.Password}
            language={Current}
            error.{(int)TunnelStatus.WrongCredentials}={expired} {labPage}
            error.{(int)TunnelStatus.UpgradeRequired}={noWebSockets}
            error.{(int)TunnelStatus.TooManyConnections}={busy}
            error.{(int)TunnelStatus.ClusterUnavailable}={busy}
            error.unreachable={unreachable} {labPage}
            error.lost={lost}
            error.exited={exited}

            """;
    }
}
