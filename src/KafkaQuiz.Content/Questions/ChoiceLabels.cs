namespace KafkaQuiz.Content.Questions;

/// <summary>What is shown before each choice, so that other choices and the explanation can refer to it.</summary>
public enum ChoiceLabels
{
    /// <summary>Nothing on screen. On paper, the choices are numbered.</summary>
    None,

    /// <summary>①, ②, ③.</summary>
    Numbers,

    /// <summary>A, B, C.</summary>
    Letters,
}
