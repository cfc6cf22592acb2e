using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>
/// Checks of the byte rates that a task set or removed. They name the entity, not the effect: a default for all users overrides every
/// client id's quota, and would also pass for one user's.
/// </summary>
internal static class QuotaProposals
{
    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        var (before, after) = (change.Before.ByteRates, change.After.ByteRates);
        foreach (var quota in after.Except(before))
        {
            var (owner, key) = (DescribeOwner(quota), Code(quota.Key));
            ProposedCheck row = new(
                ToCheck(quota, Adjustable),
                Amount.Exactly(quota.Rate),
                new($"{owner.Ko}의 {key} 쿼터가 {ProposedCheck.Slot}입니다", $"The quota {key} of {owner.En} is {ProposedCheck.Slot}"));
            yield return SettingDefaults.Apply(row, change, quota.Key, null);
        }

        foreach (var quota in before.ExceptBy(after.Select(Identify), Identify))
        {
            var (owner, key) = (DescribeOwner(quota), Code(quota.Key));
            yield return new(
                new Not(ToCheck(quota, OneOrMore)),
                new($"{owner.Ko}의 {key} 쿼터가 삭제되었습니다", $"The quota {key} of {owner.En} is removed"));
        }
    }

    private static (string?, string?, string) Identify(QuotaSeen quota) => (quota.User, quota.ClientId, quota.Key);

    private static ClientQuota ToCheck(QuotaSeen quota, NumberCondition rate)
    {
        static string? Name(string? name) => name == QuotaEntity.Default ? ClientQuota.DefaultName : name;
        return new(Name(quota.ClientId), Name(quota.User) ?? "", quota.Key, rate) { IsAsSet = true };
    }

    private static LocalizedText DescribeOwner(QuotaSeen quota)
    {
        var parts = new[] { DescribePart(quota.User, "사용자", "user"), DescribePart(quota.ClientId, "클라이언트", "client") }
            .OfType<LocalizedText>().ToList();
        return new(string.Join("와 ", parts.Select(part => part.Ko)), string.Join(" with ", parts.Select(part => part.En)));
    }

    private static LocalizedText? DescribePart(string? name, string ko, string en) => name switch
    {
        null => null,
        QuotaEntity.Default => new($"기본 {ko}", $"the default {en}"),
        _ => new($"{Code(name)} {ko}", $"{en} {Code(name)}"),
    };
}
