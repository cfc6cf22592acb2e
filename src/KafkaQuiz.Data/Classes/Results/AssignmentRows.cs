namespace KafkaQuiz.Data.Classes.Results;

/// <summary>All members of a class and all their standings in one assignment, by member, as a transaction sees them now.</summary>
internal sealed record AssignmentRows(Dictionary<Guid, ClassMember> Members, Dictionary<Guid, AssignmentStanding> Standings);
