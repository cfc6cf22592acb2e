using System.Text;

namespace KafkaQuiz.Console.Files;

/// <summary>
/// A session's folders and small text files, in memory: at most 64 files of 256 Ki characters, 4 Mi in all. Safe for concurrent use; a
/// file that a background job writes can be read meanwhile.
/// </summary>
public sealed class VirtualFiles
{
    public const int MaxFiles = 64;
    public const int MaxLength = 256 * 1024;
    public const int MaxTotal = 4 * 1024 * 1024;

    /// <summary>Of a full path, in characters: more than fits into a typed line.</summary>
    internal const int MaxPathLength = 17 * 1024;

    /// <summary>Where a session begins, and what <c>~</c> means.</summary>
    public const string Home = "/home/kafka";

    private readonly SortedDictionary<string, StringBuilder> _files;
    private readonly SortedSet<string> _folders;
    private readonly Lock _lock;

    public VirtualFiles()
    {
        _files = new(StringComparer.Ordinal);
        _folders = new(StringComparer.Ordinal) { "/", "/home", Home, "/tmp" };
        _lock = new();
    }

    /// <summary>The same files and folders as <paramref name="shared"/>, with a current folder of its own.</summary>
    internal VirtualFiles(VirtualFiles shared)
    {
        _files = shared._files;
        _folders = shared._folders;
        _lock = shared._lock;
    }

    /// <summary>Full paths of all files, in order.</summary>
    public IReadOnlyList<string> Paths
    {
        get
        {
            lock (_lock)
                return [.. _files.Keys];
        }
    }

    /// <summary>The folder that relative paths begin at.</summary>
    public string Current { get; private set; } = Home;

    /// <summary>The file's text, or null.</summary>
    public string? Read(string path)
    {
        lock (_lock)
            return _files.GetValueOrDefault(FullPath(path))?.ToString();
    }

    /// <summary>Creates or replaces a file; folders on its way are made.</summary>
    /// <exception cref="InvalidOperationException">Too many files, or too long.</exception>
    public void Write(string path, string text)
    {
        lock (_lock)
        {
            // First, so that a text that does not fit leaves the old one as it was.
            RequireRoom(path, text.Length, text.Length - (_files.GetValueOrDefault(FullPath(path))?.Length ?? 0));
            Create(path);
            Append(path, text);
        }
    }

    /// <summary>Makes a file empty, or a new one, with the folders on its way.</summary>
    /// <exception cref="InvalidOperationException">Too many files, or the path is a folder.</exception>
    internal void Create(string path)
    {
        var full = FullPath(path);
        lock (_lock)
        {
            if (_folders.Contains(full))
                throw new InvalidOperationException($"{path}: Is a directory");
            if (!_files.ContainsKey(full) && _files.Count >= MaxFiles)
                throw new InvalidOperationException($"{path}: more than {MaxFiles} files");
            RequireShortPath(full);
            MakeFolders(Parent(full));
            _files[full] = new StringBuilder();
        }
    }

    /// <summary>Adds to a file's end.</summary>
    /// <exception cref="InvalidOperationException">The file or all files would be too long; nothing was added.</exception>
    internal void Append(string path, string text)
    {
        var full = FullPath(path);
        lock (_lock)
        {
            if (!_files.ContainsKey(full))
                Create(path);
            var file = _files[full];
            RequireRoom(path, file.Length + text.Length, text.Length);
            file.Append(text);
        }
    }

    /// <returns>False when there was none.</returns>
    public bool Delete(string path)
    {
        lock (_lock)
            return _files.Remove(FullPath(path));
    }

    /// <summary>Files and folders in a folder, by name; folders end with a slash. Null when there is no such folder.</summary>
    public IReadOnlyList<string>? List(string folder)
    {
        var full = FullPath(folder);
        lock (_lock)
        {
            if (!_folders.Contains(full))
                return null;
            var inside = full == "/" ? "/" : full + "/";
            return [.. _files.Keys.Where(f => Parent(f) == full).Select(f => f[inside.Length..])
                .Concat(_folders.Where(f => f != "/" && Parent(f) == full).Select(f => f[inside.Length..] + "/")).Order(StringComparer.Ordinal)];
        }
    }

    internal bool IsFile(string path)
    {
        lock (_lock)
            return _files.ContainsKey(FullPath(path));
    }

    internal bool IsFolder(string path)
    {
        lock (_lock)
            return _folders.Contains(FullPath(path));
    }

    /// <summary>Makes a folder and those above it.</summary>
    /// <exception cref="InvalidOperationException">There is a file of that name, or there are too many folders.</exception>
    internal void MakeFolder(string path)
    {
        lock (_lock)
            MakeFolders(FullPath(path));
    }

    /// <summary>Removes a folder with all that is in it.</summary>
    internal void DeleteFolder(string path)
    {
        var full = FullPath(path);
        lock (_lock)
        {
            foreach (var file in _files.Keys.Where(f => f.StartsWith(full + "/", StringComparison.Ordinal)).ToList())
                _files.Remove(file);
            _folders.RemoveWhere(f => f == full || f.StartsWith(full + "/", StringComparison.Ordinal));
            MakeFolders(Home);
            if (!_folders.Contains(Current))
                Current = Home;
        }
    }

    internal IReadOnlyList<string> Folders
    {
        get
        {
            lock (_lock)
                return [.. _folders];
        }
    }

    /// <returns>False when there is no such folder.</returns>
    internal bool Enter(string folder)
    {
        lock (_lock)
        {
            if (!_folders.Contains(FullPath(folder)))
                return false;
            Current = FullPath(folder);
            return true;
        }
    }

    /// <summary>A path from the root, without . and .., however it was typed.</summary>
    public string FullPath(string path)
    {
        var typed = path.Trim();
        var from = typed is "~" || typed.StartsWith("~/", StringComparison.Ordinal) ? Home + typed[1..] : typed.StartsWith('/') ? typed : Current + "/" + typed;
        var parts = new List<string>();
        foreach (var part in from.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (part == "..")
                parts.RemoveRange(Math.Max(0, parts.Count - 1), Math.Min(1, parts.Count));
            else if (part != ".")
                parts.Add(part);
        }
        return "/" + string.Join('/', parts);
    }

    private static void RequireShortPath(string full)
    {
        if (full.Length > MaxPathLength)
            throw new InvalidOperationException("File name too long");
    }

    private void RequireRoom(string path, int newLength, int growth)
    {
        if (newLength > MaxLength)
            throw new InvalidOperationException($"{path}: more than {MaxLength} characters");
        if (_files.Values.Sum(file => (long)file.Length) + growth > MaxTotal)
            throw new InvalidOperationException($"{path}: more than {MaxTotal} characters in all files");
    }

    private void MakeFolders(string full)
    {
        RequireShortPath(full);
        var at = "";
        foreach (var part in full.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            at += "/" + part;
            if (_files.ContainsKey(at))
                throw new InvalidOperationException($"{at}: Not a directory");
            if (_folders.Count >= MaxFiles && !_folders.Contains(at))
                throw new InvalidOperationException($"{at}: more than {MaxFiles} folders");
            _folders.Add(at);
        }
    }

    internal static string Parent(string full) => full.LastIndexOf('/') is > 0 and var slash ? full[..slash] : "/";
}
