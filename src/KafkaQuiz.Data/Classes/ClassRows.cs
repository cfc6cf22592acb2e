using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>Tables of classes for the statements of <see cref="AssignmentWrites"/> and <see cref="AssignmentResults"/>.</summary>
public static class ClassRows
{
    public static readonly Rows<Classroom> Classes = new("Classes");
    public static readonly Rows<ClassMember> Members = new("ClassMembers");
    public static readonly Rows<Assignment> Assignments = new("Assignments");
    public static readonly Rows<AssignmentStanding> Standings = new("AssignmentStandings");
    public static readonly Rows<AssignedAttempt> Attempts = new("AssignedAttempts");
    public static readonly Rows<ClassMessage> Messages = new("ClassMessages");
    public static readonly Rows<ClassMessageRead> MessageReads = new("ClassMessageReads");
}
