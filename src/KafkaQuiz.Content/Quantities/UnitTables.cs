namespace KafkaQuiz.Content.Quantities;

/// <summary>
/// The spellings of units, in one table for each quantity. A rate is a unit of these tables per unit of time (<see cref="Rate"/>).
/// </summary>
internal static class UnitTables
{
    private const string TimeScale = "time";
    private const string BitScale = "bits";
    private const string BinaryScale = "binary bytes";

    public static IReadOnlyList<UnitDefinition> Time { get; } =
    [
        new("ns, nsec, nanosecond, nanoseconds, nanos, 나노초") { Scale = TimeScale, Size = 0.000_001m },
        new("μs, us, usec, microsecond, microseconds, micros, 마이크로초") { Scale = TimeScale, Size = 0.001m },
        new("ms, msec, msecs, millisecond, milliseconds, millis, 밀리초, 밀리세컨드") { Scale = TimeScale },
        new("s, sec, secs, second, seconds, 초") { Scale = TimeScale, Size = 1_000 },
        new("min, mins, minute, minutes, 분", "m") { Scale = TimeScale, Size = 60_000 },
        new("h, hr, hrs, hour, hours, 시간") { Scale = TimeScale, Size = 3_600_000 },
        new("d, day, days, 일") { Scale = TimeScale, Size = 86_400_000 },
        new("week, weeks, wk, wks, 주, 주일") { Scale = TimeScale, Size = 604_800_000 },
        new("month, months, mo, 개월, 달, 월"),
    ];

    public static IReadOnlyList<UnitDefinition> DataSize { get; } =
    [
        new("B, byte, bytes, 바이트"),
        new("KB, kbyte, kbytes, kilobyte, kilobytes, 킬로바이트", "K, 킬로"),
        new("MB, mbyte, mbytes, megabyte, megabytes, 메가바이트", "M, meg, megs, 메가"),
        new("GB, gbyte, gbytes, gigabyte, gigabytes, 기가바이트", "G, gig, gigs, 기가"),
        new("TB, tbyte, tbytes, terabyte, terabytes, 테라바이트", "T, 테라"),
        new("PB, petabyte, petabytes, 페타바이트", "페타"),
        new("KiB, Ki, kibibyte, kibibytes, 키비바이트", "K, 킬로") { Scale = BinaryScale },
        new("MiB, Mi, mebibyte, mebibytes, 메비바이트", "M, meg, megs, 메가") { Scale = BinaryScale, Size = 1L << 10 },
        new("GiB, Gi, gibibyte, gibibytes, 기비바이트", "G, gig, gigs, 기가") { Scale = BinaryScale, Size = 1L << 20 },
        new("TiB, Ti, tebibyte, tebibytes, 테비바이트", "T, 테라") { Scale = BinaryScale, Size = 1L << 30 },
        new("bit, bits, 비트") { Scale = BitScale },
        new("kbit, kbits, Kb, kilobit, kilobits, 킬로비트", "K, 킬로") { Scale = BitScale, Size = 1e3m },
        new("Mbit, Mbits, Mb, megabit, megabits, 메가비트", "M, meg, megs, 메가") { Scale = BitScale, Size = 1e6m },
        new("Gbit, Gbits, Gb, gigabit, gigabits, 기가비트", "G, gig, gigs, 기가") { Scale = BitScale, Size = 1e9m },
        new("Tbit, Tbits, Tb, terabit, terabits, 테라비트", "T, 테라") { Scale = BitScale, Size = 1e12m },
    ];

    public static IReadOnlyList<UnitDefinition> Percentage { get; } = [new("%, percent, per cent, percentage, pct, 퍼센트, 프로")];

    public static IReadOnlyList<UnitDefinition> Money { get; } = [new("USD, $, dollar, dollars, 달러, 불"), new("원, KRW, ₩, won")];

    /// <summary>What is counted or numbered. The short forms are the Korean counting words that go with it.</summary>
    public static IReadOnlyList<UnitDefinition> Things { get; } =
    [
        Thing("record, message, msg, event, entry, 레코드, 메시지, 메세지, 이벤트", "건, ea"),
        Thing("broker, node, server, machine, 브로커, 노드, 서버", "대"),
        Thing("consumer, instance, member, 컨슈머, 소비자, 인스턴스, 멤버", "명"),
        Thing("controller, 컨트롤러", "대"),
        Thing("producer, 프로듀서"),
        Thing("group, consumer group, 그룹, 컨슈머 그룹"),
        Thing("topic, 토픽"),
        Thing("partition, 파티션"),
        Thing("replica, copy, 복제본, 레플리카, 사본"),
        Thing("offset, 오프셋, 옵셋"),
        Thing("segment, segment file, 세그먼트, 세그먼트 파일"),
        Thing("request, req, call, 요청, 호출", "건, 번, 회"),
        Thing("operation, op, IO, I/O, 연산, 입출력", "건, 번, 회"),
        Thing("connection, conn, link, socket, 연결, 커넥션, 소켓"),
        Thing("listener, 리스너"),
        Thing("packet, pkt, 패킷"),
        Thing("descriptor, fd, file descriptor, file handle, open file, 디스크립터, 파일 디스크립터, 파일 핸들"),
        Thing("map, mmap, mapping, memory map, map area, 맵, 매핑, 메모리 맵"),
        Thing("inode, 아이노드"),
        Thing("core, CPU, vCPU, 코어"),
        Thing("thread, 스레드, 쓰레드"),
        Thing("task, 태스크"),
        Thing("window, 윈도, 윈도우"),
        Thing("session, 세션"),
        Thing("schema, 스키마"),
        Thing("volume, 볼륨"),
        Thing("container, 컨테이너"),
        new("time, times", "번, 회"),
    ];

    /// <summary>Every table but that of the things.</summary>
    public static IReadOnlyList<UnitDefinition> Measures { get; } = [.. Time, .. DataSize, .. Percentage, .. Money];

    public static IReadOnlyList<UnitDefinition> All { get; } = [.. Measures, .. Things];

    /// <summary>The unit that a text names. The case decides only between units such as <c>Mb</c> and <c>MB</c>.</summary>
    public static UnitDefinition? Find(this IReadOnlyList<UnitDefinition> table, string text) =>
        table.FirstOrDefault(unit => unit.Spellings.Contains(text))
        ?? table.FirstOrDefault(unit => unit.IsSpelled(text))
        ?? table.FirstOrDefault(unit => unit.IsNamedBy(text));

    private static UnitDefinition Thing(string nouns, string counters = "")
    {
        var plurals = nouns.Split(", ").Where(noun => char.IsAscii(noun[^1]))
            .Select(noun => noun[^1] == 'y' ? noun[..^1] + "ies" : noun + "s");
        return new($"{nouns}, {string.Join(", ", plurals)}", $"개, {counters}");
    }
}
