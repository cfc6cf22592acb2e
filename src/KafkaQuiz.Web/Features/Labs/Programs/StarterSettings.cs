using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench.Programs;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>Writes <see cref="StarterProject.TunnelFile"/>.</summary>
internal static class StarterSettings
{
    public static string Write(ConnectionDetails connection, string labPage)
    {
        string warning = T(
            "이 실습의 연습 클러스터에만 쓸 수 있는 비밀번호가 들어 있습니다. 공유하거나 커밋하지 마세요.",
            "This file holds a password for this lab's practice cluster only. Do not share or commit it.");
        var messages = StarterMessages.For(labPage).Select(message => $"{message.Key}={message.Value.Shown()}");
        return $"""
            # {warning}
            url={connection.TunnelUrl}
            password={connection.Password}
            language={Current}
            {string.Join('\n', messages)}

            """;
    }
}
