using System.Diagnostics;

namespace KafkaQuiz.TestKit;

/// <summary>Runtime settings for a server that one test starts and stops.</summary>
public static class ShortLivedProcess
{
    /// <summary>1,000 ms. The runtime reads the value as hexadecimal.</summary>
    private const string OneSecond = "3E8";

    /// <summary>
    /// The product starts counting a method's calls almost at once (src/ServerRuntime.props), so that an exam soon runs optimised code.
    /// A server that lives for seconds pays for that and gains nothing, so this one waits until no new method has run for a second.
    /// </summary>
    public static void OptimiseLate(ProcessStartInfo server) => server.Environment["DOTNET_TC_CallCountingDelayMs"] = OneSecond;
}
