namespace KafkaQuiz.Web.Features.Classes;

/// <summary>A class that is being copied for the next term.</summary>
/// <param name="OriginalId">The class that is copied.</param>
/// <param name="Copy">The new class.</param>
/// <param name="AssignmentIds">Ids of the new assignments by those of the original; a deleted assignment has none.</param>
/// <param name="By">Who copies it.</param>
/// <param name="Days">By how many days its times move.</param>
internal sealed record ClassCopy(Guid OriginalId, Classroom Copy, IReadOnlyDictionary<string, string> AssignmentIds, Guid By, int Days);

/// <summary>A higher feature that stores something of its own for a class, which a copy inherits.</summary>
internal interface IClassCopyListener
{
    /// <summary>Adds its rows to the request's database context, so that they are saved together with the copy.</summary>
    Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken);
}
