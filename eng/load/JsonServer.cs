using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace KafkaQuiz.Load;

/// <summary>Answers HTTP requests on loopback with JSON, one at a time.</summary>
internal sealed class JsonServer : IAsyncDisposable
{
    private const string LengthHeader = "Content-Length:";

    // Not HttpListener: its waits take no cancellation token, so nothing bounds its shutdown.
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource stopped = new();
    private readonly Task serving;

    /// <param name="respond">Gives the body of the response for a request's path.</param>
    public JsonServer(Func<string, object> respond)
    {
        listener.Start();
        Origin = $"http://{listener.LocalEndpoint}";
        serving = ServeAsync(respond);
    }

    public string Origin { get; }

    public async ValueTask DisposeAsync()
    {
        await stopped.CancelAsync();
        await serving;
        listener.Dispose();
        stopped.Dispose();
    }

    private async Task ServeAsync(Func<string, object> respond)
    {
        while (!stopped.IsCancellationRequested)
        {
            try
            {
                using var client = await listener.AcceptTcpClientAsync(stopped.Token);
                using var request = new StreamReader(client.GetStream(), Encoding.Latin1);
                if ((await request.ReadLineAsync(stopped.Token))?.Split(' ') is not [_, var path, _]) continue;
                await SkipRestAsync(request);

                byte[] body = JsonSerializer.SerializeToUtf8Bytes(respond(path));
                string head =
                    $"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n{LengthHeader} {body.Length}\r\nConnection: close\r\n\r\n";
                await request.BaseStream.WriteAsync((byte[])[.. Encoding.ASCII.GetBytes(head), .. body], stopped.Token);
            }
            catch (Exception fault) when (fault is IOException or SocketException or OperationCanceledException)
            {
                // The run is over, or the server that asked was killed.
            }
        }
    }

    /// <summary>Closing with a part of the request unread would reset the connection.</summary>
    private async Task SkipRestAsync(StreamReader request)
    {
        int length = 0;
        while (await request.ReadLineAsync(stopped.Token) is { Length: > 0 } header)
        {
            if (header.StartsWith(LengthHeader, StringComparison.OrdinalIgnoreCase))
                length = int.Parse(header[LengthHeader.Length..], CultureInfo.InvariantCulture);
        }

        if (length > 0) await request.ReadBlockAsync(new char[length], stopped.Token);
    }
}
