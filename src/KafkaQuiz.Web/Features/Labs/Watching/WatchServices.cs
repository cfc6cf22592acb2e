using KafkaQuiz.Data.Engines;
using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>What all watches of a node share.</summary>
internal sealed record WatchServices(Scoped<TurnServices> Turn, WatchDuty Duty, RelayHub Relays, IDatabaseEngine Engine);

/// <summary>What one turn of a watch works with, on one database context.</summary>
internal sealed record TurnServices(LabSessions Sessions, ListEvaluations Evaluations, LabGrading Grading);
