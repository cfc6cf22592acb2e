using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Basics;

namespace KafkaQuiz.Labs.Egress;

/// <summary>
/// The policy for one cluster: each name is resolved once and stays what it was, and a broker may point to loopback only where the learner
/// named a loopback address, so that a cluster elsewhere cannot send the grader back to this machine.
/// </summary>
internal sealed class EgressSession(EgressPolicy policy)
{
    private readonly ConcurrentDictionary<string, Task<IPAddress[]>> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<HostPort, bool> _working = new();
    private volatile bool _loopbackNamed;

    public EgressPolicy Policy => policy;

    /// <summary>The addresses to connect to, or the fault.</summary>
    /// <param name="address">Host and port.</param>
    /// <param name="advertised">True where a broker named it, false where the learner did.</param>
    /// <param name="cancel">Ends the wait.</param>
    public async Task<(IReadOnlyList<IPEndPoint> Allowed, NotGradable? Fault)> DecideAsync(HostPort address, bool advertised, CancellationToken cancel)
    {
        // The lookup itself is shared by later callers, so it is not bound to the first caller's patience.
        var resolved = await _names.GetOrAdd(address.Host, host => policy.ResolveAsync(host, CancellationToken.None)).WaitAsync(cancel);
        if (resolved.Length == 0)
            return ([], new NotGradable(advertised ? NotGradableCause.AdvertisedAddress : NotGradableCause.UnknownHost, address.ToString()));
        var allowed = resolved.Select(ip => new IPEndPoint(ip, address.Port)).Where(policy.Allows).ToList();
        if (advertised && !_loopbackNamed) allowed.RemoveAll(endpoint => IPAddress.IsLoopback(endpoint.Address));
        // A cluster elsewhere that names this very machine has told clients the wrong address, whatever networks are allowed.
        if (allowed.Count == 0 && advertised && !_loopbackNamed && resolved.All(IPAddress.IsLoopback)) return ([], new NotGradable(NotGradableCause.AdvertisedAddress, address.ToString()));
        if (allowed.Count == 0) return ([], new NotGradable(NotGradableCause.NotAllowed, address.ToString()));
        if (!advertised && allowed.Any(endpoint => IPAddress.IsLoopback(endpoint.Address))) _loopbackNamed = true;
        return (allowed, null);
    }

    /// <summary>Connects through the relay, or to the first allowed address that answers.</summary>
    /// <exception cref="NotGradableException">No address is allowed, or none answers.</exception>
    public async Task<Stream> ConnectAsync(HostPort address, bool advertised, CancellationToken cancel)
    {
        if (policy.Relay is { } relay)
            return await TryConnectAsync(address, advertised, limit => relay.ConnectAsync(address, limit), cancel);

        var (allowed, fault) = await DecideAsync(address, advertised, cancel);
        if (fault is not null) throw new NotGradableException(fault);
        for (int index = 0; ; index++)
        {
            try
            {
                var endpoint = allowed[index];
                return await TryConnectAsync(address, advertised, limit => policy.ConnectAsync(endpoint, limit).AsTask(), cancel);
            }
            catch (NotGradableException) when (index < allowed.Count - 1)
            {
                // The name has another address.
            }
        }
    }

    /// <summary>From now on, a failure to connect to this address is not blamed on <c>advertised.listeners</c>.</summary>
    public void MarkAsWorking(HostPort address) => _working[address] = true;

    private async Task<Stream> TryConnectAsync(
        HostPort address, bool advertised, Func<CancellationToken, Task<Stream>> connect, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(policy.Timeouts.Request);
        NotGradableCause cause;
        try
        {
            var stream = await connect(limit.Token);
            MarkAsWorking(address);
            return stream;
        }
        catch (SocketException socket)
        {
            cause = socket.SocketErrorCode switch
            {
                SocketError.ConnectionRefused => NotGradableCause.Refused,
                SocketError.TimedOut => NotGradableCause.TimedOut,
                _ => NotGradableCause.Unreachable,
            };
        }
        catch (NotGradableException relayed) when (relayed.Fault.Cause
            is NotGradableCause.Refused or NotGradableCause.TimedOut or NotGradableCause.Unreachable or NotGradableCause.UnknownHost)
        {
            cause = relayed.Fault.Cause;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            cause = NotGradableCause.TimedOut;
        }

        var fault = new NotGradable(Explain(cause, address, advertised), address.ToString());
        throw new NotGradableException(fault, isTimeout: cause == NotGradableCause.TimedOut);
    }

    private NotGradableCause Explain(NotGradableCause cause, HostPort address, bool advertised)
    {
        if (_working.ContainsKey(address)) return cause == NotGradableCause.Refused ? NotGradableCause.BrokerStopped : cause;
        return advertised ? NotGradableCause.AdvertisedAddress : cause;
    }
}
