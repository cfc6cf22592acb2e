using System.Text;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Korean;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Somebody who reads a verdict. It turns a <see cref="Phrase"/> into that reader's sentence.</summary>
/// <param name="MaySee">Whether the reader may see the value of a slot, given its kind and key.</param>
internal sealed record TemplateReader(Func<SlotKind, string, bool> MaySee)
{
    private static readonly LocalizedText earlierTask = new("이전 단계", "the earlier task");

    /// <summary>A lab's author sees every value.</summary>
    public static TemplateReader Author { get; } = new((_, _) => true);

    /// <summary>Sees no slot's value.</summary>
    public static TemplateReader Stranger { get; } = new((_, _) => false);

    /// <summary>Changes the words of every sentence in this flow of control, so that tests can show that nothing depends on them.</summary>
    public static AsyncLocal<Func<string, string>?> Rewording { get; } = new();

    /// <summary>The tasks as the reader's page numbers them. Any other is called "the earlier task".</summary>
    public IReadOnlyList<LabTask> Tasks { get; init; } = [];

    /// <summary>Replaces the names within a value, such as those that the reader has yet to find; null to keep them.</summary>
    public Func<string, string>? MaskNames { get; init; }

    public LocalizedText Render(Phrase phrase) => new(Render(phrase.Ko, Language.Ko), Render(phrase.En, Language.En));

    public string Render(Wording wording, Language language)
    {
        var reword = Rewording.Value;
        var sentence = new StringBuilder();
        foreach (var part in Resolve(wording))
        {
            string text = part.Kind switch
            {
                PartKind.Value => Mask(part.Text),
                PartKind.Particle => Particle.Fit(sentence.ToString(), part.Text),
                PartKind.Task => NameTask(part.Text).In(language),
                PartKind.Copula => Particle.Fit(sentence.ToString(), "이어야")[..^1],
                PartKind.Must => language == Language.Ko ? "야 합니다." : "must",
                PartKind.MustNot => language == Language.Ko ? "서는 안 됩니다." : "must not",
                _ => part.Text,
            };
            sentence.Append(reword is null || part.Kind == PartKind.Value ? text : reword(text));
        }

        return sentence.ToString();
    }

    /// <summary>Whether the value of a slot is left out for this reader.</summary>
    public bool HidesValue(Phrase phrase) => HidesValue(phrase.Ko) || HidesValue(phrase.En);

    /// <summary>The values that this reader would see, without the words around them.</summary>
    public IEnumerable<string> ListValues(Wording wording) =>
        Resolve(wording).Where(part => part.Kind == PartKind.Value).Select(part => Mask(part.Text));

    private bool HidesValue(Wording wording) =>
        wording.Parts.Any(part => part.Slot is { } slot && (!Shows(slot) || HidesValue(slot.Shown)));

    private bool Shows(Slot slot) => slot.Kind == SlotKind.Whole ? !HidesValue(slot.Shown) : MaySee(slot.Kind, slot.Key);

    private IEnumerable<WordingPart> Resolve(Wording wording)
    {
        foreach (var part in wording.Parts)
        {
            if (part.Slot is not { } slot)
            {
                yield return part;
                continue;
            }

            foreach (var inner in Resolve(Shows(slot) ? slot.Shown : slot.Hidden)) yield return inner;
        }
    }

    private string Mask(string value) => MaskNames is null ? value : MaskNames(value);

    private LocalizedText NameTask(string id)
    {
        int number = Tasks.TakeWhile(task => task.Id != id).Count() + 1;
        return number > Tasks.Count ? earlierTask : new($"{number}단계", $"task {number}");
    }
}
