using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;

namespace KafkaQuiz.Web.Features.Course.OwnNotes;

/// <summary>
/// Finds instructors' published notes. One is found by those who can open its bank, and by the approved members of a class that has it
/// in its list, unless the bank's owner has revoked that class's access.
/// </summary>
internal sealed class NoteCatalog(KafkaQuizDbContext database)
{
    private IQueryable<BankNote> Published => database.Set<BankNote>().Where(note => note.Published != null);

    private IQueryable<BankClassGrant> Revocations =>
        database.Set<BankClassGrant>().AsNoTracking().Where(grant => grant.Access == BankClassAccess.None);

    /// <returns>Null if there is no such note, or the user may not read it.</returns>
    public async Task<PublishedNote?> FindAsync(Guid user, string id, CancellationToken cancellationToken)
    {
        if (!IsId(id)) return null;
        bool mayRead = await InBanksOf(user).AnyAsync(note => note.Id == id, cancellationToken)
            || (await ListGrantedAsync(ClassesOf(user), cancellationToken)).Contains(id);
        return mayRead ? (await ReadAsync([id], cancellationToken)).SingleOrDefault() : null;
    }

    /// <summary>For an administrator, who can open every class but no bank.</summary>
    public async Task<PublishedNote?> FindInAnyClassAsync(string id, CancellationToken cancellationToken)
    {
        if (!IsId(id)) return null;
        var granted = await ListGrantedAsync(database.ClassesWithNotes(OwnQuestion.GetBankKey(id)), cancellationToken);
        return granted.Contains(id) ? (await ReadAsync([id], cancellationToken)).SingleOrDefault() : null;
    }

    /// <summary>The notes of the user's classes.</summary>
    public async Task<List<NoteEntry>> ListOfClassesAsync(Guid user, CancellationToken cancellationToken) =>
        await DescribeAsync(await ListGrantedAsync(ClassesOf(user), cancellationToken), cancellationToken);

    /// <summary>The notes that an instructor may add to a class.</summary>
    public Task<List<NoteEntry>> ListAddableAsync(Guid user, CancellationToken cancellationToken) =>
        ListAsync(InBanksOf(user), cancellationToken);

    /// <summary>Ids of sections are ignored. The caller has checked access.</summary>
    public async Task<List<NoteEntry>> DescribeAsync(IEnumerable<string> ids, CancellationToken cancellationToken)
    {
        var own = ids.Where(IsId).ToList();
        return own.Count == 0 ? [] : await ListAsync(Published.Where(note => own.Contains(note.Id)), cancellationToken);
    }

    /// <summary>The caller has checked access.</summary>
    public async Task<List<PublishedNote>> ReadAsync(List<string> ids, CancellationToken cancellationToken)
    {
        var rows = await Published.Where(note => ids.Contains(note.Id)).OrderBy(note => note.Id)
            .Select(note => new
            {
                Entry = new NoteEntry(note.Id, note.PublishedTitle, note.PublishedSection, note.Revision),
                note.Published,
            })
            .ToListAsync(cancellationToken);
        return rows.ConvertAll(row => new PublishedNote(row.Entry, row.Published!));
    }

    /// <summary>The keys of the banks whose notes a class can no longer read.</summary>
    public Task<List<string>> ListRevokedBanksAsync(Guid classId, CancellationToken cancellationToken) =>
        Revocations.Where(grant => grant.ClassId == classId).Select(grant => grant.BankKey).ToListAsync(cancellationToken);

    // PostgreSQL refuses a text with a NUL, even in a comparison.
    private static bool IsId(string id) => OwnQuestion.IsOwn(id) && !id.Contains('\0', StringComparison.Ordinal);

    private static Task<List<NoteEntry>> ListAsync(IQueryable<BankNote> notes, CancellationToken cancellationToken) => notes
        .OrderBy(note => note.PublishedTitle).ThenBy(note => note.Id)
        .Select(note => new NoteEntry(note.Id, note.PublishedTitle, note.PublishedSection, note.Revision))
        .ToListAsync(cancellationToken);

    private IQueryable<BankNote> InBanksOf(Guid user)
    {
        var owned = database.Set<QuestionBank>().Where(bank => bank.OwnerId == user).Select(bank => bank.Key);
        var shared = database.Set<BankShare>().Where(share => share.UserId == user).Select(share => share.BankKey);
        return Published.Where(note => owned.Contains(note.BankKey) || shared.Contains(note.BankKey));
    }

    private IQueryable<Classroom> ClassesOf(Guid user)
    {
        var joined = database.ApprovedMembers().Where(member => member.UserId == user).Select(member => member.ClassId);
        return database.Set<Classroom>().Where(classroom => joined.Contains(classroom.Id));
    }

    private async Task<HashSet<string>> ListGrantedAsync(IQueryable<Classroom> classes, CancellationToken cancellationToken)
    {
        var listed = (await database.ReadNotesAsync(classes, cancellationToken)).FindAll(notes => notes.Ids.Any(IsId));
        if (listed.Count == 0) return [];

        var classIds = listed.ConvertAll(notes => notes.ClassId);
        var revoked = await Revocations.Where(grant => classIds.Contains(grant.ClassId)).ToListAsync(cancellationToken);
        return
        [
            .. from notes in listed
               from id in notes.Ids
               where !revoked.Exists(grant => grant.ClassId == notes.ClassId && grant.BankKey == OwnQuestion.GetBankKey(id))
               select id,
        ];
    }
}
