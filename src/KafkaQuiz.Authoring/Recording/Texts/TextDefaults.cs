using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Proposals;

namespace KafkaQuiz.Authoring.Recording.Texts;

/// <summary>
/// Loosens a row where the task's text leaves the learner a choice. An author has to pick some number, but it is required only if the
/// text states or implies it. While there is no text, a row requires what was done.
/// </summary>
internal static class TextDefaults
{
    /// <summary>The least that "a few" or a plural can mean.</summary>
    private const int Several = 2;

    private static readonly LocalizedText notAsked = new("할 일에 없는 내용입니다", "Your text does not ask for this");
    private static readonly LocalizedText noValue = new("할 일에 값이 정해져 있지 않습니다", "Your text leaves the value open");
    private static readonly LocalizedText asInText = new("할 일에 적힌 값을 따릅니다", "It follows the value in your text");

    /// <summary>Unticks a row that describes something which the author did, but the text does not ask for.</summary>
    public static ProposedCheck OnlyIf(this ProposedCheck row, bool isAsked, StateChange change)
    {
        if (!change.HasText || !row.IsRecommended) return row;
        return isAsked ? row with { IsStated = true } : row with { IsRecommended = false, Reason = notAsked };
    }

    public static ProposedCheck WithOpenValue(this ProposedCheck row, CheckChoice choice) => row with { Default = choice, Reason = noValue };

    public static ProposedCheck WithStatedValue(this ProposedCheck row, Amount amount) =>
        row with { Default = CheckChoice.Of(amount), Reason = asInText };

    /// <param name="total">The row that counts a topic's records, including older ones.</param>
    /// <param name="change">The task.</param>
    public static ProposedCheck ForRecords(ProposedCheck total, StateChange change, TopicView topic)
    {
        if (!change.HasText) return total;
        var text = change.Text;
        long written = RecordNeeds.Written(change, topic);
        Amount Sending(long records) => Amount.AtLeast(total.Amount!.Number - written + records);

        bool hasOtherNumber = text.Count(Noun.Unknown).Count > 0;
        if (text.Count(Noun.Records) is { Count: > 0 } stated)
        {
            long sum = stated.Sum() + (text.IsVague ? 1 : 0);
            bool isWhole = !hasOtherNumber && !text.IsPerItem;
            return isWhole && sum > 0 && sum < written ? total.WithStatedValue(Sending(sum)) : total with { IsStated = true };
        }

        if (IsDictated(change, topic)) return total with { IsStated = true };
        if (!text.IsVague && (hasOtherNumber || text.IsPerItem || text.IsAboutAll)) return total;
        long least = text.IsVague || text.HasPluralRecords ? Several : 1;
        return least < written ? total.WithOpenValue(CheckChoice.Of(Sending(least))) : total with { IsStated = true };
    }

    /// <param name="row">The row of a topic's partitions or replicas.</param>
    /// <param name="change">The task.</param>
    /// <param name="noun">Which of the two.</param>
    /// <param name="before">The number before the task; null for a new topic.</param>
    public static ProposedCheck ForSize(ProposedCheck row, StateChange change, Noun noun, int? before)
    {
        if (!change.HasText) return row;
        var (text, done) = (change.Text, row.Amount!.Number);
        var numbers = text.Numbers.Where(number => number.Noun == noun || number.Noun == Noun.Unknown).ToList();
        if (numbers.Where(number => number.Noun == noun).ToList() is [{ IsMinimum: true } least] && least.Value <= done
            && least.Value > (before ?? 0))
            return row.WithStatedValue(Amount.AtLeast(least.Value));
        if (numbers.Exists(number => number.Value == done || number.Value == done - before)) return row with { IsStated = true };

        string[] words = noun == Noun.Partitions
            ? ["partition", "파티션", "consumers", "parallel", "컨슈머", "병렬"]
            : ["replica", "rf", "copies", "broker", "toleran", "surviv", "복제", "레플리", "브로커", "장애"];
        bool isMentioned = text.Has(words) || new TaskText(change.Material).Has(words[0], noun == Noun.Partitions ? "파티션" : "복제");
        if (before is null && !isMentioned) return row.OnlyIf(false, change);

        // "From 3 partitions" says where the learner starts, not where they must end.
        bool hasTarget = numbers.Exists(number => number.Value != before) || text.ImpliesNumber || text.IsPerItem || text.IsAboutAll;
        bool isOpen = before is null ? text.IsVague || text.LeavesChoice : text.AsksForMore && done > before;
        long minimum = before + 1 ?? Several;
        return isOpen && !hasTarget && minimum <= done ? row.WithOpenValue(CheckChoice.Of(Amount.AtLeast(minimum))) : row;
    }

    /// <param name="row">The row of a group that has gained members.</param>
    /// <param name="change">The task.</param>
    /// <param name="before">Its members before the task.</param>
    public static ProposedCheck ForConsumers(ProposedCheck row, StateChange change, int before)
    {
        var (text, done) = (change.Text, row.Amount!.Number);
        long least = Math.Max(Several, before + 1);
        if (least > done) return row;

        var numbers = text.Numbers.Where(number => number.Noun is Noun.Consumers or Noun.Unknown).ToList();
        if (numbers is [{ IsMinimum: true, Value: var stated }] && stated >= least && stated <= done)
            return row.WithStatedValue(Amount.AtLeast(stated));
        if (numbers.Count > 0) return row with { IsStated = true };
        if (text.Has("more consumers than", "보다 많")) return row.WithOpenValue(CheckChoice.Of(Amount.AtLeast(done)));
        return text.AsksForSeveralConsumers ? row.WithOpenValue(CheckChoice.Of(Amount.AtLeast(least))) : row;
    }

    private static bool IsDictated(StateChange change, TopicView topic)
    {
        var values = change.NewRecords(topic).Select(record => record.Value).OfType<string>().SelectMany(RecordJson.ListValues).ToList();
        return values.Count > 0 && change.WithoutExamples().Dictates(values);
    }
}
