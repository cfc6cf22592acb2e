using System.CommandLine;
using KafkaQuiz.Content;

namespace KafkaQuiz.Cli.Content;

/// <summary><c>content cache FOLDER</c>: keeps what was read of the course. <c>dotnet pack</c> calls it, so that the first start of an installed server need not read the YAML.</summary>
internal static class CacheCommand
{
    public static Command Make(Speech say)
    {
        var folder = new Argument<string>("FOLDER") { Description = say.Of("캐시를 저장할 폴더", "Folder for the cache") };
        var command = new Command("cache", say.Of("코스를 읽어 폴더에 캐시합니다", "Parses the course and caches it in a folder")) { folder };
        command.Hidden = true;
        command.SetAction(parsed => Run(say, parsed.GetValue(folder)!));
        return command;
    }

    private static int Run(Speech say, string folder)
    {
        if (ContentRoot.FindOrSay(say) is not { } root)
            return 2;
        return ContentLoader.Load(root, new ContentCache(folder)).Content is null ? 1 : 0;
    }
}
