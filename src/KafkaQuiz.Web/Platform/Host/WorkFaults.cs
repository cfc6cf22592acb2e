using KafkaQuiz.Data.Engines;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>What work behind the pages tells the log of a fault.</summary>
internal static class WorkFaults
{
    /// <summary>
    /// The fault as the log takes it, which writes where it came up. Null where the database has no room, is busy or cannot be reached: then the place says nothing, and the message is enough.
    /// </summary>
    public static Exception? Traced(this IDatabaseEngine engine, Exception fault) => engine.FaultOf(fault) is null ? fault : null;

    /// <summary>What was wrong at the bottom of it, in one line.</summary>
    public static string Reason(this Exception fault) => fault.GetBaseException().Message.ReplaceLineEndings(" ");
}
