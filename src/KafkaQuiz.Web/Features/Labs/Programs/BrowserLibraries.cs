namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The editor and the runtime of programs in the page. They come from npm, so a build without Node.js lacks them.</summary>
internal sealed record BrowserLibraries(bool AreBuilt)
{
    public const string Editor = "lib/editor.js";
    public const string Runtime = "lib/runtime.js";

    public const string MissingNotice =
        "Node.js 26 이상과 npm 저장소 없이 빌드되어 브라우저의 코드 편집기와 실행 기능이 빠졌습니다. 프로그래밍 실습은 내려받아서 할 수 있습니다. / "
        + "Built without Node.js 26+ or the npm registry, so pages have no code editor and cannot run programs. "
        + "Programming labs offer their downloads.";

    public static BrowserLibraries Find(IWebHostEnvironment environment)
    {
        var files = environment.WebRootFileProvider;
        return new(files.GetFileInfo(Editor).Exists && files.GetFileInfo(Runtime).Exists);
    }
}
