using System.Diagnostics.CodeAnalysis;
using System.Net.Security;

namespace KafkaQuiz.Practice.Remote;

/// <summary>
/// Keeps <see cref="SslStream.ShutdownAsync"/> from running while another thread decrypts. <see cref="SslStream"/> does not synchronise
/// the two, although both use the same OpenSSL connection. The stream's only reader holds the lock, except while it waits for the socket.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore without a wait handle holds no resource.")]
internal sealed class DecryptionLock
{
    private readonly SemaphoreSlim _semaphore = new(1, 1);
    private bool _isReading;

    /// <summary>Runs a read of the TLS stream under the lock.</summary>
    public async ValueTask<int> ReadAsync(Func<ValueTask<int>> read)
    {
        await _semaphore.WaitAsync();
        _isReading = true;
        try
        {
            return await read();
        }
        finally
        {
            _isReading = false;
            _semaphore.Release();
        }
    }

    /// <summary>Gives up the lock until the socket has delivered data. The handshake reads the socket without holding it.</summary>
    public async ValueTask<int> WaitForSocketAsync(ValueTask<int> receiving)
    {
        if (!_isReading)
            return await receiving;

        _semaphore.Release();
        try
        {
            return await receiving;
        }
        finally
        {
            await _semaphore.WaitAsync();
        }
    }

    /// <summary>Starts the shutdown under the lock, and waits for its message to be sent outside it.</summary>
    public async Task ShutdownAsync(Func<Task> shutdown)
    {
        Task sending;
        await _semaphore.WaitAsync();
        try
        {
            sending = shutdown();
        }
        finally
        {
            _semaphore.Release();
        }

        await sending;
    }
}
