using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Admin.Rehearsal;

/// <summary>
/// Lets a small class take an exam on a <see cref="RehearsalSite"/>. The runtime compiles a method when it first runs, and again with
/// optimisations after 30 calls. Without a rehearsal, that happens in the first seconds of the real exam, when CPU time is scarcest.
/// </summary>
internal sealed class ExamRehearsal(
    IServiceProvider services, CurrentCourse course, Settings settings, IDatabaseReader reader, IDurableWriter writer)
{
    /// <summary>Twice the runtime's 30 calls, because not every attempt asks every kind of question.</summary>
    public const int UsualLearners = 60;

    /// <summary>Enough that requests sometimes wait for each other, which runs other code.</summary>
    private const int LearnersAtOnce = 6;

    private const string Password = "rehearsal of a large exam 1";
    private const string AccessCode = "rehearsal";

    /// <param name="scope">The chapter of the real exam. For any other text, the chapter with the most kinds of question is taken.</param>
    /// <param name="learners">How many take it.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    /// <returns>How many attempts were submitted.</returns>
    public async Task<int> RunAsync(string scope, int learners, CancellationToken cancellationToken)
    {
        if (settings.Database.Length > 0) await RehearseDatabaseDriverAsync(learners, cancellationToken);

        var folder = Directory.CreateTempSubdirectory("kafkaquiz-");
        try
        {
            await using var site = RehearsalSite.Create(services, folder.FullName);
            await site.StartAsync(cancellationToken);
            var exam = await CreateExamAsync(site, ChooseChapter(course.Content, scope), cancellationToken);
            int submitted = 0;
            var options = new ParallelOptions { MaxDegreeOfParallelism = LearnersAtOnce, CancellationToken = cancellationToken };
            await Parallel.ForAsync(0, learners, options, async (number, cancel) =>
            {
                using var browser = site.CreateBrowser();
                await EnrolAsync(browser, $"learner{number}@rehearsal.invalid", exam, cancel);
                if (await TakeExamAsync(browser, exam, cancel)) Interlocked.Increment(ref submitted);
            });
            return submitted;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string ChooseChapter(CourseContent content, string scope)
    {
        if (QuestionDraw.HasScope(content, AttemptKind.ChapterQuiz, scope)) return scope;
        return content.Questions
            .GroupBy(question => question.Section.Split('.')[0])
            .OrderByDescending(chapter => chapter.DistinctBy(question => question.Kind).Count())
            .First().Key;
    }

    private static async Task<Exam> CreateExamAsync(RehearsalSite site, string chapter, CancellationToken cancellationToken)
    {
        using var instructor = site.CreateBrowser();
        await SignUpAsync(instructor, "instructor@rehearsal.invalid", cancellationToken);
        string? code = await site.Services.GetRequiredService<NewAdministratorLink>().CreateAsync(cancellationToken);
        await instructor.CallAsync("/administrator", new { code }, cancellationToken);

        var classroom = await instructor.CallAsync("/classes", new { name = "리허설", timeZone = "Asia/Seoul" }, cancellationToken);
        string classAddress = $"/classes/{classroom.GetProperty("id")}";
        var quiz = new { what = $"quiz:{chapter}", minutes = 60, attempts = 1, release = "by-hand", accessCode = AccessCode };
        var assignment = await instructor.CallAsync($"{classAddress}/assignments", quiz, cancellationToken);
        return new(classAddress, $"{classAddress}/assignments/{assignment.GetProperty("id")}", $"{classroom.GetProperty("joinCode")}");
    }

    private static async Task SignUpAsync(RehearsalBrowser browser, string email, CancellationToken cancellationToken)
    {
        await browser.OpenAsync("/sign-in", cancellationToken);
        await browser.CallAsync("/sign-up", new { email, name = "학습자", password = Password }, cancellationToken);
        await browser.OpenAsync("/", cancellationToken);
    }

    private static async Task EnrolAsync(RehearsalBrowser browser, string email, Exam exam, CancellationToken cancellationToken)
    {
        await SignUpAsync(browser, email, cancellationToken);
        await browser.CallAsync($"/join/{exam.JoinCode}", new { }, cancellationToken);

        // A real class signs in right before its exam.
        await browser.CallAsync("/sign-out", new { }, cancellationToken);
        await browser.OpenAsync("/sign-in", cancellationToken);
        await browser.SubmitAsync("/sign-in", new() { ["email"] = email, ["password"] = Password }, cancellationToken);
    }

    /// <returns>Whether the attempt is submitted.</returns>
    private static async Task<bool> TakeExamAsync(RehearsalBrowser browser, Exam exam, CancellationToken cancellationToken)
    {
        await browser.OpenAsync(exam.ClassAddress, cancellationToken);
        await browser.OpenAsync($"{exam.Address}/waiting-room", cancellationToken);
        await browser.SubmitAsync($"{exam.Address}/waiting-room", new() { ["accessCode"] = AccessCode }, cancellationToken);
        await browser.FollowStreamAsync(cancellationToken);
        await browser.SubmitAsync($"{exam.Address}/start", new() { ["accessCode"] = AccessCode }, cancellationToken);
        await browser.FollowStreamAsync(cancellationToken);

        string attempt = browser.Address;
        var shown = await browser.CallAsync(attempt, null, cancellationToken);
        foreach (var item in shown.GetProperty("items").EnumerateArray())
        {
            int position = item.GetProperty("position").GetInt32();
            var answer = new { position, sequence = 1, response = RehearsalAnswers.For(item.GetProperty("question")) };
            await browser.CallAsync($"{attempt}/responses", new { responses = new[] { answer } }, cancellationToken);
        }

        await browser.SubmitAsync(attempt, new() { ["action"] = "review" }, cancellationToken);
        await browser.OpenAsync($"{attempt}/review", cancellationToken);
        await browser.SubmitAsync(attempt, new() { ["action"] = "submit" }, cancellationToken);
        var ended = await browser.CallAsync(attempt, null, cancellationToken);
        return ended.GetProperty("attempt").GetProperty("submittedAt").GetString() is not null;
    }

    /// <summary>
    /// The rehearsal site runs on SQLite. PostgreSQL's driver is exercised on the real database, by reading an attempt that does not exist
    /// and by saving an answer to it, which stores nothing.
    /// </summary>
    private Task RehearseDatabaseDriverAsync(int rounds, CancellationToken cancellationToken)
    {
        var nobody = Guid.Empty;
        NewAnswer[] answers = [new(Position: 1, Sequence: 1, Value: "", ContentHash: "", Seed: 0)];
        var options = new ParallelOptions { MaxDegreeOfParallelism = LearnersAtOnce, CancellationToken = cancellationToken };
        return Parallel.ForAsync(0, rounds, options, async (_, cancel) =>
        {
            await reader.ReadLatestAsync(database => ReadNothingAsync(database), cancel);
            await reader.ReadAsync(database => ReadNothingAsync(database), cancel);
            await writer.WriteForLearnerAsync(nobody, database => ReadNothingAsync(database), cancel);
            await writer.WriteReadCommittedAsync(
                database => NewAnswers.AppendAsync(database, nobody, nobody, answers, DateTimeOffset.UnixEpoch), cancel);
        });

        ValueTask<(Attempt?, List<AttemptItem>)> ReadNothingAsync(IReadTransaction database) => database.BatchAsync(
            () => AttemptReads.AttemptAsync(database, nobody, nobody),
            () => AttemptReads.ItemsAsync(database, nobody));
    }

    private sealed record Exam(string ClassAddress, string Address, string JoinCode);
}
