using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Mistakes;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>
/// Divides a recording between its two stored texts. The lab's YAML is the truth about the lab and its finished tasks, so the form shows
/// and changes that. The recording keeps the work, the evidence, and which rows the author has decided on.
/// </summary>
internal static partial class StoredRecording
{
    /// <param name="json">From <see cref="ToJson"/>, or of an earlier release, which also stored the texts.</param>
    /// <param name="yaml">It may have errors.</param>
    public static LabRecording Read(string json, string yaml)
    {
        var recording = LabRecording.Parse(json);
        if (LabDraft.Read(yaml) is not { } saved) return recording;

        recording = recording with { IsInKorean = IsTranslated(saved) ? ShowsKorean(recording) : null };
        recording = recording with
        {
            Title = ChooseLanguage(saved.Title, recording) ?? recording.Title,
            Section = saved.Section ?? recording.Section,
            Minutes = saved.Minutes ?? recording.Minutes,
            EarnsForOwnWork = saved.EarnsForOwnWork,
        };

        // While a task is recorded again, none is finished.
        if (recording.Replaced is null) recording = ReadTasks(recording, saved);
        bool isAsTyped = recording.Page.Length > 0 && IsSame(saved.Page, new RecordedLab(recording.Settle()).WritePage());
        return isAsTyped || saved.Page is null ? recording : recording with { Page = ReadPage(recording, saved) };
    }

    /// <summary>The lab's text with a change of its recording.</summary>
    /// <returns>Null if there is a change, and the text is no YAML map.</returns>
    public static string? WriteYaml(string yaml, LabRecording before, LabRecording after)
    {
        var (old, next) = (new RecordedLab(before.Settle()).ToDraft(), new RecordedLab(after.Settle()).ToDraft());
        if (LabDraft.Read(yaml) is not { } saved) return LabWriter.Write(old) == LabWriter.Write(next) ? yaml : null;

        var own = saved.Variables.ExceptBy(old.Variables.Select(variable => variable.Name), variable => variable.Name).ToList();
        own.AddRange(ListOwnMarks(saved));
        (old, next) = (WithVariables(old, own), WithVariables(next, own));

        // The page also changes with its list of names, which must not rewrite a page that was written in the YAML.
        bool losesVariable = old.Variables.Except(next.Variables).Any();
        if (after.Page == before.Page && !losesVariable && !IsSame(saved.Page, old.Page!.Ko)) next = next with { Page = old.Page };
        string written = LabWriter.Write(yaml, old, next);
        if (!losesVariable || LabDraft.Read(written) is null) return written;

        // Hints from an earlier test and the other language may use a variable that is gone now, or stands for another name.
        var renamed = new RenamedVariables(old.Variables, next.Variables);
        return LabWriter.Change(written, lab => renamed.ApplyToTranslation(GeneratedHints.RemoveFrom(lab), ShowsKorean(before)));
    }

    /// <summary>
    /// The recording without what the YAML has. A text stays only if it was typed otherwise than the YAML can say, as one with a
    /// placeholder is, and it is shown only for as long as it leads to the YAML's. The title stays to tell the form's language.
    /// </summary>
    public static string ToJson(LabRecording recording, string yaml)
    {
        if (LabDraft.Read(yaml) is not { } saved) return recording.ToJson();

        var (names, blank) = (RecordedLab.FindNames(recording), new LabRecording("", "", recording.Brokers));
        var rest = recording with
        {
            Section = blank.Section,
            Minutes = blank.Minutes,
            EarnsForOwnWork = blank.EarnsForOwnWork,
            Page = ReadPage(recording, saved) == recording.Page ? "" : recording.Page,
        };
        foreach (var (number, task) in ListFinished(recording, saved))
        {
            var part = recording.Parts[number];
            string typed = ReadText(task.Ask, recording, names) == part.Ask ? "" : part.Ask;
            rest = rest.WithPart(number, part.WithTextsOf(new() { Ask = typed, Questions = part.Questions }));
        }

        return rest.ToJson();
    }

    private static LabRecording ReadTasks(LabRecording recording, LabDraft saved)
    {
        var (stored, names, finished) = (recording, RecordedLab.FindNames(recording), ListFinished(recording, saved).ToList());
        foreach (var (number, task) in finished)
        {
            var part = recording.Parts[number];
            bool fitsForm = task.Points is >= 1 and <= LabRecording.MaxPoints && decimal.IsInteger(task.Points.Value);
            recording = recording.WithPart(number, part with
            {
                Ask = part.Ask.Length > 0 ? part.Ask : ReadText(task.Ask, recording, names),
                Points = fitsForm ? (int)task.Points!.Value : part.Points,
                ShowsRequirements = task.ShowsRequirements,
            });
        }

        var lab = new RecordedLab(recording);
        foreach (var (number, task) in finished)
        {
            bool isOutdated = stored.Parts[number].Ask.Length > 0 && !IsSame(task.Ask, lab.WriteAsk(lab.Tasks[number - 1]));
            if (isOutdated && ReadText(task.Ask, recording, names) is { Length: > 0 } text)
            {
                recording = recording.WithPart(number, recording.Parts[number] with { Ask = text });
                lab = new RecordedLab(recording);
            }

            if (task.Check is not null)
                (recording, lab) = new WrittenTask(task.Check.ListRequirements(), names).ApplyTo(recording, lab, number);
        }

        return recording;
    }

    private static IEnumerable<(int Number, DraftTask Task)> ListFinished(LabRecording recording, LabDraft saved) =>
        from number in Enumerable.Range(1, recording.Replaced is null ? Math.Max(0, recording.Open - 1) : 0)
        let task = saved.FindTask(RecordedTask.IdOf(number))
        where task is not null
        select (number, task);

    /// <summary>A lab without an introduction has its title as its page.</summary>
    private static string ReadPage(LabRecording recording, LabDraft saved)
    {
        string page = ReadText(saved.Page, recording, RecordedLab.FindNames(recording.Settle()));
        return page == ChooseLanguage(saved.Title, recording) ? "" : page;
    }

    /// <summary>A text as its author would have typed it.</summary>
    private static string ReadText(LocalizedText? written, LabRecording recording, LabNames names)
    {
        string text = ListOfNames().Replace((ChooseLanguage(written, recording) ?? "").Trim(), "");
        return names.ToAuthorsNames(OwnMark().Replace(text, "{$0"));
    }

    private static string? ChooseLanguage(LocalizedText? written, LabRecording recording) =>
        ShowsKorean(recording) ? written?.Ko : written?.En;

    /// <summary>Of two languages, the form has that in which the title was typed before the lab was translated.</summary>
    private static bool ShowsKorean(LabRecording recording) => recording.IsInKorean ?? LabSyntax.IsKorean(recording.Title);

    private static bool IsTranslated(LabDraft saved) =>
        saved.Tasks.Select(task => task.Ask).Append(saved.Page).Append(saved.Title).Any(text => text is { IsSame: false });

    private static IEnumerable<DraftVariable> ListOwnMarks(LabDraft saved) =>
        from text in saved.Tasks.Select(task => task.Ask).Append(saved.Page)
        from mark in OwnMark().Matches($"{text?.Ko}\n{text?.En}")
        select new DraftVariable(mark.Groups[1].Value);

    private static bool IsSame(LocalizedText? written, string text) =>
        written?.Ko.Trim() == text.Trim() || written?.En.Trim() == text.Trim();

    /// <summary>The recorder escapes every brace, but the author may use her own variables in a text.</summary>
    private static LabDraft WithVariables(LabDraft lab, List<DraftVariable> own)
    {
        string Unescape(string text) => LabDraft.Unescape(text, own);
        return lab with
        {
            Page = lab.Page?.Select(Unescape),
            Tasks = [.. lab.Tasks.Select(task => task with { Ask = task.Ask?.Select(Unescape) })],
        };
    }

    [GeneratedRegex(@"\n\n((이 실습에서 )?사용할 이름|Your name for it|Your names in this lab): ((토픽|그룹|topic|group) `\{\w+\}`(, )?)+\z")]
    private static partial Regex ListOfNames();

    /// <summary>What only the YAML can say, so the form shows it as it is: a formula, a raw value, or a name within a longer one.</summary>
    [GeneratedRegex(@"(?<!\{)\{(=[^{}]+|\w+:raw|\w+(?=\}\.?[A-Za-z0-9_-]))\}")]
    private static partial Regex OwnMark();
}
