namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>Tells from what was saved where each learner is, who is stuck and what stops most. Pure.</summary>
internal static class LiveJudge
{
    /// <summary>Who does nothing new for so long is not at work; in an exam there is nowhere else to be.</summary>
    public static readonly TimeSpan Break = TimeSpan.FromHours(1);

    /// <summary>So many must be stopped before it says something of a question.</summary>
    private const int FewestStopped = 2;

    /// <param name="assignment">What they do.</param>
    /// <param name="works">Of every learner of the class.</param>
    /// <param name="keys">Ids of the questions or tasks that all are asked, in the order of the columns; null where each is asked others.</param>
    /// <param name="now">The server's time.</param>
    public static LiveBoard Board(Assignment assignment, IReadOnlyList<LiveWork> works, IReadOnlyList<string>? keys, DateTimeOffset now)
    {
        var pace = Pace.Of(works);
        var judged = works.OrderBy(work => work.Learner.StudentNumber, StringComparer.Ordinal).ThenBy(work => work.Learner.Name, StringComparer.Ordinal)
            .Select(work => (Work: work, Now: Judge(work, pace, assignment.Minutes > 0, now))).ToList();
        var places = keys?.Select((key, at) => (Key: key, At: at)).ToDictionary(one => one.Key, one => one.At, StringComparer.Ordinal);
        var shared = works.CountBy(work => work.Learner.Name, StringComparer.Ordinal).Where(name => name.Value > 1).Select(name => name.Key).ToHashSet(StringComparer.Ordinal);
        int width = keys?.Count ?? works.Max(work => (int?)work.Steps.Count) ?? 0;
        var rows = judged.Select((one, at) => Row(one.Work, one.Now, places, width, ((int)one.Now.State * works.Count) + at) with
        {
            EndsAt = assignment.Minutes > 0 && IsRunning(one.Now.State) ? one.Work.Learner.ClosesAt : null,
            HasNamesake = shared.Contains(one.Work.Learner.Name),
        }).OrderBy(row => row.Place).ToList();
        var columns = Enumerable.Range(0, width).Select(at => Column(keys?[at], rows.Select(row => row.Cells[at]))).ToList();
        var running = judged.Where(one => IsRunning(one.Now.State)).Select(one => one.Work.Learner.ClosesAt).Max();
        var closesAt = assignment.GetSittings().Find(sitting => sitting.IsOpen(now))?.EndsAt ?? assignment.ClosesAt;
        var endsAt = running ?? closesAt;
        return new(assignment, now, columns, rows, Worst(judged.SelectMany(one => one.Work.Steps.Zip(one.Now.Cells))), endsAt)
        {
            Works = works,
            RoomEndsAt = closesAt,
            Keys = keys,
        };
    }

    private static (LiveState State, TimeSpan Quiet, LiveCell[] Cells) Judge(LiveWork work, Pace pace, bool isExam, DateTimeOffset now)
    {
        var cells = work.Steps.Select(step => step.Cell).ToArray();
        if (work.Learner.StartedAt is not { } started) return (LiveState.NotBegun, default, cells);
        // An open task of an ended practical exam was not skipped: the learner may have tried it or never reached it.
        if (work.EndedBy is not null) return (LiveState.Finished, default, cells);
        int last = -1;
        int furthest = -1;
        for (int at = 0; at < cells.Length; at++)
        {
            if (work.Steps[at].LastAt is not { } changed) continue;
            furthest = at;
            if (last < 0 || changed >= work.Steps[last].LastAt) last = at;
        }

        // The next open one after the last answer; at the end, what was left out.
        int here = work.IsFinished ? -1 : Array.FindIndex(cells, last + 1, IsOpen);
        if (here < 0 && !work.IsFinished) here = Array.FindIndex(cells, IsOpen);
        for (int at = 0; at < (work.IsFinished ? cells.Length : furthest); at++)
            if (at != here && IsOpen(cells[at])) cells[at] = LiveCell.Skipped;
        if (work.IsFinished) return (LiveState.Finished, default, cells);

        var heard = last < 0 ? started : work.Steps[last].LastAt!.Value;
        var quiet = now - heard;
        // Whoever goes on with an attempt that was opened again has been quiet since long before that.
        var isStuck = here >= 0 && !(work.Learner.HandedInBefore >= heard) && pace.IsStuck(work.Steps[here].Key, quiet);
        // Whoever closed the page of a lab does not sit before it.
        var isAway = (quiet >= Break && !isExam) || (isStuck && work.Learner.OpenUntil <= now);
        var state = isAway ? LiveState.Away : isStuck ? LiveState.Stuck : LiveState.Working;
        if (here >= 0) cells[here] = state == LiveState.Stuck ? LiveCell.Stuck : LiveCell.Now;
        return (state, quiet, cells);
    }

    private static LiveRow Row(LiveWork work, (LiveState State, TimeSpan Quiet, LiveCell[] Cells) now, Dictionary<string, int>? places, int width, int place)
    {
        var cells = new LiveCell[width];
        for (int at = 0; at < now.Cells.Length; at++)
        {
            int column = places is null ? at : places.GetValueOrDefault(work.Steps[at].Key, -1);
            if (column >= 0) cells[column] = now.Cells[at];
        }

        return new(work.Learner.Member, work.Learner.Name, work.Learner.StudentNumber, now.State, cells)
        {
            Work = work.Learner.Work,
            Quiet = now.State == LiveState.Stuck ? (int)now.Quiet.TotalMinutes : null,
            MoreTime = work.Learner.MoreTime,
            EndedBy = work.EndedBy,
            Done = now.Cells.Count(cell => cell is LiveCell.Answered or LiveCell.Right or LiveCell.Partly or LiveCell.Wrong or LiveCell.Done),
            Place = place,
        };
    }

    private static LiveColumn Column(string? key, IEnumerable<LiveCell> cells)
    {
        var reached = cells.Where(cell => !IsOpen(cell)).ToList();
        return new(key, reached.Count(Stops), reached.Count);
    }

    private static LiveObstacle? Worst(IEnumerable<(LiveStep Step, LiveCell Cell)> steps) => (
        from step in steps
        where !IsOpen(step.Cell)
        group step.Cell by step.Step.Key into same
        let one = new LiveObstacle(same.Key, same.Count(Stops), same.Count())
        where one.Stopped >= FewestStopped
        orderby one.Stopped descending, one.Reached, one.Key
        select one).FirstOrDefault();

    private static bool IsRunning(LiveState state) => state is not (LiveState.NotBegun or LiveState.Finished);

    private static bool IsOpen(LiveCell cell) => cell == LiveCell.Open;

    private static bool Stops(LiveCell cell) => cell is LiveCell.Stuck or LiveCell.Skipped or LiveCell.Wrong or LiveCell.Broken;
}
