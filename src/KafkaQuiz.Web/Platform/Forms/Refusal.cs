using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Platform.Forms;

/// <summary>Why a use case did nothing, and what to do instead.</summary>
internal sealed record Refusal(LocalizedText Why, int Status = StatusCodes.Status422UnprocessableEntity);
