using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Web.Features.Course;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Labs as learners started them: today's from the course, older ones from the database.</summary>
internal sealed class LabVersions(CurrentCourse course) : IDisposable
{
    /// <summary>Labs with variables filled in that are kept in memory.</summary>
    private const int MostKept = 2_000;

    private readonly MemoryCache _filled = new(new MemoryCacheOptions { SizeLimit = MostKept });

    /// <summary>The lab of a session.</summary>
    public Task<Lab> OfAsync(KafkaQuizDbContext database, LabSession session, CancellationToken cancellationToken) =>
        OfAsync(database, session, session.LabHash, cancellationToken);

    /// <summary>Any version of a session's lab, with the learner's variables.</summary>
    public async Task<Lab> OfAsync(KafkaQuizDbContext database, LabSession session, string hash, CancellationToken cancellationToken)
    {
        var key = (hash, session.Seed, session.AcceptedFindings, session.CompanyRules);
        if (_filled.TryGetValue(key, out Lab? lab)) return lab!;
        var definition = await DefinitionAsync(database, session.LabId, hash, cancellationToken);
        lab = AttachedRules.Apply(definition.For(unchecked((ulong)session.Seed)), session.CompanyRules);
        lab = Observation.Widen(lab, session.AcceptedFindings);
        return _filled.Set(key, lab, new MemoryCacheEntryOptions { Size = 1, SlidingExpiration = TimeSpan.FromMinutes(30) });
    }

    /// <summary>Keeps the text of a lab that is being started.</summary>
    public static async Task KeepAsync(KafkaQuizDbContext database, LabDefinition lab, CancellationToken cancellationToken)
    {
        // Nearly always it is there, and then nothing is written.
        if (await database.Set<LabVersion>().AnyAsync(version => version.Hash == lab.ContentHash, cancellationToken)) return;
        var version = new LabVersion
        {
            Hash = lab.ContentHash,
            LabId = lab.Id,
            Canonical = lab.Canonical,
            PageKo = lab.PageTemplate.Ko,
            PageEn = lab.PageTemplate.En,
        };
        await database.InsertIfAbsentAsync(version, cancellationToken);
    }

    public void Dispose() => _filled.Dispose();

    /// <summary>The lab of a content hash that is current or was kept.</summary>
    public async Task<LabDefinition> DefinitionAsync(
        KafkaQuizDbContext database, string id, string hash, CancellationToken cancellationToken)
    {
        if (course.Content.Lab(id) is { } current && current.ContentHash == hash) return current;
        if (_filled.TryGetValue(hash, out LabDefinition? known)) return known!;
        var kept = await database.Set<LabVersion>().AsNoTracking().SingleAsync(version => version.Hash == hash, cancellationToken);
        var definition = LabArchive.Read(kept.Canonical, new LocalizedText(kept.PageKo, kept.PageEn));
        return _filled.Set(hash, definition, new MemoryCacheEntryOptions { Size = 1, SlidingExpiration = TimeSpan.FromMinutes(30) });
    }
}
