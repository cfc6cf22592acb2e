using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.Benchmarks.Starting;

/// <summary>How long somebody waits who types a command of the installed package: for the first page of <c>serve</c>, and for the brokers of <c>cluster start</c>.</summary>
internal static class ProgramStarts
{
    private const int Rounds = 10;

    /// <param name="program">The installed <c>kafkaquiz</c>.</param>
    public static async Task<int> RunAsync(string program)
    {
        using var http = new HttpClient();
        var used = Directory.CreateTempSubdirectory("kafkaquiz-bench-");
        try
        {
            // Not counted: files are read from the disk, and this program's own client is compiled.
            await FirstPageAsync(http, program, used);
            await ReportAsync("first page, in a folder that was used before", () => FirstPageAsync(http, program, used));
            await ReportAsync("first page, in an empty folder", async () =>
            {
                var empty = Directory.CreateTempSubdirectory("kafkaquiz-bench-");
                try
                {
                    return await FirstPageAsync(http, program, empty);
                }
                finally
                {
                    empty.Delete(recursive: true);
                }
            });
            await ReportAsync("three brokers", () => BrokersAsync(program));
        }
        finally
        {
            used.Delete(recursive: true);
        }

        return 0;
    }

    private static async Task ReportAsync(string what, Func<Task<double>> measure)
    {
        var times = new List<double>();
        for (int round = 0; round < Rounds; round++) times.Add(await measure());
        times.Sort();
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{what}: median {times[Rounds / 2]:0} ms, least {times[0]:0} ms, longest {times[^1]:0} ms of {Rounds}"));
    }

    /// <returns>Milliseconds from the command to the last byte of the page.</returns>
    private static async Task<double> FirstPageAsync(HttpClient http, string program, DirectoryInfo folder)
    {
        string address = $"http://127.0.0.1:{FreePort()}";
        long began = Stopwatch.GetTimestamp();
        using var server = Start(program, folder.FullName, "serve", "--listen", address);
        try
        {
            await UntilAsync(server, line => line.Contains("listening", StringComparison.Ordinal));
            await http.GetStringAsync(new Uri(address));
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        }
        finally
        {
            await EndAsync(server);
        }
    }

    /// <returns>Milliseconds from the command to the line with the bootstrap servers.</returns>
    private static async Task<double> BrokersAsync(string program)
    {
        long began = Stopwatch.GetTimestamp();
        using var cluster = Start(program, Path.GetTempPath(), "cluster", "start");
        try
        {
            await UntilAsync(cluster, line => line.Contains(':', StringComparison.Ordinal));
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        }
        finally
        {
            await EndAsync(cluster);
        }
    }

    private static Process Start(string program, string folder, params string[] arguments) =>
        Process.Start(new ProcessStartInfo(program, arguments) { WorkingDirectory = folder, RedirectStandardInput = true, RedirectStandardOutput = true })!;

    public static async Task UntilAsync(Process process, Func<string, bool> said)
    {
        while (await process.StandardOutput.ReadLineAsync() is { } line)
            if (said(line)) return;
        throw new InvalidOperationException("The program ended before it was ready.");
    }

    public static async Task EndAsync(Process process)
    {
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
    }

    public static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
