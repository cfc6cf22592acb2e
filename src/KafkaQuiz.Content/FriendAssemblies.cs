using System.Runtime.CompilerServices;

// The lint checks a question's unit against the same tables with which the grader reads answers.
[assembly: InternalsVisibleTo("KafkaQuiz.Assessment")]
