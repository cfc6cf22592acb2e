using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>Reads the content below a folder. Content is immutable, so hosts in one process may share the result.</summary>
internal delegate LoadedContent ContentSource(string folder, ContentCache cache);
