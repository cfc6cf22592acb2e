namespace KafkaQuiz.Web.Features.Admin.Demo;

/// <summary>The command line of <c>--demo</c>. The demo starts from the default settings, so none can lead it to a real system.</summary>
internal static class DemoOptions
{
    private const string Flag = "--demo";

    /// <summary>Also true for <c>--demo=1</c>, which is then refused: it must not start the real site.</summary>
    public static bool IsRequested(IEnumerable<string> arguments) => arguments.Any(argument => IsFlag(argument.Split('=')[0]));

    /// <param name="arguments">The whole command line.</param>
    /// <param name="content">The course's folder from the environment, where the package names it; null for the default.</param>
    /// <param name="data">A new temporary folder.</param>
    /// <returns>The settings, or null and the errors in Korean and English.</returns>
    public static (Settings? Settings, IReadOnlyList<string> Errors) Parse(IEnumerable<string> arguments, string? content, string data)
    {
        var options = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase)
        {
            ["--listen"] = null,
            ["--content"] = content,
            ["--lang"] = null,
        };
        var remaining = new Queue<string>(arguments.Where(argument => !IsFlag(argument)));
        while (remaining.TryDequeue(out string? argument))
        {
            string[] parts = argument.Split('=', 2);
            string name = parts[0];
            if (!options.ContainsKey(name))
            {
                return Refuse(
                    name,
                    "데모는 실제 데이터와 설정을 쓰지 않습니다. --demo에는 값 없이 --listen, --lang, --content만 함께 쓸 수 있습니다.",
                    "the demo uses no real data or settings. --demo takes no value, and only the options --listen, --lang and --content.");
            }

            if (parts.Length == 1 && remaining.Count == 0) return Refuse(name, "값이 필요합니다.", "needs a value.");
            options[name] = parts.Length == 2 ? parts[1] : remaining.Dequeue();
        }

        var values = new Dictionary<string, string?>
        {
            [Settings.ListenAt.Variable] = options["--listen"],
            [Settings.ContentAt.Variable] = options["--content"],
            [Settings.DataAt.Variable] = data,
            [Settings.BackupsAt.Variable] = "off",
            [Settings.IssuerName.Variable] = "KafkaQuiz demo",
        };
        var (settings, errors) = SettingsReader.Read(new ConfigurationBuilder().AddInMemoryCollection(values).Build());
        if (settings is null) return (null, errors);
        if (!settings.Listen.Split(';').Select(BindingAddress.Parse).All(address => address.Scheme == "http" && LocalRequest.IsLoopback(address.Host)))
        {
            return Refuse(
                $"--listen {settings.Listen}",
                "데모는 비밀번호 없이 로그인되므로 http://localhost:5080 같은 루프백 주소에서만 실행합니다.",
                "the demo signs in without a password, so it listens only on a loopback address such as http://localhost:5080.");
        }

        // A Kafka on this machine is real data too. Practice clusters need no allowed network.
        return (settings with { LabNetworks = [] }, []);
    }

    private static bool IsFlag(string argument) => argument.Equals(Flag, StringComparison.OrdinalIgnoreCase);

    private static (Settings?, IReadOnlyList<string>) Refuse(string option, string ko, string en) => (null, [$"{option}: {ko} / {en}"]);
}
