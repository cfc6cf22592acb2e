namespace KafkaQuiz.Architecture.Tests;

/// <summary>What can be checked of the container image without an engine that builds it.</summary>
public sealed class ImageBuildTests
{
    [Fact]
    public void Everything_that_the_Dockerfile_copies_exists_and_is_in_its_build_context()
    {
        var copied = File.ReadLines(Path.Combine(SourceTree.Root, "deploy", "Dockerfile"))
            .Where(line => line.StartsWith("COPY ", StringComparison.Ordinal) && !line.Contains("--from=", StringComparison.Ordinal))
            .SelectMany(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..^1])
            .ToList();
        var included = File.ReadLines(Path.Combine(SourceTree.Root, "deploy", "Dockerfile.dockerignore"))
            .Where(line => line.StartsWith('!'))
            .Select(line => line[1..]);

        Assert.NotEmpty(copied);
        Assert.All(copied, path => Assert.True(Path.Exists(Path.Combine(SourceTree.Root, path)), path));
        Assert.Empty(copied.Except(included));
    }
}
