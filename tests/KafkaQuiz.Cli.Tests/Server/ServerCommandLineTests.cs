using KafkaQuiz.Cli.Server;

namespace KafkaQuiz.Cli.Tests.Server;

public sealed class ServerCommandLineTests
{
    [Theory]
    [InlineData("serve -- --data x", "--data x", null)]
    [InlineData("--lang en serve --help", "--lang=en --help", null)]
    [InlineData("--env-file=C:\\a.env serve --data start", "--data start", "C:\\a.env")]
    [InlineData("--lang en start --classroom --env-file a", "start --lang=en --classroom", "a")]
    [InlineData("cluster start", null, null)]
    [InlineData("--env-file serve backup x", null, null)]
    [InlineData("serve --lang", null, null)]
    public void The_server_gets_its_options_wherever_the_common_ones_stand(string line, string? arguments, string? file)
    {
        var parsed = ServerCommandLine.Parse(line.Split(' '));

        Assert.Equal(arguments?.Split(' '), parsed?.Arguments);
        Assert.Equal(file, parsed?.EnvironmentFile);
    }

    [Theory]
    [InlineData("libicuuc.so.72 libssl.so.3", false, false)]
    [InlineData("libssl.so.1.1", true, false)]
    [InlineData("libicuuc.so.76", false, true)]
    [InlineData("", true, true)]
    public void Each_missing_library_is_named_with_its_package(string installed, bool namesIcu, bool namesOpenSsl)
    {
        string message = SystemLibraries.DescribeMissing(name => installed.Split(' ').Contains(name), needsIcu: true);

        Assert.Equal(namesIcu, message.Contains("apt install libicu", StringComparison.Ordinal));
        Assert.Equal(namesOpenSsl, message.Contains("apt install libssl", StringComparison.Ordinal));
    }
}
