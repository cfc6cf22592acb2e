using KafkaQuiz.Assessment;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>
/// The live tables of this node. Whoever looks at the same one shares its reads (<see cref="SharedRead{T}"/>), and of somebody's work only what was added since is read
/// again. Who may look is asked by those who call.
/// </summary>
internal sealed class LiveBoards(
    IDatabaseReader reader, CurrentCourse course, Scoped<ClassMembers> members, Scoped<HelpQueue> help, Scoped<PublishedBanks> banks,
    TimeProvider time) : IDisposable
{
    /// <summary>How long a table is remembered that nobody looks at.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(10);

    private readonly MemoryCache _shared = new(new MemoryCacheOptions());

    /// <returns>Null where the class has no such assignment, for a draft, and for one that is not done here.</returns>
    public Task<LiveBoard?> OfAsync(Guid classId, Guid assignment) =>
        SharedAsync((classId, assignment), async known =>
        {
            var board = await WithoutClaimedEntriesAsync(await ReadBoardAsync(known, classId, assignment));
            board = await WithHelpRequestsAsync(await WithWaitingRoomAsync(board));
            return await WithSittingsAsync(board, known.Roll ??= new(reader, members));
        });

    /// <summary>Drops what was read, so that the page after a proctor's action shows its effect.</summary>
    public void Forget(Guid classId, Guid assignment) => _shared.Remove((classId, assignment));

    /// <summary>The learners of a class who are at a lab now, by lab and name.</summary>
    public Task<IReadOnlyList<LabNow>> LabsAsync(Guid classId) => SharedAsync(classId, known => ReadLabsAsync(known, classId));

    public void Dispose() => _shared.Dispose();

    private Task<T> SharedAsync<T>(object key, Func<KnownSteps, Task<T>> read) => _shared.GetOrCreate(key, entry =>
    {
        entry.SlidingExpiration = Kept;
        var known = new KnownSteps();
        return new SharedRead<T>(() => read(known), time);
    })!.GetAsync();

    private async Task<LiveBoard?> ReadBoardAsync(KnownSteps known, Guid classId, Guid assignmentId)
    {
        var board = await reader.ReadAsync(state => ReadAsync(state, known, classId, assignmentId, course.Content), CancellationToken.None);
        if (board is null) return null;
        bool isOwnLab = board.Assignment.GetLabs().Any(OwnLab.IsOwn);
        if (!isOwnLab && !QuizPlan.Read(board.Assignment.Questions).GetBankReferences().Any()) return board;

        // The columns of a lab are its tasks, which the first read did not know.
        var content = await ReadOwnContentAsync(classId);
        if (isOwnLab)
            board = await reader.ReadAsync(state => ReadAsync(state, known, classId, assignmentId, content), CancellationToken.None);
        return board is null ? null : board with { OwnContent = content };
    }

    /// <summary>A roster entry would look absent while its person works under an account that awaits approval.</summary>
    private async Task<LiveBoard?> WithoutClaimedEntriesAsync(LiveBoard? board)
    {
        if (board is null || board.Rows.All(row => row.State != LiveState.NotBegun)) return board;
        var classId = board.Assignment.ClassId;
        var entries = await members.RunAsync(async read => await read.CountAwaitingApprovalAsync(classId, CancellationToken.None) == 0
            ? null
            : await read.OfAsync(classId, CancellationToken.None));
        if (entries is null) return board;

        var onBoard = board.Rows.Select(row => row.Member).ToHashSet();
        var claimed = entries.Where(entry => onBoard.Contains(entry.Member.Id)).Select(entry => entry.ClaimedEntry?.Id).ToHashSet();
        var byClaim = board.Rows.ToLookup(row => claimed.Contains(row.Member));
        return board with { Rows = [.. byClaim[false]], ClaimedRows = [.. byClaim[true]] };
    }

    private async Task<LiveBoard?> WithWaitingRoomAsync(LiveBoard? board)
    {
        if (board is null || !board.Assignment.IsExam()) return board;
        var present = await reader.ReadLatestAsync(
            state => WaitingRoomLeases.PresentAsync(state, board.Assignment.Id, board.At), CancellationToken.None);
        var rows = board.Rows
            .Select(row => row with { IsWaiting = row.State == LiveState.NotBegun && present.Contains(row.Member) }).ToList();
        return board with { Rows = rows, Waiting = present };
    }

    private async Task<LiveBoard?> WithSittingsAsync(LiveBoard? board, LiveRoll roll)
    {
        if (board is null || !board.Assignment.IsExam()) return board;
        var refusals = await reader.ReadLatestAsync(
            state => ExamRefusal.ListByMemberAsync(state, board.Assignment.Id, board.At), CancellationToken.None);
        return board with { Sittings = LiveSittings.Split(board, await roll.ListAsync(board), refusals) };
    }

    /// <summary>Those who ask for help come before everybody else.</summary>
    private async Task<LiveBoard?> WithHelpRequestsAsync(LiveBoard? board)
    {
        if (board is not { IsLab: true }) return board;
        var asking = await help.RunAsync(queue => queue.FindAskingAsync(board.Assignment, CancellationToken.None));
        if (asking.Count == 0) return board;

        int allPlaces = Enum.GetValues<LiveState>().Length * board.Rows.Count;
        var rows = board.Rows
            .Select(row => asking.Contains(row.Member) ? row with { AsksForHelp = true, Place = row.Place - allPlaces } : row);
        return board with { Rows = [.. rows.OrderBy(row => row.Place)] };
    }

    private async Task<IReadOnlyList<LabNow>> ReadLabsAsync(KnownSteps known, Guid classId)
    {
        var labs = await reader.ReadAsync(state => LabsAsync(state, known, classId), CancellationToken.None);
        if (!labs.Any(entry => OwnLab.IsOwn(entry.Lab))) return labs;

        // A learner may be at a private lab of another class, which this class must not see.
        var content = await ReadOwnContentAsync(classId);
        var shown = new List<LabNow>();
        foreach (var entry in labs)
        {
            if (!OwnLab.IsOwn(entry.Lab)) shown.Add(entry);
            else if (content.Lab(entry.Lab) is { } lab)
                shown.Add(entry with { OwnTitle = lab.Title, Tasks = entry.Tasks > 0 ? entry.Tasks : lab.Tasks.Count });
        }

        return shown;
    }

    private Task<CourseContent> ReadOwnContentAsync(Guid classId) =>
        banks.RunAsync(published => published.ForClassAsync(classId, CancellationToken.None));

    private async ValueTask<LiveBoard?> ReadAsync(
        IReadTransaction state, KnownSteps known, Guid classId, Guid assignmentId, CourseContent content)
    {
        if (await ClassLookups.FindAssignmentAsync(state, classId, assignmentId) is not { Kind: not AssignmentKind.Offline, IsDraft: false } assignment) return null;
        var outsiders = await Audiences.OutsidersAsync(state, assignment);
        if (assignment.Kind == AssignmentKind.Lab) return await ReadLabBoardAsync(state, known, assignment, outsiders.Contains, content);

        var learners = await LiveReads.AtQuizAsync(state, classId, assignmentId);
        learners.RemoveAll(learner => learner.Work is null && outsiders.Contains(learner.Member));
        await known.ReadAsync(learners, marks => QuestionsAsync(state, marks));
        var works = learners.Select(learner => new LiveWork(learner, Shown(learner, known.Of(learner) ?? []), learner.HandedInAt is not null)).ToList();
        return LiveJudge.Board(assignment, works, AskedOfAll(works, QuizPlan.Read(assignment.Questions), content), time.GetUtcNow());
    }

    /// <summary>A learner has one row, with the tasks of all parts of a practical exam.</summary>
    private async ValueTask<LiveBoard> ReadLabBoardAsync(
        IReadTransaction state, KnownSteps known, Assignment assignment, Func<Guid, bool> isOutsider, CourseContent content)
    {
        var sessions = new List<LiveLearner>();
        var fresh = new Dictionary<string, List<LiveStep>>(StringComparer.Ordinal);
        var keys = new List<string>();
        foreach (string lab in assignment.GetLabs())
        {
            var atLab = assignment.IsPracticalExam()
                ? await LiveReads.AtPracticalExamAsync(state, assignment, lab)
                : await LiveReads.AtLabAsync(state, assignment.ClassId, lab);
            sessions.AddRange(atLab.Select(learner => learner with { Lab = lab }));

            // Before the first grading every task is open.
            fresh[lab] = [.. content.Lab(lab)?.Tasks.Select(task => new LiveStep(task.Id, null, null, LiveCell.Open)) ?? []];
            keys.AddRange(fresh[lab].Select(step => LiveTaskKeys.Format(assignment, lab, step.Key)));
        }

        sessions.RemoveAll(learner => isOutsider(learner.Member) && (learner.Work is null || !assignment.HasAttempts()));
        await known.ReadAsync(sessions, marks => TasksAsync(state, marks));
        var now = time.GetUtcNow();
        var works = sessions.GroupBy(learner => learner.Member)
            .Select(parts => Work(parts.MaxBy(part => part.OpenUntil)!, [.. parts.SelectMany(ListTasks)], now));
        return LiveJudge.Board(assignment, [.. works], keys, now);

        IEnumerable<LiveStep> ListTasks(LiveLearner part) => part.Work is null
            ? []
            : (known.Of(part) ?? fresh[part.Lab]).Select(step => step with { Key = LiveTaskKeys.Format(assignment, part.Lab, step.Key) });
    }

    private async ValueTask<IReadOnlyList<LabNow>> LabsAsync(IReadTransaction state, KnownSteps known, Guid classId)
    {
        var learners = await LiveReads.AtLabsAsync(state, classId, time.GetUtcNow());
        await known.ReadAsync(learners, marks => TasksAsync(state, marks));
        return [.. from learner in learners
                   where learner.Work is not null && learner.StartedAt is not null
                   let steps = known.Of(learner) ?? []
                   where !WasFinishedBefore(steps, learner.JoinedAt)
                   let tasks = steps.Count > 0 ? steps.Count : course.Content.Lab(learner.Lab)?.Tasks.Count ?? 0
                   orderby learner.Lab, learner.Name
                   select new LabNow(
                       learner.Member, learner.Name, learner.StudentNumber, learner.Work!.Value, learner.Lab, steps.Count(step => step.Cell == LiveCell.Done), tasks,
                       steps.Max(step => step.LastAt) ?? learner.StartedAt!.Value)];
    }

    /// <summary>A lab from an earlier class stays open in a browser tab, but nobody is working on it.</summary>
    private static bool WasFinishedBefore(List<LiveStep> tasks, DateTimeOffset? joinedAt) =>
        tasks.Count > 0 && tasks.TrueForAll(task => task.Cell == LiveCell.Done && task.LastAt < joinedAt);

    private static LiveWork Work(LiveLearner learner, List<LiveStep> tasks, DateTimeOffset now)
    {
        PracticalExamEnd? end = learner.HandedInAt is not null ? PracticalExamEnd.HandIn
            : learner.ClosesAt <= now ? PracticalExamEnd.TimeUp
            : null;
        bool isAllDone = tasks.Count > 0 && tasks.All(task => task.Cell == LiveCell.Done);
        return new(learner, tasks, end is not null || isAllDone) { EndedBy = end };
    }

    /// <summary>What is right shows once a quiz is handed in. One that was opened again has grades before that.</summary>
    private static List<LiveStep> Shown(LiveLearner learner, List<LiveStep> questions) => learner.HandedInAt is not null
        ? questions
        : questions.ConvertAll(step => step.Cell is LiveCell.Right or LiveCell.Partly or LiveCell.Wrong ? step with { Cell = LiveCell.Answered } : step);

    /// <summary>The questions in their fixed order or that of the course, where everybody is asked the same ones, if only in an order of their own; else null.</summary>
    private static List<string>? AskedOfAll(List<LiveWork> works, QuizPlan plan, CourseContent content)
    {
        var all = works.SelectMany(work => work.Steps).Select(step => step.Key).ToHashSet(StringComparer.Ordinal);
        if (works.Exists(work => work.Steps.Count > 0 && work.Steps.Count < all.Count)) return null;
        var order = plan.FixedOrder ? plan.Picked : content.Full.Questions.Select(question => question.Id);
        var known = order.Where(all.Contains).ToList();
        return [.. known, .. all.Except(known).Order(StringComparer.Ordinal)];
    }

    private static async ValueTask<Dictionary<Guid, List<LiveStep>>> QuestionsAsync(IReadTransaction state, List<Guid> attempts) =>
        (await LiveReads.TracesAsync(state, attempts)).GroupBy(trace => trace.Attempt).ToDictionary(
            attempt => attempt.Key,
            attempt => attempt.Select(trace => new LiveStep(trace.QuestionId, trace.FirstAt, trace.LastAt, CellOf(trace))).ToList());

    private static LiveCell CellOf(AnswerTrace trace)
    {
        if (!trace.IsAnswered) return LiveCell.Open;
        if (trace.Share is not { } share) return LiveCell.Answered;
        var earned = Fraction.Parse(share);
        return earned == Fraction.One ? LiveCell.Right : earned == Fraction.Zero ? LiveCell.Wrong : LiveCell.Partly;
    }

    private static async ValueTask<Dictionary<Guid, List<LiveStep>>> TasksAsync(IReadTransaction state, List<Guid> evaluations) =>
        (await LiveReads.VerdictsAsync(state, evaluations)).ToDictionary(
            verdict => verdict.Key,
            verdict => VerdictJson.ReadVerdict(verdict.Value).Tasks.Select(task => new LiveStep(task.Id, task.DoneAt, task.DoneAt, CellOf(task.State))).ToList());

    private static LiveCell CellOf(TaskState state) => state switch
    {
        TaskState.Done => LiveCell.Done,
        TaskState.Holding => LiveCell.Holding,
        TaskState.Broken => LiveCell.Broken,
        TaskState.NotGradable => LiveCell.NotGradable,
        _ => LiveCell.Open,
    };

    /// <summary>What was read of everybody's work, for as long as it is all that there is.</summary>
    private sealed class KnownSteps
    {
        private Dictionary<WorkMark, List<LiveStep>> _steps = [];

        public LiveRoll? Roll { get; set; }

        public async ValueTask ReadAsync(List<LiveLearner> learners, Func<List<Guid>, ValueTask<Dictionary<Guid, List<LiveStep>>>> read)
        {
            var marks = learners.Select(learner => learner.Mark).OfType<WorkMark>().Distinct().ToList();
            var missing = marks.Where(mark => !_steps.ContainsKey(mark)).Select(mark => mark.Id).ToList();
            Dictionary<Guid, List<LiveStep>> added = missing.Count == 0 ? [] : await read(missing);
            _steps = marks.ToDictionary(mark => mark, mark => _steps.GetValueOrDefault(mark) ?? added.GetValueOrDefault(mark.Id) ?? []);
        }

        /// <summary>Null where there is nothing to be read of a learner's work.</summary>
        public List<LiveStep>? Of(LiveLearner learner) => learner.Mark is { } mark ? _steps.GetValueOrDefault(mark) : null;
    }
}
