using System.CommandLine;
using KafkaQuiz.Cli.Cluster;
using KafkaQuiz.Cli.Labs;
using KafkaQuiz.Content;

namespace KafkaQuiz.Cli.Tests;

public sealed class InvocationTests
{
    [Theory]
    [InlineData("cluster start", 30)]
    [InlineData("--lang en cluster start --brokers 1", 30)]
    [InlineData("cluster --lang=en start", 30)]
    [InlineData("cluster gaps", 2)]
    [InlineData("lab start at-least-once", 2)]
    public void Only_cluster_start_gets_longer_to_shut_down_wherever_the_options_stand(string line, int seconds)
    {
        var say = new Speech(Language.En);
        var root = new RootCommand { Speech.Option, LabCommands.Make(say), ClusterCommands.Make(say) };

        Assert.Equal(TimeSpan.FromSeconds(seconds), Invocation.For(root.Parse(line)).ProcessTerminationTimeout);
    }
}
