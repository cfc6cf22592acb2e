using System.Data.Common;
using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>
/// Prints the administrator link once the server listens: to the console, never to the log. Not before, for a new link replaces the
/// one of a server that runs already, and a start that fails must leave that alone.
/// </summary>
internal sealed class AdministratorLinkPrinter(
    NewAdministratorLink links, IServer server, Settings settings, ILogger<AdministratorLinkPrinter> log) : IHostedLifecycleService
{
    /// <summary>The link from <c>/</c>; null if none was printed.</summary>
    public string? PrintedPath { get; private set; }

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        if (await CreateAsync(cancellationToken) is not { } code) return;
        PrintedPath = AdministratorLink.Path + code;
        var listening = server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault();
        var site = settings.PublicSite ?? (listening is null ? "" : Openable(listening));
        System.Console.WriteLine(
            "관리자가 아직 없습니다. 이 주소를 여는 사람이 관리자가 됩니다(24시간 안에 한 번). / "
            + "There is no administrator yet. Open this link to become one (it works once, within 24 hours):\n  "
            + site + PrintedPath);
    }

    /// <summary>
    /// The address as a browser on this machine opens it: <c>localhost</c> for this machine and for all of its addresses, because
    /// passkeys belong to a name and never to an IP address.
    /// </summary>
    internal static string Openable(string listening)
    {
        var address = BindingAddress.Parse(listening);
        var isHere = address.Host is "*" or "+" || (IPAddress.TryParse(address.Host, out var ip)
            && (IPAddress.IsLoopback(ip) || ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any)));
        return $"{address.Scheme}://{(isHere ? "localhost" : address.Host)}:{address.Port}";
    }

    // Learners can still read and work: a disk without room must not keep the server from starting.
    private async Task<string?> CreateAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await links.CreateAsync(cancellationToken);
        }
        catch (Exception fault) when (fault is DbException or DbUpdateException)
        {
            log.LogError("There is no administrator, and no link for one could be saved; the next start tries again: {Fault}", fault.GetBaseException().Message);
            return null;
        }
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
