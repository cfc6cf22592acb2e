using Xunit.Runner.Common;
using Xunit.Sdk;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>An imaginary test, on which xunit's own filters show what a command line would run.</summary>
/// <param name="method">Its name.</param>
/// <param name="className">Its class, without the namespace.</param>
/// <param name="traits">Each as <c>NAME=VALUE</c>.</param>
internal sealed class FilteredTest(string method, string className, params string[] traits) : ITestCaseMetadata
{
    public string? TestClassName => $"{TestClassNamespace}.{className}";
    public string? TestClassNamespace => "App";
    public string? TestClassSimpleName => className;
    public string? TestMethodName => method;
    public string TestCaseDisplayName => method;
    public string UniqueID => method;

    public IReadOnlyDictionary<string, IReadOnlyCollection<string>> Traits => traits
        .Select(trait => trait.Split('='))
        .GroupBy(pair => pair[0], pair => pair[1])
        .ToDictionary(values => values.Key, IReadOnlyCollection<string> (values) => [.. values]);

    public bool Explicit => false;
    public string? SkipReason => null;
    public string? SourceFilePath => null;
    public int? SourceLineNumber => null;
    public int? TestClassMetadataToken => null;
    public int? TestMethodArity => null;
    public int? TestMethodMetadataToken => null;
    public string[]? TestMethodParameterTypesVSTest => null;
    public string? TestMethodReturnTypeVSTest => null;

    /// <summary>The names of the tests that the command line's <c>-filter</c> options select, separated by spaces.</summary>
    public static string Select(IEnumerable<FilteredTest> tests, string commandLine)
    {
        var filters = new XunitFilters();
        string[] words = commandLine.Split(' ');
        foreach (var (option, query) in words.Zip(words.Skip(1)))
        {
            if (option == "-filter") filters.AddQueryFilter(query);
        }

        return string.Join(' ', tests.Where(test => filters.Filter("App", test)).Select(test => test.TestMethodName));
    }
}
