using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>What all certificates of a class print and store.</summary>
/// <param name="Name">The class's name.</param>
/// <param name="Term">May be empty.</param>
/// <param name="Issuer">Empty only if nobody gets a certificate.</param>
/// <param name="Start">The first day of the training; null for each learner's own period.</param>
/// <param name="End">Its last day.</param>
/// <param name="Minutes">The training time; null for none.</param>
internal sealed record ClassImprint(string Name, string Term, string Issuer, DateTimeOffset? Start, DateTimeOffset? End, int? Minutes)
{
    /// <summary>A corrected completion date for everybody; null to keep each learner's own.</summary>
    public DateOnly? CompletedOn { get; init; }

    public static ClassImprint From(Classroom classroom, string issuer) =>
        new(classroom.Name, classroom.Term, issuer, classroom.PeriodStart, classroom.PeriodEnd, classroom.TrainingMinutes);

    /// <summary>Whether an issued certificate says the same. It must have its completion loaded.</summary>
    public bool Matches(IssuedCertificate certificate, ClassMember member)
    {
        var completion = certificate.Completion!;
        var zone = ReaderZone.Find(certificate.TimeZone);
        return (completion.ClassName, completion.Term, certificate.TrainingMinutes) == (Name, Term, Minutes)
            && (Issuer.Length == 0 || certificate.Issuer == Issuer)
            && (CompletedOn is null || CompletedOn == Certificate.DayIn(completion.CompletedAt, zone))
            && MatchesPeriod();

        bool MatchesPeriod()
        {
            // The oldest certificates state no period.
            if (certificate is not { PeriodStart: { } first, PeriodEnd: { } last }) return Start is null;

            var own = ReadTraining.GetOwnPeriod(member.AddedAt, completion.CompletedAt, zone);
            return Certificate.Day(first) == Certificate.Day(Start ?? own.Start) && Certificate.Day(last) == Certificate.Day(End ?? own.End);
        }
    }
}
