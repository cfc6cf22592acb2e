using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Threading.Channels;
using KafkaQuiz.Console.Budgets;

namespace KafkaQuiz.Console.Shell;

/// <summary>
/// A writer whose lines come out of a channel: the pipe between two commands. Both ends must run on one command loop, so read it with
/// WaitToReadAsync and TryRead only.
/// </summary>
internal sealed class LineChannel : TextWriter
{
    /// <summary>Unread characters above which a writer waits at its next yield. A pipe of Linux holds as many bytes.</summary>
    private const int Capacity = 64 * 1024;

    /// <summary>Each chunk is one or more whole lines. Only the last may lack its line end.</summary>
    private readonly Channel<string> _chunks = Channel.CreateUnbounded<string>();
    private readonly MemoryLease? _memory;
    private StringBuilder _open = new();
    private long _unread;
    private TaskCompletionSource? _drained;

    /// <param name="memory">Pays for what is written and not yet read.</param>
    public LineChannel(MemoryLease? memory)
    {
        _memory = memory;
        Reader = new LineReader(this);
    }

    public override Encoding Encoding => Encoding.UTF8;

    public ChannelReader<string> Reader { get; }

    public bool IsFull => _unread > Capacity;

    /// <summary>A channel that holds a text's lines and ends.</summary>
    public static ChannelReader<string> Of(string text)
    {
        var channel = new LineChannel(memory: null);
        channel.Write(text);
        channel.Complete();
        return channel.Reader;
    }

    /// <summary>How the line that was just read ended: with a line end, unless it was the last and had none.</summary>
    public static string EndOfLastRead(ChannelReader<string> reader) => reader is LineReader { WasOpen: true } ? "" : "\n";

    public override void Write(char value) => Write(value.ToString());

    /// <exception cref="BudgetExceededException">Too much is unread.</exception>
    public override void Write(string? value)
    {
        if (string.IsNullOrEmpty(value))
            return;
        _memory?.Add(CostOf(value));
        int wholeLines = value.LastIndexOf('\n') + 1;
        if (wholeLines > 0)
            Publish(value[..wholeLines]);
        _open.Append(value.AsSpan(wholeLines));
    }

    /// <summary>Ends the input of the reader; a last line without its end is a line too.</summary>
    public void Complete()
    {
        if (_open.Length > 0)
            Publish("");
        _chunks.Writer.TryComplete();
    }

    public Task WaitForRoomAsync(CancellationToken cancel)
    {
        _drained ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return _drained.Task.WaitAsync(cancel);
    }

    /// <summary>Two bytes for each character, as it is written, joined to a chunk and cut into lines.</summary>
    private static long CostOf(string text) => 6L * text.Length;

    private void Publish(string chunk)
    {
        if (_open.Length > 0)
        {
            chunk = _open.Append(chunk).ToString();
            _open = new StringBuilder();
        }

        _unread += chunk.Length;
        _chunks.Writer.TryWrite(chunk);
    }

    private void Release(string chunk)
    {
        _memory?.Add(-CostOf(chunk));
        _unread -= chunk.Length;
        if (_unread > 0)
            return;
        _drained?.SetResult();
        _drained = null;
    }

    private sealed class LineReader(LineChannel pipe) : ChannelReader<string>
    {
        /// <summary>Where the next line starts in the first chunk, which stays in the channel until it is read to its end.</summary>
        private int _position;

        public bool WasOpen { get; private set; }

        public override Task Completion => pipe._chunks.Reader.Completion;

        public override bool TryRead([MaybeNullWhen(false)] out string item)
        {
            item = null;
            if (!pipe._chunks.Reader.TryPeek(out string? chunk))
                return false;
            int end = chunk.IndexOf('\n', _position);
            WasOpen = end < 0;
            item = WasOpen ? chunk[_position..] : chunk[_position..end];
            _position += item.Length + 1;
            if (_position >= chunk.Length)
            {
                _position = 0;
                pipe._chunks.Reader.TryRead(out _);
                pipe.Release(chunk);
            }

            return true;
        }

        public override ValueTask<bool> WaitToReadAsync(CancellationToken cancellationToken = default) =>
            pipe._chunks.Reader.WaitToReadAsync(cancellationToken);
    }
}
