using KafkaQuiz.EndToEnd.Journeys;
using Xunit.Sdk;
using Xunit.v3;

namespace KafkaQuiz.EndToEnd.Support;

/// <summary>Starts the journeys that take minutes before all other tests, so that the run does not end with one of them alone.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly string[] LongJourneys = [nameof(WholeCourseTests), nameof(TermJourneyTests), nameof(ProgramVerdictTests)];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection => [.. testCollections.OrderByDescending(collection => IsLong(collection))];

    private static bool IsLong(ITestCollection collection) =>
        LongJourneys.Any(name => collection.TestCollectionDisplayName.Contains(name, StringComparison.Ordinal));
}
