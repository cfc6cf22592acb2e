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

    public string Template => Pairs('=').Where(pair => pair.Value[0] == '"')
        .Aggregate(Route.Split(' ')[1], (path, pair) => path.Replace($"{{{pair.Key}}}", pair.Value.Trim('"'), StringComparison.Ordinal));

    public string Query => Words.FirstOrDefault(word => word[0] == '?', "");

    public string Who => Words[0];

    public bool MayLower => Words.Contains("lowers");

    public int Weight => Words.Length == 0 ? 0 : Words.Contains("often") ? 5 : 1;

    public TimeSpan Pause => Words.Contains("later") ? TimeSpan.FromHours(7) : TimeSpan.Zero;

    public bool IsMeantToBeRefused => Words.Contains("refused");

    public Dictionary<string, string> Pools => Pairs('=');

    /// <summary>The paths of the response's fields, by the pool that each becomes.</summary>
    public Dictionary<string, string> KeptFields => Pairs('<');

    private Dictionary<string, string> Pairs(char separator) =>
        Words.Select(word => word.Split(separator)).Where(pair => pair.Length == 2).ToDictionary(pair => pair[0], pair => pair[1]);
}
