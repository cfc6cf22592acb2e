using System.Security.Claims;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Shows a room one learner's practice cluster without saying whose it is. Private practice and exams are never shown.</summary>
internal sealed partial class AnonymousClusters(ReadLabProgress progress, SeeLab seeLab, LabExams exams)
{
    /// <summary>The words of Kafka's internal topics and of its clients' default ids.</summary>
    private const string UsualWords =
        "kafkaquiz other member consumer offsets transaction share group state console producer perf client rdkafka kafkajs test";

    /// <summary>Enough for <c>consumer-b</c> or <c>producer-12</c>, and too few for a phone number or a spelled-out name.</summary>
    private const int MaxOwnCharacters = 2;

    /// <summary>
    /// Whether the name of a topic, group or client has a word or a number that is not the lab's. A search for the learner's own
    /// details would miss romanised spellings, nicknames and phone numbers.
    /// </summary>
    public static bool MayIdentify(IEnumerable<string> names, string labText, string studentNumber)
    {
        var knownWords = Word().Matches($"{labText} {UsualWords}").Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var numberedNames = Name().Matches(labText).Select(name => name.Value)
            .Where(name => name.Any(char.IsAsciiLetter) && name.Any(char.IsAsciiDigit))
            .OrderByDescending(name => name.Length)
            .ToList();
        return names.Any(name => HasStudentNumber(name) || HasOwnText(name));

        bool HasStudentNumber(string name) => studentNumber.Length > 2 && name.Contains(studentNumber, StringComparison.Ordinal);

        bool HasOwnText(string name)
        {
            string rest = numberedNames.Aggregate(
                GeneratedGroup().Replace(name, " "), (text, known) => text.Replace(known, " ", StringComparison.Ordinal));
            return Word().Matches(rest).Any(word => !knownWords.Contains(word.Value))
                || Word().Replace(rest, "").Count(character => char.IsLetterOrDigit(character) || !char.IsAscii(character))
                    > MaxOwnCharacters;
        }
    }

    /// <summary>Prefers learners who have a hint for the task. Asked again, it takes the one after the session that is shown.</summary>
    public async Task<Guid?> ChooseAsync(ClaimsPrincipal user, Lesson lesson, string taskId, CancellationToken cancellationToken)
    {
        var candidates = (
            from work in await progress.ListWorkAsync(lesson, cancellationToken)
            where work.IsWorking
            from task in work.Tasks
            where task.Id == taskId
            orderby task.State == TaskState.Done, task.Hint is null, work.Learner.Work
            select work.Learner).ToList();
        int next = candidates.FindIndex(learner => learner.Work == lesson.SessionId) + 1;
        foreach (var learner in candidates.Skip(next).Concat(candidates.Take(next)))
        {
            if (await FindShowableAsync(user, lesson, learner, cancellationToken) is not null) return learner.Work;
        }

        return null;
    }

    /// <summary>Checks every time, because the assignment may close or the learner may name a topic while it is on the screen.</summary>
    public async Task<PracticePicture?> FindPictureAsync(ClaimsPrincipal user, Lesson lesson, CancellationToken cancellationToken)
    {
        if (lesson.SessionId is null) return null;

        var shown = (await progress.ListWorkAsync(lesson, cancellationToken)).Find(work => work.Learner.Work == lesson.SessionId);
        var seen = shown is null ? null : await FindShowableAsync(user, lesson, shown.Learner, cancellationToken);
        if (seen?.Picture is not { } picture) return null;

        // A failed start quotes the learner's own files, and the last change may be about a name that is gone by now.
        var drawing = picture.Drawing is { } drawn ? drawn with { Explanation = null, Written = 0 } : null;
        return picture with { Failed = null, Named = [], Drawing = drawing };
    }

    private async Task<SeenLab?> FindShowableAsync(
        ClaimsPrincipal user, Lesson lesson, LiveLearner learner, CancellationToken cancellationToken)
    {
        var seen = await seeLab.HandleAsync(user, lesson.ClassId, learner.Member, learner.Work!.Value, cancellationToken);
        if (seen is not { IsPrivate: false, Run.Cluster.IsHosted: true }) return null;
        if (await exams.FindAsync(seen.Run.Session.LearnerId, seen.Run.Session.Id, cancellationToken) is not null) return null;
        if (seen.Picture?.Cluster is not { } cluster) return seen;

        var names = cluster.Topics.Select(topic => topic.Name)
            .Concat(cluster.Groups.SelectMany(group => group.Members.Select(member => member.ClientId).Append(group.Id)))
            .Concat(cluster.Producers.Select(producer => producer.ClientId));
        var lab = seen.Run.Lab;
        string labText = string.Join(' ', lab.Vars.Values.Concat(lab.Tasks.Select(task => task.Ask.En)).Append(lab.Page.En));
        return MayIdentify(names, labText, learner.StudentNumber) ? null : seen;
    }

    [GeneratedRegex(@"[A-Za-z]{2,}|\p{Lo}+")]
    private static partial Regex Word();

    [GeneratedRegex("[A-Za-z0-9]+(?:[._-][A-Za-z0-9]+)*")]
    private static partial Regex Name();

    /// <summary>The group that a console tool makes up if it is given none.</summary>
    [GeneratedRegex("(?:console|perf)-consumer-[0-9]{1,5}(?![0-9])")]
    private static partial Regex GeneratedGroup();
}
