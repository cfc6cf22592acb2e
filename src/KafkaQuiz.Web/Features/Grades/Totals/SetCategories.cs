using System.Security.Claims;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>A category as it was typed, with the assignments that belong to it.</summary>
public sealed record CategoryInput(string? Name, string? Weight, string? DropLowest, IReadOnlyList<Guid> Assignments)
{
    /// <summary>Whether it is an unused row of the form.</summary>
    public bool IsEmpty => string.IsNullOrWhiteSpace(Name) && string.IsNullOrWhiteSpace(Weight) && Assignments.Count == 0;
}

/// <summary>Reads and replaces the weighted categories of a class.</summary>
internal sealed class SetCategories(ClassAccess access, KafkaQuizDbContext database)
{
    public const int MaxCategories = 10;

    /// <returns>The class with all its assignments, drafts included; null if the user may not manage it.</returns>
    public async Task<(ClassSeat Seat, IReadOnlyList<Assignment> Assignments)?> ReadAsync(
        ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        return (seat, assignments);
    }

    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="inputs">All categories. With none, the total is the weighted mean of all assignments again.</param>
    /// <param name="cancellationToken">Cancels the change.</param>
    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyList<CategoryInput> inputs, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return new Missing();
        var used = inputs.Where(input => !input.IsEmpty).ToList();
        var categories = new List<GradeCategory>();
        if (Parse(used, categories) is { } problem) return new FormErrors("", problem);

        return await database.InOneTransactionAsync<ClassAnswer<Classroom>>(
            async () =>
            {
                var classroom = await database.Set<Classroom>().SingleAsync(found => found.Id == classId, cancellationToken);
                if (GradeLock.Check(classroom) is { } locked) return locked;
                var assignments = await database.Set<Assignment>().Where(found => found.ClassId == classId).ToListAsync(cancellationToken);
                var named = used.SelectMany(input => input.Assignments).ToList();
                if (named.Intersect(assignments.Select(assignment => assignment.Id)).Count() != named.Count)
                {
                    return new FormErrors("", T(
                        "이 수업의 과제만 지정할 수 있으며, 과제마다 영역은 하나여야 합니다.",
                        "Each assignment must belong to this class and be in only one category."));
                }

                classroom.GradeCategories = GradingSettings.Serialize(categories);
                foreach (var assignment in assignments)
                {
                    assignment.Category = used.FindIndex(input => input.Assignments.Contains(assignment.Id)) + 1;
                }

                await database.SaveChangesAsync(cancellationToken);
                return classroom;
            },
            cancellationToken);
    }

    /// <returns>The first problem; null if <paramref name="categories"/> was filled.</returns>
    private static string? Parse(List<CategoryInput> inputs, List<GradeCategory> categories)
    {
        if (inputs.Count > MaxCategories) return T($"영역은 {MaxCategories}개까지 둘 수 있습니다.", $"A class can have up to {MaxCategories} categories.");
        foreach (var input in inputs)
        {
            if (ClassForm.ReadOptional(input.Name ?? "", out string error) is not { } name) return error;
            if (name.Length == 0) return T("비율이나 과제가 있는 영역에는 이름이 필요합니다.", "A category with a weight or assignments needs a name.");
            if (categories.Exists(other => other.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
            {
                return T($"{name}: 이름이 같은 영역이 있습니다.", $"{name}: two categories have this name.");
            }

            if (GradeTexts.ParsePercent(input.Weight) is not { } weight)
            {
                return T($"{name}: 반영 비율을 0에서 100 사이로 입력해 주세요.", $"{name}: enter a weight from 0 to 100.");
            }

            int? drop = string.IsNullOrWhiteSpace(input.DropLowest) ? 0 : TypedNumber.Whole(input.DropLowest);
            if (drop is not (>= 0 and <= ClassForm.MostDropped))
            {
                return T(
                    $"{name}: 제외할 점수는 0에서 {ClassForm.MostDropped}개까지입니다.",
                    $"{name}: you can drop 0 to {ClassForm.MostDropped} grades.");
            }

            categories.Add(new(categories.Count + 1, name, weight, drop.Value));
        }

        decimal sum = categories.Sum(category => category.Weight);
        if (categories.Count == 0 || sum == 100) return null;
        return T(
            $"반영 비율의 합이 {GradeTexts.Number(sum)}%입니다. 100%가 되게 맞춰 주세요.",
            $"The weights add up to {GradeTexts.Number(sum)}%. They must add up to 100%.");
    }
}
