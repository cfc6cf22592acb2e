namespace KafkaQuiz.Web.Platform.Forms;

/// <summary>There is no such thing for whoever asks: it does not exist, or they may not know of it.</summary>
internal readonly record struct Missing;
