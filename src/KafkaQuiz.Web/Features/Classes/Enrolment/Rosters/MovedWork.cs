namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>What a merge did with the work of two members. It is stored as JSON for undo: add properties, and rename none.</summary>
/// <param name="Attempts">The attempts that changed their member.</param>
/// <param name="PracticalExams">The assignments whose sessions the two members exchanged.</param>
/// <param name="CopiedSessions">The copies of lab sessions that the remaining account got.</param>
/// <param name="Completion">The completion of the class that the remaining account took over; null for none.</param>
internal sealed record MovedWork(List<MovedAttempt> Attempts, List<Guid> PracticalExams, List<Guid> CopiedSessions, Guid? Completion);

/// <summary>An attempt with the member and the account that it had before a merge.</summary>
internal sealed record MovedAttempt(Guid Id, Guid Member, Guid Account);
