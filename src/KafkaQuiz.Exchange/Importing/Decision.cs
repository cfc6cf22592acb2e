namespace KafkaQuiz.Exchange.Importing;

/// <summary>What the user has to decide, in <see cref="ImportOptions"/>, before an item can be imported.</summary>
internal enum Decision
{
    None,
    AnswerColumn,
    FirstChoice,
}
