using System.Data.Common;
using System.Globalization;
using System.Text.RegularExpressions;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>
/// How people write where a PostgreSQL database is: <c>Host=…;Database=…;Username=…</c>, <c>postgres://user:password@host:5432/name</c>,
/// or <c>host=… dbname=… user=…</c>.
/// </summary>
public static partial class PostgreSqlAddress
{
    private const string Forms =
        "Host=…;Database=…;Username=… 또는 postgres://… 주소여야 합니다. / must be Host=…;Database=…;Username=…, or an address postgres://….";

    /// <returns>The connection string with what KafkaQuiz needs added to it, or null where <see cref="Read"/> refuses the text.</returns>
    public static string? Parse(string text)
    {
        try
        {
            return Read(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <returns>The connection string with what KafkaQuiz needs added to it.</returns>
    /// <exception cref="FormatException">Says what is wrong, in Korean and English. It repeats no value: that may be a
    /// password.</exception>
    public static string Read(string text)
    {
        var address = new NpgsqlConnectionStringBuilder();
        if (LibpqAddress.Parse(text.Trim()) is { } settings)
        {
            foreach (var (name, value) in settings) Assign(address, name, LibpqAddress.ToDriver(name, value));
        }
        else
        {
            foreach (var (name, value) in SplitConnectionString(text)) Assign(address, name, (name, value));
        }

        if (string.IsNullOrWhiteSpace(address.Host)) throw new FormatException(Forms);
        var hosts = address.Host.Split(',', StringSplitOptions.TrimEntries);
        if (!hosts.All(IsHost)) throw InvalidValue("host");
        ChooseWritableHost(address, hosts.Length);
        AddDefaults(address);
        return address.ToString();
    }

    /// <summary>Whether the text is meant as an address, also if it has a mistake.</summary>
    public static bool LooksLikeAddress(string text) => LibpqAddress.IsUrl(text.Trim()) || KnownSetting().IsMatch(text);

    /// <summary>Sets what the operator has not set.</summary>
    internal static void SetDefault(this NpgsqlConnectionStringBuilder address, string name, object value)
    {
        if (!address.ContainsKey(name) || !address.ShouldSerialize(name)) address[name] = value;
    }

    private static List<(string Name, string Value)> SplitConnectionString(string text)
    {
        try
        {
            var pairs = new DbConnectionStringBuilder { ConnectionString = text };
            return [.. pairs.Keys.Cast<string>().Select(name => (name, (string)pairs[name]))];
        }
        catch (ArgumentException)
        {
            throw new FormatException(Forms);
        }
    }

    private static void Assign(NpgsqlConnectionStringBuilder address, string writtenName, (string Name, string? Value) setting)
    {
        if (!address.ContainsKey(setting.Name))
        {
            // Anything else is more likely the rest of a password that lacks its quotes.
            if (!SettingName().IsMatch(writtenName)) throw new FormatException(Forms);
            throw new FormatException($"지원하지 않는 접속 설정입니다. / this connection setting is not supported: {writtenName}");
        }

        try
        {
            address[setting.Name] = setting.Value;
        }
        catch (Exception error) when (error is ArgumentException or FormatException or OverflowException)
        {
            throw InvalidValue(writtenName);
        }
    }

    private static FormatException InvalidValue(string name) =>
        new($"접속 설정의 값이 잘못되었습니다. / this connection setting has an invalid value: {name}");

    private static bool IsHost(string host)
    {
        var parts = host[(host.LastIndexOf(']') + 1)..].Split(':');
        bool hasPort = parts.Length == 2;
        return host.Length > 0 && (!hasPort || ushort.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out _));
    }

    /// <summary>
    /// Every connection goes to the server that takes writes: a standby would show a learner an attempt without its last
    /// answer.
    /// </summary>
    private static void ChooseWritableHost(NpgsqlConnectionStringBuilder address, int hosts)
    {
        if (address.TargetSessionAttributes is "standby" or "prefer-standby" or "read-only")
        {
            throw new FormatException(
                "쓰기가 가능한 서버가 필요합니다. target_session_attrs를 지우거나 read-write로 바꾸세요. / "
                + "a writable server is required. Remove target_session_attrs, or set it to read-write.");
        }

        // The driver refuses the setting for a single host.
        address.TargetSessionAttributes = hosts > 1 ? "read-write" : null;
        if (hosts == 1) return;
        // For each host: one that is silent must leave time for the next.
        address.SetDefault("Timeout", 2);
        address.SetDefault("Host Recheck Seconds", 5);
    }

    private static void AddDefaults(NpgsqlConnectionStringBuilder address)
    {
        address.SetDefault("Application Name", "KafkaQuiz");
        // Three nodes get along with the 100 connections that PostgreSQL has by default: each takes as many again for short reads, and
        // eight for short writes.
        address.SetDefault("Maximum Pool Size", 10);
        // As long as a request waits for another writer.
        address.SetDefault("Timeout", 5);
        address.SetDefault("Command Timeout", 5);
        // Nothing changes a session, so the pool has nothing to reset.
        address.SetDefault("No Reset On Close", true);
        // Otherwise Npgsql looks for Kerberos before each connection, and complains where its library is missing, as in the container
        // images of .NET.
        address.SetDefault("GSS Encryption Mode", GssEncryptionMode.Disable);
        // A server that went away without a word is noticed.
        address.SetDefault("Keepalive", 30);
    }

    [GeneratedRegex(
        @"(^|[;\s])(host|server|database|dbname|username|password)\s*=", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex KnownSetting();

    [GeneratedRegex("^[A-Za-z_ ]{2,40}$")]
    private static partial Regex SettingName();
}
