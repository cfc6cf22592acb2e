using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Labs.Checks;

internal static class AccessCheck
{
    public static CheckVerdict Evaluate(Access check, Scene scene)
    {
        var expected = AccessWords.Expect(check);
        if (!Scene.TryRead(scene.Now.Security, "security", expected, out var reading, out var unknown)) return unknown;

        var security = reading.Value!;
        if (check.IsForEvery) return EveryAccessCheck.Evaluate(check, security, expected, reading.Source);

        var name = NameRange.Literal(check.Name);
        var missing = check.May.Where(operation => !security.AlwaysAllows(check.User, operation, check.Type, name)).ToList();
        var excess = check.MayNot.Where(operation => security.EverAllows(check.User, operation, check.Type, name)).ToList();

        var required = check.May.Select(operation => Measure(check, operation, isAllowed: !missing.Contains(operation), wanted: true));
        var forbidden = check.MayNot.Select(operation => Measure(check, operation, isAllowed: excess.Contains(operation), wanted: false));
        var resource = AccessWords.Describe(check);
        var observed = missing.Count + excess.Count == 0
            ? AccessWords.Report(check, resource, check.May, check.MayNot)
            : AccessWords.Report(check, resource, excess, missing);
        return CheckVerdict.Of(required.Concat(forbidden), expected, observed, reading.Source);
    }

    private static Measurement? Measure(Access check, AclOperation operation, bool isAllowed, bool wanted) =>
        new Subject(SubjectKind.User, check.User).Truth(Quantities.Access($"{operation}", $"{check.Type}:{check.Name}"), isAllowed, wanted);
}
