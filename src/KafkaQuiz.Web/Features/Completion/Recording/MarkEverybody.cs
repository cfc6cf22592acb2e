using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Recording;

/// <summary>Writes the marks for the one change that has no transaction: another version of the program or of the course.</summary>
internal sealed class MarkEverybody(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    /// <summary>Of the row of <see cref="Duty"/> that names the version for which everybody was last marked.</summary>
    private const string Prefix = "completions-of-";

    public async Task OncePerVersionAsync(CancellationToken cancellationToken)
    {
        string version = $"{typeof(MarkEverybody).Module.ModuleVersionId} {course.Content.Version}";
        string name = Prefix + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(version)), 0, 8);
        var duties = database.Set<Duty>();
        if (await duties.AnyAsync(duty => duty.Name == name, cancellationToken)) return;

        // The marks come first, so that a kill in between only repeats them.
        await HandleAsync(cancellationToken);
        await duties.Where(duty => duty.Name.StartsWith(Prefix)).ExecuteDeleteAsync(cancellationToken);
        await database.InsertIfAbsentAsync(new Duty { Name = name, HeldUntil = time.GetUtcNow() }, cancellationToken);
    }

    public async Task HandleAsync(CancellationToken cancellationToken)
    {
        // Outside classes, only those who have taken enough chapters' quizzes can have completed anything.
        var rule = course.Content.Course;
        int least = (int)Math.Ceiling(rule.Completion.CoursePass * rule.Chapters.Count);
        var known = database.Set<CompletedCourse>();
        var candidates = database.Set<QuizStanding>()
            .Where(standing => !known.Any(completed => completed.LearnerId == standing.LearnerId && completed.ClassId == null))
            .GroupBy(standing => standing.LearnerId)
            .Where(quizzes => quizzes.Count() >= least)
            .Select(quizzes => quizzes.Key);
        var since = time.GetUtcNow() - DecideCompletions.AfterTerm;
        var classes = database.Set<Classroom>()
            .Where(classroom => classroom.ArchivedAt == null || classroom.ArchivedAt > since)
            .Select(classroom => classroom.Id);
        await database.InOneTransactionAsync(MarkAsync, cancellationToken);

        async Task MarkAsync()
        {
            var statements = new ContextStatements(database);
            foreach (var learner in await candidates.ToListAsync(cancellationToken)) await DueMarks.MarkLearnerAsync(statements, learner);
            foreach (var classId in await classes.ToListAsync(cancellationToken)) await DueMarks.MarkClassAsync(statements, classId);
        }
    }
}
