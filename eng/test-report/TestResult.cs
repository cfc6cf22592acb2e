using System.Xml.Linq;

namespace KafkaQuiz.TestReport;

/// <summary>One <c>test</c> element of xunit's XML report.</summary>
internal sealed class TestResult(XElement test, string pass)
{
    public string Name => $"{Attribute("name")}{(pass == "postgresql" ? " [on PostgreSQL]" : "")}";
    public bool Passed => Attribute("result") == "Pass";
    public bool Failed => Attribute("result") == "Fail";
    public bool Skipped => Attribute("result") == "Skip";

    /// <summary>The failure's message, the reason for the skip, or else the first warning.</summary>
    public string Reason => Text("message") ?? Text("reason") ?? Text("warning") ?? "";

    private string? Attribute(string name) => test.Attribute(name)?.Value;

    private string? Text(string element) => test.Descendants(element).FirstOrDefault()?.Value;
}
