using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Sharing;

/// <summary>A class whose assignments use a bank.</summary>
/// <param name="Id">The id of the class.</param>
/// <param name="Name">Its name and term.</param>
/// <param name="Staff">The names of its instructors and assistants, who can see the assigned questions.</param>
/// <param name="Access"><c>all</c>, <c>existing</c> if it gets no questions that are added to the bank, or <c>none</c>.</param>
public sealed record BankClass(Guid Id, string Name, IReadOnlyList<string> Staff, [Values(typeof(BankClassAccess))] string Access);

/// <summary>Shows a bank's owner which classes use it, and revokes or restores their access.</summary>
internal sealed class BankClasses(KafkaQuizDbContext database, ContextReader reader)
{
    public async Task<List<BankClass>> ListAsync(OpenBank bank, CancellationToken cancellationToken)
    {
        var uses = await ListUsesAsync(bank, cancellationToken);
        var access = uses.ToDictionary(use => use.ClassId, use => use.Access.ToString().ToLowerInvariant());
        var ids = access.Keys.ToList();
        var classes = await database.Set<Classroom>().AsNoTracking().Where(classroom => ids.Contains(classroom.Id))
            .OrderByDescending(classroom => classroom.CreatedAt).ToListAsync(cancellationToken);
        var staff = await (
            from member in database.EnrolledMembers()
            where ids.Contains(member.ClassId) && member.Role != ClassRole.Learner
            join user in database.Users on member.UserId equals user.Id
            orderby member.Role descending, user.DisplayName
            select new { member.ClassId, user.DisplayName }).ToListAsync(cancellationToken);
        var names = staff.ToLookup(member => member.ClassId, member => member.DisplayName);
        return classes.ConvertAll(row => new BankClass(row.Id, $"{row.Name} {row.Term}".Trim(), [.. names[row.Id]], access[row.Id]));
    }

    /// <param name="bank">Opened by its owner.</param>
    /// <param name="classId">A class that uses it.</param>
    /// <param name="access"><c>all</c> or <c>none</c>.</param>
    /// <param name="cancellationToken">Cancels the write.</param>
    public Task<FormErrors> SetAccessAsync(OpenBank bank, Guid? classId, string? access, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<FormErrors>(
            async () =>
            {
                if (access is not ("all" or "none")) return new("", T("권한은 all 또는 none이어야 합니다.", "The access must be all or none."));
                var use = (await ListUsesAsync(bank, cancellationToken)).Find(use => use.ClassId == classId);
                if (use is null) return new("", T("이 문제 은행을 사용하는 수업이 아닙니다.", "That class does not use this bank."));

                await database.Set<BankClassGrant>().Where(grant => grant.BankKey == bank.Key && grant.ClassId == use.ClassId)
                    .ExecuteDeleteAsync(cancellationToken);

                // Without a row, the class's access still ends with that of its instructors.
                if (access == "all" && use.HasReader) return [];
                var stored = access == "all" ? BankClassAccess.All : BankClassAccess.None;
                database.Add(new BankClassGrant { BankKey = bank.Key, ClassId = use.ClassId, Access = stored });
                await database.SaveChangesAsync(cancellationToken);
                return [];
            },
            cancellationToken);

    private ValueTask<List<BankUse>> ListUsesAsync(OpenBank bank, CancellationToken cancellationToken) =>
        reader.ReadAsync(state => BankClassGrants.ListUsesAsync(state, bank.Key), cancellationToken);
}
