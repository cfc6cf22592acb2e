using System.Text.RegularExpressions;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>Who belongs to a class is decided in <c>Enrolments</c>. Other code may store, copy and show the time of a removal.</summary>
public sealed partial class EnrolmentRuleTests
{
    [Theory]
    [InlineData("KafkaQuiz.Data")]
    [InlineData("KafkaQuiz.Operations")]
    [InlineData("KafkaQuiz.Web")]
    public void Only_the_rule_tests_whether_a_member_was_removed(string project)
    {
        var pages = Directory.EnumerateFiles(Path.Combine(SourceTree.Root, "src", project), "*.razor", SearchOption.AllDirectories);
        var tests =
            from file in SourceTree.Sources(project).Concat(pages)
            where Path.GetFileName(file) != "Enrolments.cs"
            from test in NullTest().Matches(File.ReadAllText(file))
            select $"{Path.GetRelativePath(SourceTree.Root, file)}: {test.Value}";

        Assert.Empty(tests);
    }

    [GeneratedRegex("""RemovedAt"?(:| is| ==| !=) (not )?(null|\{)|RemovedAt\.HasValue""", RegexOptions.IgnoreCase)]
    private static partial Regex NullTest();
}
