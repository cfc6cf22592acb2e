using System.Text;
using KafkaQuiz.Content.Lint;

namespace KafkaQuiz.Content.Labs.Programs;

/// <summary>
/// Assembles the starter project of a lab: the language's shared files in <c>labs/starters</c>, the lab's own in its folder
/// <c>starter</c>, two generated files of settings and a <c>.gitignore</c>.
/// </summary>
public static class StarterProject
{
    /// <summary>Where <c>kafkaquiz connect</c> serves a practice cluster.</summary>
    public const string DefaultServers = "localhost:9092";

    /// <summary>The file with which a starter connects by itself. It holds a password, so only a server adds it.</summary>
    public const string TunnelFile = "tunnel.properties";

    /// <summary><c>client.properties</c> holds a password too once a learner has pasted the gateway's settings into it.</summary>
    private static readonly string[] ignoredByGit =
        ["client.properties", "target/", "bin/", "obj/", "node_modules/", ".venv/", "__pycache__/"];

    /// <summary>The languages by their ids, which name folders and are the values of <c>--language</c>, with their display names.</summary>
    public static IReadOnlyDictionary<string, string> Languages { get; } = new OrderedDictionary<string, string>(StringComparer.Ordinal)
    {
        ["java"] = "Java",
        ["python"] = "Python",
        ["csharp"] = "C#",
        ["node"] = "Node.js",
    };

    /// <summary>Whether the lab has a starter in this language. An unknown language has none.</summary>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    public static bool Exists(string root, LabDefinition lab, string language) =>
        lab.Kind == LabKind.Program && Languages.ContainsKey(language) && Directory.Exists(OwnFolder(root, lab, language));

    /// <summary>The project's files by name; null if there is no such starter.</summary>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    /// <param name="servers">The <c>bootstrap.servers</c> of its <c>client.properties</c>.</param>
    public static IReadOnlyDictionary<string, byte[]>? Read(string root, Lab lab, string language, string servers)
    {
        if (lab.Program is not { } script || !Exists(root, lab.Definition, language)) return null;

        var files = ReadFolders(root, [language], OwnFolder(root, lab.Definition, language));
        if (OwnLab.IsOwn(lab.Definition.Id))
            files[Path.GetFileName(FindProgram(root, lab, language))] = Encoding.UTF8.GetBytes(ReadProgram(root, lab, language)!);

        // The skeletons subscribe, also where commits are not graded.
        string? group = script.Group ?? (OwnLab.IsOwn(lab.Definition.Id) ? "my-app" : null);
        (string Name, string? Value)[] names =
        [
            ("input", script.Input.Name), ("output", script.Output.Name), ("group", group), ("dead.letters", script.DeadLetters),
        ];
        AddSettings(files, names.Where(name => name.Value is not null).Select(name => $"{name.Name}={name.Value}"), servers, TunnelFile);
        return files;
    }

    /// <summary>The files of a standard lab's <see cref="Lab.Download"/> by name; null if it has none.</summary>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    /// <param name="servers">The <c>bootstrap.servers</c> of its <c>client.properties</c>.</param>
    public static IReadOnlyDictionary<string, byte[]>? ReadDownload(string root, Lab lab, string servers)
    {
        if (lab.Download is not { } download) return null;

        string ownFolder = Path.Combine(root, LabLint.Folder(lab.Definition), "starter", download.Starter);
        var files = ReadFolders(root, download.StarterFolders, ownFolder);
        var readme = download.WriteReadme(lab.Definition.Title);
        files["README.md"] = Encoding.UTF8.GetBytes(readme.En);
        files["README.ko.md"] = Encoding.UTF8.GetBytes(readme.Ko);
        foreach (var (name, text) in download.Files) files[name] = Encoding.UTF8.GetBytes(text);

        // The starters' shared code then only connects, and prepares no run.
        var settings = download.Properties.Select(setting => $"{setting.Key}={setting.Value}").Append("lab.kind=standard");
        AddSettings(files, settings, servers, download.CredentialFile);
        return files;
    }

    /// <summary>The starter's program, which learners edit; null if there is no such starter.</summary>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    public static string? ReadProgram(string root, Lab lab, string language)
    {
        if (lab.Program is not { } script || !Exists(root, lab.Definition, language)) return null;
        return (script.Starters.GetValueOrDefault(language) ?? File.ReadAllText(FindProgram(root, lab, language))).ReplaceLineEndings("\n");
    }

    /// <summary>The path of the model solution, which replaces the starter's file of the same name; null if there is none.</summary>
    /// <param name="root">The folder that holds <c>labs</c>.</param>
    public static string? FindSolution(string root, LabDefinition lab, string language)
    {
        if (!Exists(root, lab, language) || OwnLab.IsOwn(lab.Id)) return null;
        string folder = Path.Combine(root, LabLint.Folder(lab), "solution", language);
        return Directory.Exists(folder) ? Directory.EnumerateFiles(folder).Min(StringComparer.Ordinal) : null;
    }

    private static SortedDictionary<string, byte[]> ReadFolders(string root, string[] starters, string ownFolder)
    {
        var files = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
        string[] folders = [.. starters.Select(starter => Path.Combine(root, "labs", "starters", starter)), ownFolder];
        foreach (string file in folders.Where(Directory.Exists).SelectMany(Directory.EnumerateFiles))
            files[Path.GetFileName(file)] = File.ReadAllBytes(file);
        return files;
    }

    private static void AddSettings(SortedDictionary<string, byte[]> files, IEnumerable<string> settings, string servers, string credential)
    {
        files["lab.properties"] = Encoding.UTF8.GetBytes(string.Join('\n', settings) + "\n");
        files["client.properties"] = Encoding.UTF8.GetBytes($"""
            # {credential} 파일이 없을 때만 쓰는 설정입니다. 연결되지 않으면 실습 페이지의 접속 정보로 바꾸세요.
            # Used only without {credential}. If this address does not work, paste the connection settings from the lab's page.
            bootstrap.servers={servers}

            """);

        // Generated, because packages leave out files whose names begin with a dot.
        files[".gitignore"] = Encoding.UTF8.GetBytes(string.Join('\n', ignoredByGit.Prepend(credential)) + "\n");
    }

    private static string FindProgram(string root, Lab lab, string language)
    {
        string folder = lab.Program switch
        {
            { Exercise.HasInput: false } => SkeletonFolder(root, "producer", language),

            // The usual skeleton has a producer, and its reading and printing could solve such an exercise.
            { WritesNothing: true } => SkeletonFolder(root, "reader", language),
            _ => OwnFolder(root, lab.Definition, language),
        };
        return Directory.EnumerateFiles(folder).Min(StringComparer.Ordinal)!;
    }

    private static string SkeletonFolder(string root, string kind, string language) =>
        Path.Combine(root, "labs", "starters", "skeletons", kind, language);

    private static string OwnFolder(string root, LabDefinition lab, string language) =>
        OwnLab.IsOwn(lab.Id) ? SkeletonFolder(root, "consumer", language) : Path.Combine(root, LabLint.Folder(lab), "starter", language);
}
