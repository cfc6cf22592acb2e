using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>Mails that tell learners of work that is due soon.</summary>
public sealed class ReminderTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>A site for which mail is set up. None leaves it, and reminders are written when a test says so.</summary>
    internal static TestSite MailingSite() => new TestSite().With("KAFKAQUIZ_SMTP", "smtp://mail.example:587").With("KAFKAQUIZ_PUBLIC_URL", "http://localhost")
        // The clock of the site stands still, so a paced queue would never reach its second mail.
        .With("KAFKAQUIZ_MAIL_RATE", "0")
        .Without<ClassMailTimer>();

    [Fact]
    public async Task Who_has_not_handed_in_is_told_once_within_the_last_day_by_their_own_due_time()
    {
        using var site = MailingSite();
        var now = site.Time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
        var quiz = new Assignment { Id = Guid.NewGuid(), ClassId = classroom.Id, Scope = "4", Weight = 100, CreatedAt = now, DueAt = now.AddHours(20) };
        var users = new[] { "late", "done", "excused", "extended", "removed", "silent", "unknown" }.Select(name => new User
        {
            Id = Guid.NewGuid(),
            UserName = name,
            DisplayName = name,
            Email = $"{name}@example.com",
            EmailConfirmed = name != "unknown",
            NoClassMail = name == "silent",
            CreatedAt = now,
        }).ToList();
        var members = users.ToDictionary(
            user => user.DisplayName, user => new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = user.Id, AddedAt = now, RemovedAt = user.DisplayName == "removed" ? now : null });
        await site.DatabaseAsync(database =>
        {
            database.AddRange(classroom, quiz);
            database.AddRange(users);
            database.AddRange(members.Values);
            database.AddRange(
                new AssignmentStanding { AssignmentId = quiz.Id, MemberId = members["done"].Id, HandedInAt = now, Earned = 0 },
                new AssignmentStanding { AssignmentId = quiz.Id, MemberId = members["excused"].Id, Excused = true },
                new AssignmentStanding { AssignmentId = quiz.Id, MemberId = members["extended"].Id, DueAt = now.AddDays(3) });
            return database.SaveChangesAsync(Token);
        });

        // A class from before there were reminders sends none.
        Assert.Equal(0, await RemindAsync());
        await site.DatabaseAsync(database => database.Set<Classroom>().ExecuteUpdateAsync(set => set.SetProperty(one => one.RemindsOfDue, true), Token));
        Assert.Equal(1, (await Task.WhenAll(RemindAsync(), RemindAsync())).Sum());
        await Patience.UntilAsync(() => site.Letters.Count == 1, "the first reminder leaves");

        // Five minutes more are no other due time.
        await site.DatabaseAsync(database => database.Set<Assignment>().ExecuteUpdateAsync(set => set.SetProperty(one => one.DueAt, now.AddHours(20).AddMinutes(5)), Token));
        Assert.Equal(0, await RemindAsync());
        site.Time.Advance(TimeSpan.FromHours(60));
        Assert.Equal(1, await RemindAsync());
        await Patience.UntilAsync(() => site.Letters.Count == 2, "the second reminder leaves");
        Assert.Equal(["late@example.com", "extended@example.com"], site.Letters.Select(letter => letter.To));
        Assert.All(site.Letters, letter => Assert.Contains("마감", letter.Subject, StringComparison.Ordinal));

        // As if no server had been there in time.
        await site.DatabaseAsync(database => database.Set<DueReminder>().ExecuteDeleteAsync(Token));
        site.Time.Advance(TimeSpan.FromHours(13));
        Assert.Equal(0, await RemindAsync());

        async Task<int> RemindAsync()
        {
            await using var scope = site.Services.CreateAsyncScope();
            return await scope.ServiceProvider.GetRequiredService<RemindOfDue>().HandleAsync(Token);
        }
    }
}
