using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Logs;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Network;

/// <summary>Sees every request and every append of a machine, to record a history and to inject failures. Only on the loop.</summary>
internal interface IRequestInterceptor
{
    /// <summary>Answers in place of <paramref name="api"/>, usually by calling it.</summary>
    /// <exception cref="IOException">The connection is to be closed without a response.</exception>
    ValueTask<IResponse?> AnswerAsync(RequestContext context, IRequest request, ApiEntry api);

    /// <summary>A leader has appended a batch or a marker. A retry that it recognised is not appended.</summary>
    void Appended(Partition partition, Batch batch);
}
