using System.Text;

namespace KafkaQuiz.Web.Platform.Mail;

/// <summary>Leaves each mail as a file in <c>data/mail</c>, where no mail server is set: the administrator hands it on.</summary>
internal sealed class MailFolder(Settings settings, TimeProvider time) : IMailTransport
{
    public async Task SendAsync(Letter mail, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(settings.MailFolder);
        var now = time.GetUtcNow();
        var text = $"From: {settings.MailFrom}\nTo: {mail.To}\nDate: {now:R}\nSubject: {mail.Subject}\n\n{mail.Text}\n";
        var file = Path.Combine(settings.MailFolder, MailFile.CreateName(now, mail.Person));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        // It may hold a link to a new password.
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            await using var writer = new StreamWriter(file, Encoding.UTF8, options);
            await writer.WriteAsync(text.AsMemory(), cancellationToken);
        }
        catch
        {
            // Half a mail: nobody could use it, and on a full disk it would keep room that answers need.
            File.Delete(file);
            throw;
        }
    }
}
