using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Protocol;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ClientQuotaCheck
{
    /// <summary>The rate that is measured where no quota applies.</summary>
    public const long Unlimited = long.MaxValue;

    /// <summary>For a quota on the right client that has a wrong rate, or the right rate and is overridden by another quota.</summary>
    private const double NearMiss = 0.4;

    public static CheckVerdict Evaluate(ClientQuota check, Scene scene)
    {
        if (check.IsAsSet) return EvaluateAsSet(check, scene);

        var wanted = Words.Condition(check.Rate);
        var client = DescribeClient(check);
        var limit = check.Key == ClientQuota.ProducerByteRate
            ? Words.Text("쓰기 한도", "write limit")
            : Words.Text("읽기 한도", "read limit");
        var expected = Words.Sentence(
            $"{client.Ko}에 적용되는 {limit.Ko}(바이트/초)가 {Words.MustBe(wanted.Ko)}",
            $"the {limit.En} of {client.En}, in bytes per second, {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Quotas, "quotas", expected, out var reading, out var unknown)) return unknown;

        var applicable = ListApplicable(check, reading.Value?.Quotas ?? []);
        var quota = applicable.FirstOrDefault();
        var observed = quota is null
            ? Words.Sentence($"{client.Ko}에는 {limit.Ko}가 없습니다.", $"{client.En} has no {limit.En}.")
            : Words.Sentence(
                $"{client.Ko}의 {limit.Ko}는 초당 {Words.Number(quota.Rate)}바이트입니다({Owner(quota)}).",
                $"the {limit.En} of {client.En} is {Words.Many(quota.Rate, "byte")} per second ({Owner(quota)}).");
        var subject = new Subject(SubjectKind.Cluster, $"{check.User}/{check.ClientId}");
        var measured = subject.Number(Quantities.Quota(check.Key), quota?.Rate ?? Unlimited, check.Rate);
        var verdict = CheckVerdict.Of(measured, expected, observed, reading.Source);
        bool isNearMiss = !measured.IsMet && applicable.Exists(own =>
            own.ClientId == (check.ClientId ?? QuotaEntity.Default) && (own == quota || check.Rate.Holds(own.Rate)));
        return isNearMiss ? verdict with { Credit = NearMiss } : verdict;
    }

    public static IEnumerable<QuotaEntity> ListEntities(ClientQuota check) =>
        check.IsAsSet ? [ReadEntity(check)] : QuotaEntity.ListByPrecedence(check.User, check.ClientId);

    private static CheckVerdict EvaluateAsSet(ClientQuota check, Scene scene)
    {
        var entity = ReadEntity(check);
        string owner = DescribeEntity(entity.User, entity.ClientId);
        var wanted = Words.Condition(check.Rate);
        var expected = check.Rate == new NumberCondition(AtLeast: 1)
            ? Words.Text($"{owner}에 {check.Key} 쿼터가 설정되어 있어{Must}", $"The quota {check.Key} {Must} be set for {owner}.")
            : Words.Text(
                $"{owner}에 설정한 {check.Key} 쿼터가 {Words.MustBe(wanted.Ko)}", $"The quota {check.Key} of {owner} {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Quotas, "quotas", expected, out var reading, out var unknown)) return unknown;

        var subject = new Subject(SubjectKind.Cluster, owner);
        if (ListApplicable(check, reading.Value?.Quotas ?? []) is not [var quota, ..])
        {
            var none = Words.Text($"{owner}에는 {check.Key} 쿼터가 없습니다.", $"No quota {check.Key} is set for {owner}.");
            return CheckVerdict.Of(subject.Missing(Quantities.Quota(check.Key)), expected, none, reading.Source);
        }

        var observed = Words.Text(
            $"{owner}의 {check.Key} 쿼터는 {Words.Number(quota.Rate)}입니다.",
            $"The quota {check.Key} of {owner} is {Words.Number(quota.Rate)}.");
        var measured = subject.Number(Quantities.Quota(check.Key), quota.Rate, check.Rate);
        var verdict = CheckVerdict.Of(measured, expected, observed, reading.Source);
        return measured.IsMet ? verdict : verdict with { Credit = NearMiss };
    }

    private static QuotaEntity ReadEntity(ClientQuota check)
    {
        static string? ReadName(string? name) => name switch { "" => null, ClientQuota.DefaultName => QuotaEntity.Default, _ => name };
        return new(ReadName(check.User), ReadName(check.ClientId));
    }

    private static Phrase DescribeClient(ClientQuota check)
    {
        var client = check.ClientId is { } id
            ? Words.Text($"{id} 클라이언트", $"client {id}")
            : Words.Text("개별 쿼터가 없는 클라이언트", "a client without its own quota");
        return check.User == ClientQuota.Anonymous
            ? client
            : Words.Text($"{check.User} 사용자의 {client.Ko}", $"{client.En} (user {check.User})");
    }

    private static string Owner(QuotaSeen quota) => DescribeEntity(quota.User, quota.ClientId);

    /// <summary>The first is in force.</summary>
    private static List<QuotaSeen> ListApplicable(ClientQuota check, IReadOnlyList<QuotaSeen> quotas) => ListEntities(check)
        .SelectMany(entity => quotas.Where(quota => quota.Key == check.Key && new QuotaEntity(quota.User, quota.ClientId) == entity))
        .ToList();

    /// <summary>Where the limit comes from, such as <c>user=&lt;default&gt;</c>.</summary>
    private static string DescribeEntity(string? user, string? clientId)
    {
        (string Type, string? Name)[] parts = [(QuotaEntity.UserType, user), (QuotaEntity.ClientIdType, clientId)];
        return string.Join(", ", parts
            .Where(part => part.Name is not null)
            .Select(part => $"{part.Type}={(part.Name == QuotaEntity.Default ? ClientQuota.DefaultName : part.Name)}"));
    }
}
