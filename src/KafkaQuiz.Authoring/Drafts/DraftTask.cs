using KafkaQuiz.Authoring.Recording;

namespace KafkaQuiz.Authoring.Drafts;

internal sealed record DraftHint(WrittenCheck? When, LocalizedText Say, decimal? Share = null);

/// <summary>A task of a <see cref="LabDraft"/>.</summary>
internal sealed record DraftTask(string Id)
{
    public decimal? Points { get; init; }

    public LocalizedText? Ask { get; init; }

    public string? After { get; init; }

    /// <summary><c>mode: edge</c>.</summary>
    public bool StaysDone { get; init; }

    public bool AnswersLater { get; init; }

    public bool ShowsRequirements { get; init; }

    public WrittenCheck? Check { get; init; }

    /// <summary>When it earns although the tasks before it are open.</summary>
    public WrittenCheck? IndependentWhen { get; init; }

    public IReadOnlyList<DraftHint> Hints { get; init; } = [];

    /// <summary>The checks that must all hold.</summary>
    public List<WrittenCheck> Parts => Check?.ListParts() ?? [];

    public DraftTask WithCheck(WrittenCheck added) => this with { Check = Check?.And(added) ?? added };

    /// <summary>Replaces one of its <see cref="Parts"/>, or drops it for null. A check that was to be found out stays so.</summary>
    public DraftTask WithPart(int index, WrittenCheck? part) =>
        this with { Check = Check!.Replace(index, Parts[index].IsToFindOut ? part?.ToFindOut() : part) };

    /// <summary>Adds a paragraph to its text, in each language that it has.</summary>
    public DraftTask WithParagraph(LocalizedText paragraph)
    {
        var (ko, en) = ($"{Ask!.Ko.TrimEnd()}\n\n{paragraph.Ko}", $"{Ask.En.TrimEnd()}\n\n{paragraph.En}");
        return this with { Ask = Ask.IsSame ? LocalizedText.Same(LabSyntax.IsKorean(Ask.Ko) ? ko : en) : new(ko, en) };
    }

    /// <summary>Replaces the text of the hint with the same condition, or adds one.</summary>
    public DraftTask WithHint(WrittenCheck? condition, LocalizedText text)
    {
        var hints = Hints.ToList();
        int existing = hints.FindIndex(hint => hint.When?.Fingerprint == condition?.Fingerprint);

        // A learner gets the first hint that fits, so the general one goes last, and those that decide a share stay first.
        if (existing >= 0) hints[existing] = hints[existing] with { Say = text };
        else hints.Insert(condition is null ? hints.Count : hints.FindLastIndex(hint => hint.Share is not null) + 1, new(condition, text));
        return this with { Hints = hints };
    }

    /// <summary>Adds a hint that shows only if none of the other conditions fits, so that their shares still apply.</summary>
    public DraftTask WithLastHint(WrittenCheck condition, LocalizedText text)
    {
        int place = Hints.TakeWhile(hint => hint.When is not null).Count();
        return this with { Hints = [.. Hints.Take(place), new(condition, text), .. Hints.Skip(place)] };
    }
}
