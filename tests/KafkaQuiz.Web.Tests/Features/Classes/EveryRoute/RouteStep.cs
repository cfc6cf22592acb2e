using KafkaQuiz.TestKit;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>A line of <c>routes.txt</c>, whose header explains it.</summary>
/// <param name="Words">Who calls it, and the flags; empty for a route that takes no part.</param>
internal sealed record RouteStep(string Route, string[] Words, string? Body)
{
    public static List<RouteStep> All { get; } =
    [
        .. from line in File.ReadLines(Path.Combine(Repository.Root, "tests/KafkaQuiz.Web.Tests/Features/Classes/EveryRoute/routes.txt"))
           where line is [>= 'A' and <= 'Z', ..]
           let parts = line.Split(" | ")
           select new RouteStep(parts[0], parts.ElementAtOrDefault(1)?.Split(' ') ?? [], parts.ElementAtOrDefault(2)),
    ];

    public string Method => Route.Split(' ')[0];

    public string Template => Route.Split(' ')[1];

    public string Who => Words[0];

    public bool MayLower => Words.Contains("lowers");

    public int Weight => Words.Length == 0 ? 0 : Words.Contains("often") ? 5 : 1;

    public Dictionary<string, string> Pools =>
        Words.Select(word => word.Split('=')).Where(pair => pair.Length == 2).ToDictionary(pair => pair[0], pair => pair[1]);
}
