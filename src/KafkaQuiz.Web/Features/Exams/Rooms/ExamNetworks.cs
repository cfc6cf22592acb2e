using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.Host.Networks;

namespace KafkaQuiz.Web.Features.Exams.Rooms;

/// <summary>Reads and applies <see cref="Assignment.AllowedNetworks"/>.</summary>
internal static partial class ExamNetworks
{
    public const string Field = "allowedNetworks";

    private const int MaxRanges = 50;
    private const int MaxRangeLength = 100;
    private const string Separator = ", ";
    private const string PrivateNetworks = "10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16";

    /// <summary>Of the virtual machine in which Docker Desktop runs containers, so they do not have it among their routes.</summary>
    private static readonly IPAddress DockerDesktopGateway = IPAddress.Parse("192.168.65.1");

    public static string[] Split(string stored) => stored.Split(Separator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Converts a typed list to its stored form, and reports the first entry that cannot be read.</summary>
    public static string Parse(string typed, FormErrors errors)
    {
        string text = RangeDash().Replace(TypedText.Plain(typed), "-");
        var ranges = ListSeparator().Split(text).Where(range => range.Length > 0).Distinct().ToList();
        if (ranges.Count > MaxRanges)
        {
            errors[Field] = T($"주소 범위는 {MaxRanges}개까지 입력할 수 있습니다.", $"You can enter up to {MaxRanges} address ranges.");
        }
        else if (ranges.Find(range => range.Length > MaxRangeLength || AddressRange.Parse(range) is null) is { } wrong)
        {
            errors[Field] = T(
                $"IP 주소나 범위가 아닙니다: {wrong}. 203.0.113.0/24, 203.0.113.10-50, 2001:db8::/48처럼 입력해 주세요.",
                $"Not an IP address or range: {wrong}. Write it like 203.0.113.0/24, 203.0.113.10-50 or 2001:db8::/48.");
        }

        return string.Join(Separator, ranges);
    }

    /// <summary>An empty list allows everybody. Otherwise an unknown address is refused.</summary>
    public static bool Allows(string stored, IPAddress? address) =>
        stored.Length == 0 || (address is not null && Split(stored).Any(range => AddressRange.Parse(range)?.Contains(address) == true));

    /// <summary>Why a learner may not start from this address; null if they may.</summary>
    public static string? FindRefusal(Assignment exam, AssignmentStanding? standing, IPAddress? address) =>
        standing is { IsAdmitted: true } || Allows(exam.AllowedNetworks, address) ? null : DescribeRefusal(address);

    public static string DescribeRefusal(IPAddress? address)
    {
        string shown = address is null ? "?" : AddressRange.Unmap(address).ToString();
        return T(
            $"이 시험은 지정된 네트워크에서만 응시할 수 있습니다(현재 주소: {shown}). VPN을 끄고 시험장 네트워크에 연결하거나, 감독자에게 접속 허용을 요청하세요.",
            $"This exam can be taken only from its own network, and your address is {shown}. "
            + "Turn off any VPN and connect to the exam room's network, or ask the staff to admit you.");
    }

    /// <summary>
    /// The range that the room around an instructor probably has. A public IPv4 address is usually shared through NAT, whereas each
    /// device has its own private or IPv6 address.
    /// </summary>
    public static string Suggest(IPAddress own)
    {
        var address = AddressRange.Unmap(own);
        if (IPAddress.IsLoopback(address)) return address.ToString();
        if (address.AddressFamily == AddressFamily.InterNetworkV6) return $"{AddressRange.FromPrefix(address, 64).First}/64";
        return Allows(PrivateNetworks, address) ? $"{AddressRange.FromPrefix(address, 24).First}/24" : address.ToString();
    }

    /// <summary>The same on a laptop that serves a classroom, where the instructor is at <c>localhost</c> and the subnet is known.</summary>
    /// <param name="classroom">The laptop's addresses, the room's first; empty on other servers.</param>
    public static string Suggest(IPAddress own, IReadOnlyList<LocalAddress> classroom)
    {
        var address = AddressRange.Unmap(own);
        var room = classroom.FirstOrDefault(local => IPAddress.IsLoopback(address) || GetSubnet(local).Contains(address));
        return room is null ? Suggest(own) : $"{GetSubnet(room).First}/{room.PrefixLength}";

        static AddressRange GetSubnet(LocalAddress local) => AddressRange.FromPrefix(local.Address, local.PrefixLength);
    }

    /// <summary>Whether the address is that of a gateway which has put its own in the visitor's place, as Docker's port proxy does.</summary>
    public static bool IsGateway(IPAddress address, IEnumerable<IPAddress> gateways) =>
        gateways.Append(DockerDesktopGateway).Contains(AddressRange.Unmap(address));

    /// <summary>Whether the address is that of a proxy, which all visitors share. A trusted proxy's entry has been consumed.</summary>
    public static bool IsBehindUntrustedProxy(HttpRequest request) =>
        request.Headers.ContainsKey("X-Forwarded-For") && !request.Headers.ContainsKey("X-Original-For");

    [GeneratedRegex(@"[ ]{0,3}[-~–][ ]{0,3}")]
    private static partial Regex RangeDash();

    [GeneratedRegex(@"[\s,;]+")]
    private static partial Regex ListSeparator();
}
