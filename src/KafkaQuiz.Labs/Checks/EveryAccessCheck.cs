using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Labs.Checks;

/// <summary><c>access</c> with <c>every</c>: judges all names that a resource could have, and says on which the rule is broken.</summary>
internal static class EveryAccessCheck
{
    private const int MaxNamed = 4;

    public static CheckVerdict Evaluate(Access check, SecuritySeen security, Phrase expected, Source source)
    {
        var user = new Subject(SubjectKind.User, check.User);
        if (security.Acls.Count > NameRange.MaxAcls)
        {
            var tooMany = Words.Text(
                $"ACL이 {NameRange.MaxAcls}개를 넘어 권한의 범위를 판정할 수 없습니다. 필요 없는 ACL을 지우세요.",
                $"There are more than {NameRange.MaxAcls} ACLs, too many to judge what they cover. Remove those that are not needed.");
            return CheckVerdict.Of([user.Truth(Quantities.AclsCanBeJudged, observed: false, wanted: true)], expected, tooMany, source);
        }

        var whole = NameRange.Prefix(check.Prefix);
        var exceptions = check.Except.Select(NameRange.Literal).Concat(check.ExceptPrefixes.Select(NameRange.Prefix)).ToList();
        var parts = whole.Split(security.Acls, check.Type).FindAll(part => !exceptions.Exists(exception => exception.Contains(part)));
        var excess = FindFaults(parts, check.MayNot, (operation, part) => security.EverAllows(check.User, operation, check.Type, part));
        var missing = FindFaults(parts, check.May, (operation, part) => !security.AlwaysAllows(check.User, operation, check.Type, part));

        if (excess.Count + missing.Count == 0)
        {
            var met = Measure(new(whole, check.May), isAllowed: true, wanted: true)
                .Concat(Measure(new(whole, check.MayNot), isAllowed: false, wanted: false));
            return CheckVerdict.Of(met, expected, AccessWords.Report(check, AccessWords.Describe(check), check.May, check.MayNot), source);
        }

        // Each fault is measured by its own names, so that an instructor who accepts one prefix does not accept a wildcard too.
        var measured = excess.SelectMany(fault => Measure(fault, isAllowed: true, wanted: false))
            .Concat(missing.SelectMany(fault => Measure(fault, isAllowed: false, wanted: true)));
        return CheckVerdict.Of(measured, expected, Report(check, excess, missing), source);

        IEnumerable<Measurement?> Measure(Finding found, bool isAllowed, bool wanted) => found.Operations.Select(operation =>
        {
            string resource = $"{check.Type}:{(found.Names.IsPrefix ? "prefix" : "name")}:{found.Names.Name}";
            return user.Truth(Quantities.Access($"{operation}", resource), isAllowed, wanted);
        });
    }

    /// <summary>Leaves out a part whose fault only repeats that of a prefix around it.</summary>
    private static List<Finding> FindFaults(
        List<NameRange> parts, IReadOnlyList<AclOperation> operations, Func<AclOperation, NameRange, bool> isWrong)
    {
        var faults = parts.Select(part => new Finding(part, [.. operations.Where(operation => isWrong(operation, part))]))
            .Where(fault => fault.Operations.Count > 0)
            .ToList();
        return faults.FindAll(fault => !faults.Exists(wider =>
            wider.Names != fault.Names && wider.Names.Contains(fault.Names) && fault.Operations.All(wider.Operations.Contains)));
    }

    private static Phrase Report(Access check, List<Finding> excess, List<Finding> missing)
    {
        var sentences = excess.Select(fault => AccessWords.Report(check, Describe(fault), fault.Operations, denied: []))
            .Concat(missing.Select(fault => AccessWords.Report(check, Describe(fault), allowed: [], fault.Operations)))
            .ToList();
        int more = sentences.Count - MaxNamed;
        return more <= 0
            ? Words.Join(sentences)
            : Words.Join(sentences.Take(MaxNamed).Append(Words.Text($"이 밖에도 {more}건이 더 있습니다.", $"The list goes on with {more} more.")));

        Phrase Describe(Finding fault) => AccessWords.Describe(check.Type, fault.Names);
    }

    private sealed record Finding(NameRange Names, IReadOnlyList<AclOperation> Operations);
}
