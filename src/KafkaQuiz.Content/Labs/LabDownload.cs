using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>The project with which a learner runs a real program, such as Kafka Connect, in a standard lab.</summary>
/// <param name="Starter">The folder of <c>labs/starters</c> that it builds on.</param>
/// <param name="Requires">What must be installed, as inline Markdown.</param>
/// <param name="Command">Starts the program in the project's folder.</param>
/// <param name="Properties">The entries of its <c>lab.properties</c>.</param>
/// <param name="Files">Further files by name, with the learner's variables filled in.</param>
public sealed record LabDownload(
    string Starter,
    LocalizedText Requires,
    string Command,
    IReadOnlyDictionary<string, string> Properties,
    IReadOnlyDictionary<string, string> Files)
{
    private const string Connect = "connect";
    private const string Streams = "streams";
    private const string Avro = "avro";

    /// <summary>Has no separator and no leading dot, so a file cannot leave the project's folder.</summary>
    private const string NamePattern = "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$";

    /// <summary>Whether the tunnel is a program of its own, because the lab's program cannot have it built in.</summary>
    public bool HasTunnelProgram => Starter == Connect;

    /// <summary>The file that holds the password, and must be replaced when that expires.</summary>
    public string CredentialFile => HasTunnelProgram ? "tunnel.py" : StarterProject.TunnelFile;

    /// <summary>Whether a course lab keeps the program in its folder, which an instructor's copy would lack.</summary>
    internal bool HasSourceFiles => Starter != Connect;

    /// <summary>The folders of <c>labs/starters</c> that make up the project. Files of a later one replace those of an earlier.</summary>
    internal string[] StarterFolders => Starter switch
    {
        Streams => ["java", Streams],
        Avro => ["python", Avro],
        _ => [Starter],
    };

    internal static MapShape Shape { get; } = new(
        Key.Required("starter", new EnumShape(Connect, "java", "python", Streams, Avro)),
        Key.Required("requires", LocalizedShape.Any),
        Key.Required("command", TextShape.Any),
        Key.Optional("properties", new DictionaryShape(NamePattern, new("설정 이름", "a setting name"), TextShape.Any, 1, 32)),
        Key.Optional("files", new DictionaryShape(NamePattern, new("파일 이름", "a file name"), TextShape.Any, 1, 16)));

    internal static LabDownload Read(YamlNode node) => new(
        node["starter"]!.Text,
        LabReader.Text(node["requires"]!),
        node["command"]!.Text.Trim(),
        LabShapes.Texts(node["properties"]),
        LabShapes.Texts(node["files"]));

    internal static void Check(YamlNode lab, FaultList faults)
    {
        if (lab["download"] is not { } download || lab["kind"] is null) return;
        faults.Error(
            download,
            "exactly-one",
            "프로그래밍 실습에는 시작 프로젝트가 이미 있습니다. `download`를 지우세요.",
            "A programming lab already has starter projects. Remove `download`.");
    }

    internal LocalizedText WriteReadme(LocalizedText title) => new(
        $"""
        # {title.Ko}

        준비물: {Requires.Ko}

        이 폴더에서 실행하세요. 할 일과 채점 결과는 실습 페이지에 나오므로 페이지를 열어 둡니다.

        ```sh
        {Command}
        ```

        `{CredentialFile}`에는 이 실습의 연습 클러스터에만 쓸 수 있는 비밀번호가 들어 있습니다. 공유하거나 커밋하지 마세요.
        로그아웃해서 만료되었다면 실습 페이지에서 이 파일만 다시 받습니다. 실습을 다시 시작했다면 프로젝트 전체를 다시 받으세요.
        내 Kafka에서 실습할 때는 이 파일이 없고, `client.properties`의 설정으로 접속합니다.

        """,
        $"""
        # {title.En}

        You need: {Requires.En}

        Run this in the project's folder. Keep the lab's page open: it shows the tasks and the verdict.

        ```sh
        {Command}
        ```

        `{CredentialFile}` holds a password for this lab's practice cluster only. Do not share or commit it. If it has expired because you
        signed out, download just that file from the lab's page. After restarting the lab, download the whole project again.
        On your own Kafka there is no such file, and `client.properties` has the connection settings.

        """);
}
