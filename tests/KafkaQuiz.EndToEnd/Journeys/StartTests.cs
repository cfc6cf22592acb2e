using System.Net;
using System.Net.Sockets;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>What somebody who types <c>./run</c> reads.</summary>
[Trait("Category", "Long")]
public sealed class StartTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_second_start_ends_with_one_line_and_leaves_the_running_servers_administrator_link_alone()
    {
        using var folder = new TemporaryFolder();
        await using var first = await ServerProcess.StartAsync(folder.Path, Token);
        await first.AdministratorCodeAsync(Token);
        var link = first.Output.Split('\n').Single(line => line.Contains("/administrator/", StringComparison.Ordinal)).Trim();

        var (code, output) = await ServerProcess.FailAsync(folder.Path, $"http://localhost:{first.Address.Port}", Token);

        Assert.Equal(4, code);
        Assert.Contains("--listen", Assert.Single(output), StringComparison.Ordinal);
        using var other = new TemporaryFolder();
        var takenPort = await ServerProcess.FailAsync(other.Path, $"http://localhost:{first.Address.Port}", Token);
        Assert.Equal(4, takenPort.Code);
        Assert.Contains("this port is in use", Assert.Single(takenPort.Output), StringComparison.Ordinal);
        Assert.StartsWith($"http://localhost:{first.Address.Port}/", link, StringComparison.Ordinal);
        using var http = first.Client();
        using var page = await http.GetAsync(new Uri(new Uri(link).PathAndQuery, UriKind.Relative), Token);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
    }

    [Fact]
    public async Task A_second_server_is_refused_the_data_folder_until_the_first_is_gone()
    {
        using var folder = new TemporaryFolder();
        await using (var first = await ServerProcess.StartAsync(folder.Path, Token))
        {
            var (code, output) = await ServerProcess.FailAsync(folder.Path, "http://127.0.0.1:0", Token);

            Assert.Equal(4, code);
            Assert.Contains("already uses this data folder", Assert.Single(output), StringComparison.Ordinal);
        }

        await using var next = await ServerProcess.StartAsync(folder.Path, Token);
    }

    [Fact]
    public async Task An_address_of_another_machine_and_a_data_folder_that_is_a_file_are_one_line_each()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "file");
        await File.WriteAllTextAsync(file, "", Token);

        // 192.0.2.0/24 is for documentation: no machine has it.
        var address = await ServerProcess.FailAsync(folder.Sub("data"), "http://192.0.2.1:5080", Token);
        var data = await ServerProcess.FailAsync(file, "http://127.0.0.1:0", Token);

        Assert.Contains("192.0.2.1", Assert.Single(address.Output), StringComparison.Ordinal);
        Assert.Contains(file, Assert.Single(data.Output), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AddressFamily.InterNetwork)]
    [InlineData(AddressFamily.InterNetworkV6)]
    public async Task Localhost_is_served_over_either_protocol(AddressFamily family)
    {
        var loopback = family == AddressFamily.InterNetwork ? IPAddress.Loopback : IPAddress.IPv6Loopback;
        Assert.SkipUnless(CanBind(loopback), $"This machine has no {family} loopback address");
        using var folder = new TemporaryFolder();
        var port = ServerProcess.FreePort();
        await using var server = await ServerProcess.StartAsync(
            folder.Path, Token, port, new Dictionary<string, string> { ["KAFKAQUIZ_LISTEN"] = $"http://localhost:{port}" });

        using var client = new TcpClient(family);
        await client.ConnectAsync(loopback, port, Token);

        Assert.True(client.Connected);
        await server.AdministratorCodeAsync(Token);
        Assert.Contains($"http://localhost:{port}", server.Output, StringComparison.Ordinal);
    }

    private static bool CanBind(IPAddress address)
    {
        try
        {
            using var listener = new TcpListener(address, 0);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
