using BenchmarkDotNet.Running;
using KafkaQuiz.Benchmarks.Cluster;
using KafkaQuiz.Benchmarks.Loading;
using KafkaQuiz.Benchmarks.Mistakes;
using KafkaQuiz.Benchmarks.Starting;
using KafkaQuiz.Benchmarks.Statistics;

const string Help = """
    dotnet run -c Release --project eng/bench -- BENCHMARK

    --filter '*' [--job short]
        Quiz grading, and one evaluation of a lab with ten checks, by BenchmarkDotNet. KAFKA_HOME adds three real brokers.
    cluster [start cold memory thousand sleep metadata throughput kafka]
        A practice cluster of three brokers, beside a real Kafka if KAFKA_HOME names one. Cluster and client are separate processes.
        Throughput: five rounds of 300,000 records of 1,000 bytes through librdkafka, with acks=all, three replicas and six partitions.
        The consumer limits fetches, because librdkafka passes records to .NET one at a time.
        Latency: 20,000 sequential Metadata v12 requests on one connection, for a topic of three partitions.
    content
        Loads all banks, notes and labs in ten new processes, with and without the cache, as the server does at start-up.
    mistakes [FILE]
        Tries a lab of three tasks, or an instructor's lab, with its mutants and within a learner's budget.
    statistics
        Every statistic of the item analysis from scores in memory, up to a million answers. The first run includes JIT compilation.
    start PROGRAM
        From the command to the last byte of the first page, and to three running brokers: medians of ten starts.
        PROGRAM is the path of an installed kafkaquiz.
    first-run COMMIT…
        For each commit, in a fresh clone and with a compiler server of its own: from ./run until /health/ready answers, and the same
        after an edit of one page. Later commits are compared with the first. Build once before, so that no package is downloaded.
    """;

if (args is ["--help"])
{
    Console.WriteLine(Help);
    return 0;
}

if (args is ["cluster", .. var what])
    return await ClusterRun.RunAsync(what);
if (args is ["content", .. var how])
    return await ContentTimes.RunAsync(how);
if (args is ["mistakes", .. var lab])
    return await MistakeTimes.RunAsync(lab.FirstOrDefault());
if (args is ["statistics"])
    return ItemTimes.Run();
if (args is ["start", var program])
    return await ProgramStarts.RunAsync(program);
if (args is ["first-run", _, ..])
    return await FirstRuns.RunAsync(args[1..]);
BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args);
return 0;
