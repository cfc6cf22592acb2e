using KafkaQuiz.Authoring.Drafts;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A row that a lab's YAML requires, with the question which other ways are right for it.</summary>
internal sealed record RequiredRow(RecordedTask Task, DecidedCheck Row)
{
    /// <summary>Whether it requires more than the text says, and its author has not answered yet.</summary>
    public bool IsOpen { get; } = OtherWays.IsOpen(Row, Task);
}

/// <summary>A recorded lab as it would be published. Only the rows and texts that its YAML really has count.</summary>
internal sealed class RecordedDraft
{
    /// <param name="json">The stored recording.</param>
    /// <param name="yaml">The lab's text, which may have errors.</param>
    public RecordedDraft(string json, string yaml)
    {
        var (lab, saved) = (new RecordedLab(StoredRecording.Read(json, yaml).Settle()), LabDraft.Read(yaml));
        foreach (var task in lab.Tasks.SkipLast(1))
        {
            if (saved?.FindTask(task.Id) is not { Check: { } check, Ask: var ask }) continue;

            var written = new WrittenTask(check.ListRequirements(), lab.Names);
            var rows = task.Checks.FindAll(row => row.IsTicked && written.Has(row.Adjusted));
            if (UncoveredInput.List(task) is { Count: > 0 } typed) Uncovered.Add((task.Number, typed));
            Rows.AddRange(rows.Select(row => new RequiredRow(task, row)));

            List<string> texts = [ask?.Ko ?? "", ask?.En ?? ""];
            var conflicts = texts.SelectMany(text => rows.Select(row => task.Values.FindConflict(row, text)))
                .Append(texts.Contains(lab.WriteAsk(task)) ? task.Values.FindUnfilled() : null);
            if (conflicts.OfType<LocalizedText>().FirstOrDefault() is { } conflict)
                Conflicts.Add(new($"{task.Number}단계: {conflict.Ko}", $"Task {task.Number}: {conflict.En}"));
        }
    }

    public List<RequiredRow> Rows { get; } = [];

    /// <summary>Where a text contradicts its rows. The lab cannot be published while there is one.</summary>
    public List<LocalizedText> Conflicts { get; } = [];

    /// <summary>By task, what its author typed and no row requires.</summary>
    public List<(int Task, List<string> Typed)> Uncovered { get; } = [];

    public int OpenCount => Rows.Count(row => row.IsOpen);
}
