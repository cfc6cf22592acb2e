using KafkaQuiz.Content;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>
/// The bank of the notes for which an instructor chooses none. It is a bank of its own, because her others may be shared, and a quiz
/// that draws from a whole bank hides the questions of its notes.
/// </summary>
internal sealed class DefaultNoteBank(KafkaQuizDbContext database, ManageBank banks)
{
    private static readonly LocalizedText Name = new("내 노트", "My notes");

    /// <summary>Creates the bank if the instructor owns none of that name.</summary>
    public Task<OpenBank> OpenAsync(Guid owner, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            string[] names = [Name.Ko, Name.En];
            var bank = await database.Set<QuestionBank>().AsNoTracking().Where(row => row.OwnerId == owner && names.Contains(row.Name))
                .OrderBy(row => row.CreatedAt).ThenBy(row => row.Key).FirstOrDefaultAsync(cancellationToken);
            bank ??= (await banks.CreateAsync(owner, Name.Shown(), cancellationToken)).Bank!;
            return new OpenBank(bank, owner, BankRole.Owner);
        },
        cancellationToken);
}
