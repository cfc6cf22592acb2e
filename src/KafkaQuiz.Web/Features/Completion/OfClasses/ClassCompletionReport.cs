using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>What of a class's completions is asked for.</summary>
/// <param name="Search">Part of a name, a student number or an address.</param>
/// <param name="Group">Only members of that group.</param>
/// <param name="State"><c>done</c>, <c>open</c> or <c>revoked</c>; else all.</param>
/// <param name="Sort"><c>number</c>, <c>name</c>, <c>date</c> or <c>missing</c>; with <c>-</c> before it the other way round.</param>
/// <param name="Page">From 1.</param>
public sealed record ClassCompletionQuery(string? Search, string? Group, string? State, string? Sort, int? Page);

/// <summary>A learner of the class.</summary>
/// <param name="Entry">Who.</param>
/// <param name="Completion">The newest, also one that was taken back; null while something is open.</param>
/// <param name="Certificate">Number of the certificate that counts; null where there is none.</param>
/// <param name="Requirements">What the class asks for, and how the learner stands with it; of who completed it, how it was then.</param>
public sealed record ClassCompletionRow(MemberEntry Entry, CompletedCourse? Completion, string? Certificate, IReadOnlyList<Requirement> Requirements)
{
    public IEnumerable<Requirement> Missing => Requirements.Where(one => !one.IsMet);

    /// <summary>Of somebody whose data was erased the class knows only whether they had completed it.</summary>
    public string State => Completion switch
    {
        null => Entry.Member.HadCompleted ? "done" : "open",
        { RevokedAt: null } => "done",
        _ => "revoked",
    };
}

/// <summary>Who completed a class when, and who lacks what.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Rule">Null where the class is completed with the course.</param>
/// <param name="Assignments">Those of the class.</param>
/// <param name="Rows">Those that were asked for, all pages.</param>
/// <param name="Completed">How many of all learners completed the class.</param>
/// <param name="Learners">How many there are.</param>
/// <param name="Groups">Names of the groups.</param>
/// <param name="Query">What was asked for.</param>
public sealed record ClassCompletionTable(
    ClassSeat Seat, ClassRule? Rule, IReadOnlyList<Assignment> Assignments, IReadOnlyList<ClassCompletionRow> Rows, int Completed, int Learners, IReadOnlyList<string> Groups,
    ClassCompletionQuery Query)
{
    public const int PageSize = 100;

    /// <summary>Whether the class has no completion. Who completed it before is still there.</summary>
    public bool HasNone => Rule is { NoCompletion: true };

    /// <summary>When a rule that was changed a moment ago begins to complete the class; null where it does already.</summary>
    public DateTimeOffset? RuleWaitsUntil { get; init; }

    public int Pages => Math.Max(1, (Rows.Count + PageSize - 1) / PageSize);

    public int Page => Math.Clamp(Query.Page ?? 1, 1, Pages);

    public IEnumerable<ClassCompletionRow> Shown => Rows.Skip((Page - 1) * PageSize).Take(PageSize);
}

/// <summary>Reads who completed a class, for its staff. Whoever has met all by now has it written down with this look.</summary>
internal sealed class ClassCompletionReport(ClassAccess access, ClassMembers members, RecordClassCompletions record, JudgeClass judge, KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>Null where the user may not see it.</returns>
    public async Task<ClassCompletionTable?> HandleAsync(ClaimsPrincipal user, Guid classId, ClassCompletionQuery query, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var open = await record.Open.Where(member => member.ClassId == classId).ToListAsync(cancellationToken);
        var (rule, standings, _) = await record.HandleAsync(seat.Class, open, cancellationToken);
        var completions = (await database.Set<CompletedCourse>().AsNoTracking().Where(completed => completed.ClassId == classId).ToListAsync(cancellationToken))
            .OrderBy(completed => completed.RevokedAt is null).ThenBy(completed => completed.RecordedAt).GroupBy(completed => completed.LearnerId).ToDictionary(of => of.Key, of => of.Last());
        var certificates = await database.Set<IssuedCertificate>().AsNoTracking().Where(certificate => certificate.Completion!.ClassId == classId && certificate.RevokedAt == null)
            .ToDictionaryAsync(certificate => certificate.CompletionId, certificate => certificate.Number, cancellationToken);
        var waitsUntil = RecordClassCompletions.GetWaitEnd(await judge.FindRuleAsync(classId, cancellationToken), time.GetUtcNow());
        var assignments = await database.Set<Assignment>().AsNoTracking().Where(assignment => assignment.ClassId == classId).ToListAsync(cancellationToken);
        var reported = await database.ReportedLearners().Where(member => member.ClassId == classId)
            .Select(member => member.Id).ToHashSetAsync(cancellationToken);
        var rows = (
            from entry in await members.OfAsync(classId, cancellationToken)
            where reported.Contains(entry.Member.Id)
            let completion = entry.Member.UserId is { } learner ? completions.GetValueOrDefault(learner) : null
            select new ClassCompletionRow(
                entry, completion, completion is null ? null : certificates.GetValueOrDefault(completion.Id),
                completion is not null ? OwnClassCompletion.Read(completion).Met : standings.TryGetValue(entry.Member.Id, out var standing) ? standing.Requirements : [])).ToList();
        var counted = rows.FindAll(row => !row.Entry.AwaitsApproval);
        return new(
            seat, rule, assignments, [.. Sorted(rows.Where(row => Matches(row, query)), query.Sort)], counted.Count(row => row.State == "done"), counted.Count,
            [.. rows.Select(row => row.Entry.Member.GroupName).Where(name => name.Length > 0).Distinct().Order(StringComparer.CurrentCulture)], query)
        {
            RuleWaitsUntil = rule is { NoCompletion: true } ? null : waitsUntil,
        };
    }

    private static bool Matches(ClassCompletionRow row, ClassCompletionQuery query) =>
        (string.IsNullOrWhiteSpace(query.State) || row.State == query.State) && row.Entry.Matches(query.Group, query.Search);

    private static IEnumerable<ClassCompletionRow> Sorted(IEnumerable<ClassCompletionRow> rows, string? by)
    {
        var sorted = by?.TrimStart('-') switch
        {
            "name" => rows.OrderBy(row => row.Entry.Name, StringComparer.CurrentCulture),
            // Who has not completed the class comes last, by what is left.
            "date" => rows.OrderBy(row => row.Completion?.CompletedAt ?? DateTimeOffset.MaxValue).ThenBy(row => row.Missing.Count()),
            "missing" => rows.OrderBy(row => row.Missing.Count()),
            // By number, as the members come.
            _ => rows,
        };
        return by is ['-', ..] ? sorted.Reverse() : sorted;
    }
}
