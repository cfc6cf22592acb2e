using KafkaQuiz.Credentials.Status;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Where certificates are checked. These addresses stand on paper and in badges: they never change.</summary>
internal static class CertificateAddress
{
    public const string Checks = "/certificates";
    public const string Lists = "/certificates/status/";

    /// <summary>After the address of a certificate: its badge, for whoever has the number.</summary>
    public const string OfBadge = "/badge";

    public static string Of(string number) => $"{Checks}/{number}";

    /// <summary>Whether the site has an address to print. That of a request, or of a laptop in a room, ends with the class.</summary>
    public static bool IsLasting(Settings settings)
    {
        if (settings.PublicUrl is not { } url || PublicAddress.IsLoopback(url.AbsoluteUri)) return false;

        bool isDomain = url.HostNameType == UriHostNameType.Dns
            && url.Host.Contains('.', StringComparison.Ordinal)
            && !url.Host.EndsWith(".local", StringComparison.Ordinal);
        return isDomain || !settings.IsClassroom;
    }

    /// <summary>Where a badge of this place says that revocation is told.</summary>
    public static StatusEntry Status(Settings settings, int place) =>
        new(List(settings, place / StatusList.Length), place % StatusList.Length);

    public static string List(Settings settings, int list) => Site(settings) + Lists + list.ToString(System.Globalization.CultureInfo.InvariantCulture);

    public static string Site(Settings settings) => settings.PublicSite!;
}
