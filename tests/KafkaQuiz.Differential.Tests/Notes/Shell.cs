using System.Diagnostics;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Runs a program in a process of its own, for claims about processes and their environment.</summary>
internal static class Shell
{
    /// <summary>Runs a Bash script, which gets the arguments as $1 and so on.</summary>
    public static Task<(int Code, string Printed)> RunAsync(string script, params string[] arguments) =>
        RunAsync(new ProcessStartInfo("bash", ["-c", script, "bash", .. arguments]));

    /// <returns>Its exit code, and its standard output followed by its standard error.</returns>
    public static async Task<(int Code, string Printed)> RunAsync(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using var process = Process.Start(start)!;
        using var limit = new CancellationTokenSource(Patience.Limit);
        try
        {
            string[] printed = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(limit.Token), process.StandardError.ReadToEndAsync(limit.Token));
            await process.WaitForExitAsync(limit.Token);
            return (process.ExitCode, string.Concat(printed));
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }

    /// <returns>What it printed.</returns>
    public static async Task<string> SucceedAsync(this Task<(int Code, string Printed)> run)
    {
        var (code, printed) = await run;
        Assert.True(code == 0, printed);
        return printed;
    }
}
