using System.Data.Common;
using System.Net.Sockets;
using KafkaQuiz.Operations;
using Microsoft.AspNetCore.Connections;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>
/// Mistakes that people make when they start the server: a port that is taken, a folder that cannot be written. One line says what
/// to do; a fault that is none of these keeps its trace.
/// </summary>
internal static class StartFaults
{
    public const int ExitCode = 4;

    /// <summary>The host logs whatever kept it from starting, with the trace and with what breaks as it is taken down: told here once is enough.</summary>
    public static void KeepFailedStartQuiet(this WebApplicationBuilder builder)
    {
        var state = new HostState();
        builder.Services.AddSingleton(state);
        builder.Logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", level => state.HasStarted && level >= LogLevel.Warning);
        builder.Logging.AddFilter("Microsoft.Hosting.Lifetime", level => !state.HasFailed && level >= LogLevel.Information);
    }

    /// <returns>False if the step failed by an ordinary mistake, which was explained on the console.</returns>
    public static async Task<bool> TryAsync(this WebApplication app, Settings settings, Func<Task> step)
    {
        var state = app.Services.GetRequiredService<HostState>();
        app.Lifetime.ApplicationStarted.Register(() => state.HasStarted = true);
        try
        {
            await step();
            return true;
        }
        catch (Exception fault) when (Explain(fault, settings) is { } text)
        {
            state.HasFailed = true;
            await System.Console.Error.WriteLineAsync(text);
            await app.DisposeAsync();
            return false;
        }
    }

    /// <returns>What is wrong and what to do, in one line, or null for a fault of another kind.</returns>
    public static string? Explain(Exception fault, Settings settings)
    {
        if (fault is UnusableSettingException) return fault.Message;
        var engine = ServerDatabase.Open(settings.Database, settings.Data);
        if (ServerDatabase.Explain(engine, fault, settings.DailyBackupFolder) is { } ofDatabase) return ofDatabase;
        var chain = Chain(fault).ToList();
        if (chain.Any(one => one is AddressInUseException or SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse }))
        {
            return $"{settings.Listen}: 다른 프로그램이 이미 쓰는 포트입니다. 그 프로그램을 끝내거나 다른 포트로 시작하세요(예: {Typed.Run} --listen http://localhost:5081). / "
                + $"this port is in use by another program. Stop it, or use another port, for example {Typed.Run} --listen http://localhost:5081.";
        }

        if (chain.Any(one => one is SocketException { SocketErrorCode: SocketError.AccessDenied }))
        {
            return $"{settings.Listen}: 이 포트를 쓸 권한이 없습니다. 1024 이상의 포트로 시작하세요(예: {Typed.Run} --listen http://localhost:5080). / "
                + $"no permission to use this port. Use port 1024 or higher, for example {Typed.Run} --listen http://localhost:5080.";
        }

        if (chain.Any(one => one is SocketException { SocketErrorCode: SocketError.AddressNotAvailable }))
        {
            return $"{settings.Listen}: 이 컴퓨터의 주소가 아닙니다. 모든 주소에서 받으려면 {Typed.Run} --listen http://0.0.0.0:5080 으로 시작하세요. / "
                + $"not an address of this machine. To listen on all of its addresses, start with {Typed.Run} --listen http://0.0.0.0:5080.";
        }

        if (fault is InvalidOperationException && settings.Listen.Contains("https://", StringComparison.Ordinal) && fault.Message.Contains("certificate", StringComparison.OrdinalIgnoreCase))
        {
            return $"{settings.Listen}: https에는 인증서가 필요합니다. http로 받고 앞에 리버스 프록시를 두거나, ASPNETCORE_Kestrel__Certificates__Default__Path에 인증서 파일을 지정하세요. / "
                + "https needs a certificate. Use http behind a reverse proxy, or set ASPNETCORE_Kestrel__Certificates__Default__Path.";
        }

        return fault switch
        {
            UnauthorizedAccessException or IOException or DbException =>
                $"{settings.Data}: 데이터 폴더에 쓸 수 없습니다. 권한과 남은 공간을 확인하거나 다른 폴더로 시작하세요({Typed.Run} --data 폴더). / "
                + $"the data folder is not writable. Check its permissions and free space, or start with another: {Typed.Run} --data FOLDER. ({fault.Message})",
            _ => null,
        };
    }

    private static IEnumerable<Exception> Chain(Exception fault) => fault switch
    {
        AggregateException several => several.InnerExceptions.SelectMany(Chain),
        { InnerException: { } inner } => Chain(inner).Prepend(fault),
        _ => [fault],
    };

    private sealed class HostState
    {
        public volatile bool HasStarted;
        public volatile bool HasFailed;
    }
}
