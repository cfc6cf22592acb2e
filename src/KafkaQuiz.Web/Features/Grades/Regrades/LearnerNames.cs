namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>What learners are called: in a class by its roster, elsewhere by their accounts.</summary>
internal sealed class LearnerNames(KafkaQuizDbContext database)
{
    /// <param name="classId">The class; null where the work of all learners is looked at.</param>
    /// <param name="users">Ids of the learners.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyDictionary<Guid, string>> OfAsync(Guid? classId, List<Guid> users, CancellationToken cancellationToken)
    {
        var accounts = await database.Users.Where(user => users.Contains(user.Id)).Select(user => new { user.Id, user.DisplayName }).ToListAsync(cancellationToken);
        var roster = await database.Set<ClassMember>().Where(member => member.ClassId == classId && member.UserId != null && users.Contains(member.UserId.Value) && member.Name != "")
            .Select(member => new { Id = member.UserId!.Value, member.Name }).ToDictionaryAsync(member => member.Id, member => member.Name, cancellationToken);
        return accounts.ToDictionary(account => account.Id, account => roster.GetValueOrDefault(account.Id, account.DisplayName));
    }

    /// <summary>The student numbers of those who have one on the roster: they tell learners of one name apart.</summary>
    /// <param name="classId">The class; null where the work of all learners is looked at, who have none in common.</param>
    /// <param name="users">Ids of the learners.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<IReadOnlyDictionary<Guid, string>> NumbersAsync(Guid? classId, List<Guid> users, CancellationToken cancellationToken) =>
        await database.Set<ClassMember>().Where(member => member.ClassId == classId && member.UserId != null && users.Contains(member.UserId.Value) && member.StudentNumber != "")
            .Select(member => new { Id = member.UserId!.Value, member.StudentNumber }).ToDictionaryAsync(member => member.Id, member => member.StudentNumber, cancellationToken);
}
