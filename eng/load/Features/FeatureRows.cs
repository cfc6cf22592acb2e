namespace KafkaQuiz.Load.Features;

/// <summary>How a feature is reached.</summary>
internal enum Interface
{
    Page,
    Api,
    Download,
    Command,
}

/// <summary>One feature through one interface.</summary>
/// <param name="Feature">Its name in the table.</param>
/// <param name="Interface">How it is reached.</param>
/// <param name="Address">A path or a command's arguments, with the placeholders of <see cref="SeededClass"/>.</param>
internal sealed record FeatureRow(string Feature, Interface Interface, string Address)
{
    public bool IsOfLearner { get; init; }

    /// <summary>The requests of a feature that writes, which has no address.</summary>
    public Func<FeatureWriter, Task>? Write { get; init; }

    /// <summary>Whether the class's size can matter. If not, the row is measured at the usual size only.</summary>
    public bool Grows { get; init; } = true;

    public string InterfaceName => Interface == Interface.Api ? "API" : Interface.ToString().ToLowerInvariant();

    public string Name => $"{Feature} {InterfaceName}{(Write is null ? "" : " write")}";
}

/// <summary>What <see cref="FeaturesRun"/> measures. A new page, API read, download or command is one line here.</summary>
internal static class FeatureRows
{
    private const string Class = "/classes/{class}";
    private const string Quiz = Class + "/assignments/{quiz}";
    private const string Lab = Class + "/assignments/{lab}";
    private const string Skills = "/skills/classes/{class}";
    private const string Api = "/api/v1";

    public static IReadOnlyList<FeatureRow> All { get; } =
    [
        .. OfStaff(),
        .. OfLearners().Select(row => row with { IsOfLearner = true }),
        .. OfCourse().Select(row => row with { IsOfLearner = true, Grows = false }),
        new("backup", Interface.Command, "backup {file} --force --data {data}"),
        Command("help", "--help"),
        Command("content lint", "content lint"),
        Command("content stats", "content stats"),
        Command("lab test", "lab test first-event"),
        // The last, because they change what the others read.
        .. WriteRows.All,
    ];

    /// <summary>Those whose name contains one of the words; all, if there is no word.</summary>
    public static List<FeatureRow> Matching(IReadOnlyList<string> words) =>
        [.. All.Where(row => words.Count == 0 || words.Any(word => row.Name.Contains(word, StringComparison.OrdinalIgnoreCase)))];

    private static FeatureRow[] OfStaff() =>
    [
        Page("instructor's home", "/"),
        .. Both("classes", "/classes"),
        Page("Today", Class),
        Read("Today", Class + "/overview"),
        Page("Learners and gradebook", Class + "/grades"),
        Page("Learners and gradebook, by total", Class + "/grades?sort=-total&page=2"),
        Read("gradebook", Class + "/grades"),
        Read("gradebook, 100 rows", Class + "/grades?page=1"),
        Download("gradebook, CSV", Class + "/grades.csv"),
        Download("gradebook, Excel", Class + "/grades.xlsx"),
        Page("one learner", Class + "/members/{member}"),
        Page("roster", Class + "/roster"),
        Read("roster", Class + "/members"),
        .. Both("the class's list of work", Class + "/schedule"),
        Read("assignments", Class + "/assignments"),
        Read("class completion", Class + "/completion"),
        Download("class completion, Excel", Class + "/completion.xlsx"),
        .. Both("/completions", "/completions"),
        .. Both("/completions, a class's members", "/completions?of=classes&class={class}&state=all"),
        new("/completions", Interface.Download, "/completions/csv"),
        .. Both("Finish", Class + "/finish"),
        Download("Finish, report", Class + "/finish/report.pdf"),
        .. Both("final grades", Class + "/final-grades"),
        Download("final grades, Excel", Class + "/final-grades.xlsx"),
        .. Both("skills grid", Skills),
        Page("skills grid, a department", Skills + "?department=컴퓨터공학과"),
        Download("skills grid", Skills + "/grid.xlsx"),
        .. Both("review of typed answers", "/regrades/rejected/{class}/{quiz}"),
        .. Both("grade check", "/regrades/check/{class}"),
        .. Both("live view of a quiz", Quiz + "/live"),
        Page("live view of a lab", Lab + "/live"),
        .. Both("assignment overview", Quiz + "/overview"),
        Page("grade entry", Quiz + "/grades"),
        Page("extra time", Quiz + "/time"),
        Page("item analysis", Quiz + "/analysis"),
        Read("item analysis", Class + "/analysis?assignment={quiz}"),
        .. Both("a learner's answers", Class + "/attempts/{attempt}"),
        .. Both("work log", Lab + "/members/{member}/log"),
        Page("assignment form", Class + "/assignments/new"),
        Page("exam's form", Class + "/assignments/new?what=questions"),
        Page("class settings", Class + "/settings"),
        Page("class mail", Class + "/mail"),
        Page("Own content", "/own-content"),
        Page("question bank", "/banks/{bank}"),
        Read("question bank", "/banks/{bank}/questions"),
        .. Both("users", "/admin/users"),
        .. Both("server status", "/admin/status"),
    ];

    private static FeatureRow[] OfLearners() =>
    [
        Page("learner's home", "/"),
        Page("learner's class", Class),
        Read("learner's grades", Class + "/grades/own"),
        Read("learner's completion", Class + "/completion/own"),
        .. Both("learner's progress", "/progress"),
        .. Both("quiz result", "/attempts/{attempt}"),
        Download("personal data", "/me/export"),
    ];

    private static FeatureRow[] OfCourse() =>
    [
        Page("chapter", "/chapters/4"),
        Page("note", "/sections/4.2"),
        .. Both("labs", "/labs"),
        .. Both("search", "/search?q=offset"),
        .. Both("glossary", "/glossary"),
    ];

    private static FeatureRow Page(string feature, string address) => new(feature, Interface.Page, address);

    private static FeatureRow Read(string feature, string address) => new(feature, Interface.Api, Api + address);

    private static FeatureRow[] Both(string feature, string address) => [Page(feature, address), Read(feature, address)];

    private static FeatureRow Download(string feature, string address) => new(feature, Interface.Download, Api + address);

    private static FeatureRow Command(string feature, string arguments) => new(feature, Interface.Command, arguments) { Grows = false };
}
