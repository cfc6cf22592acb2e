using KafkaQuiz.Content;

namespace KafkaQuiz.TestKit;

/// <summary>The questions and labs of the checkout. Reading them takes seconds, so all tests of a process share the result.</summary>
public static class ShippedCourse
{
    private static readonly Lazy<LoadedContent> Shared = new(() => ContentLoader.Load(Repository.Root));

    public static LoadedContent Loaded => Shared.Value;
}
