using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;

namespace KafkaQuiz.Web.Features.Accounts.Privacy;

/// <summary>For the export of the account page: what the user agreed to, and everybody who looked at their data.</summary>
internal sealed class PrivacyOfUser(KafkaQuizDbContext database, WhoLooked looked) : IPersonalData
{
    public string Name => "privacy";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var consent = await database.Users.Where(row => row.Id == user).Select(row => new { row.ConsentVersion, row.ConsentedAt }).SingleAsync(cancellationToken);
        var classes = await (
            from member in database.Set<ClassMember>()
            where member.UserId == user && member.ConsentedAt != null
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            select new { Class = classroom.Name, member.ConsentVersion, member.ConsentedAt }).ToListAsync(cancellationToken);
        var seen = await looked.OfAsync(user, int.MaxValue, cancellationToken);
        return new
        {
            consent.ConsentVersion,
            consent.ConsentedAt,
            Classes = classes,
            SeenBy = seen.Select(one => new { one.At, one.By, What = one.Kind.ToString(), one.Class, one.Subject }),
        };
    }
}
