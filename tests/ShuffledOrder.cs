using System.Globalization;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCaseOrderer(typeof(KafkaQuiz.Tests.ShuffledOrder))]

namespace KafkaQuiz.Tests;

/// <summary>
/// Shuffles the tests of each class for <c>./test --shuffle</c>. xunit varies the order of classes from run to run, but not the order
/// within a class, whose tests share fixtures.
/// </summary>
public sealed class ShuffledOrder : ITestCaseOrderer
{
    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase
    {
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_SEED") is not { Length: > 0 } seed)
            return DefaultTestCaseOrderer.Instance.OrderTestCases(testCases);

        var shuffled = testCases.OrderBy(test => test.TestCaseDisplayName, StringComparer.Ordinal).ToArray();
        new Random(int.Parse(seed, CultureInfo.InvariantCulture)).Shuffle(shuffled);
        return shuffled;
    }
}
