namespace KafkaQuiz.Practice.Applications;

/// <summary>The latest symptom of the service.</summary>
/// <param name="Ago">Cluster time since it was last seen.</param>
/// <param name="Recurrences">How often it has come back since the ticket.</param>
/// <param name="ExpiredEvents">The events that retention has deleted unprocessed since the ticket.</param>
internal sealed record SymptomHistory(ServiceSymptom Kind, TimeSpan Ago, int Recurrences, int ExpiredEvents);
