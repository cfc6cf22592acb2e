using KafkaQuiz.Data.Mail;

namespace KafkaQuiz.Web.Platform.Mail;

/// <summary>
/// Takes the mails of a request. Each is written with the next save of its database context: whoever puts one in before saving the fact that it tells of has both or
/// neither. <see cref="MailQueue"/> sends it.
/// </summary>
internal sealed class Mailbox(KafkaQuizDbContext database, SealedLetters letters, MailQueue queue, TimeProvider time) : IDisposable
{
    /// <summary>How long a mail is of use whose sender does not say.</summary>
    private static readonly TimeSpan Usually = TimeSpan.FromDays(14);

    private readonly List<WaitingMail> _put = [];

    /// <param name="letter">The mail. One without an address is written as every other, and never leaves.</param>
    /// <param name="person">The user, or the place on the roster of a class, for whom it is.</param>
    /// <param name="goodFor">How long it is of use, as the link in it is; null for two weeks.</param>
    public void Put(Letter letter, Guid person, TimeSpan? goodFor = null)
    {
        var now = time.GetUtcNow();
        var mail = new WaitingMail
        {
            Id = Guid.CreateVersion7(now),
            PersonId = person,
            Letter = letters.Seal(letter),
            WrittenAt = now,
            DueAt = now,
            UntilAt = now + (goodFor ?? Usually),
        };
        _put.Add(mail);
        database.Add(mail);
    }

    /// <summary>Takes out what was not saved yet: the fact did not come about.</summary>
    public void TakeBack()
    {
        foreach (var mail in _put) database.Entry(mail).State = EntityState.Detached;
        _put.Clear();
    }

    /// <summary>The request is over, and what it wrote is in the database: it leaves at once.</summary>
    public void Dispose()
    {
        if (_put.Count > 0) queue.Look();
    }
}
