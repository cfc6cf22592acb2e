namespace KafkaQuiz.EndToEnd.Support;

/// <summary>The npm packages that eng/test-tools.sh installs outside the checkout.</summary>
internal static class NodePackages
{
    public static string Folder(string name)
    {
        string cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } named
            ? named
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        return Path.Combine(cache, "kafkaquiz", name, "node_modules");
    }
}
