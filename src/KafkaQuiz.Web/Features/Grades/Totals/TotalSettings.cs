using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Reads the category and the bonus points of an assignment's form.</summary>
internal static class TotalSettings
{
    /// <summary>The name by which forms and the API refer to an assignment's category; empty for none.</summary>
    public static string GetCategoryName(Assignment assignment, Classroom classroom) =>
        classroom.GetCategories().FirstOrDefault(category => category.Id == assignment.Category)?.Name ?? "";

    /// <summary>Writes both into the assignment; what the form leaves out stays.</summary>
    public static FormErrors Fill(AssignmentForm form, Assignment assignment, Classroom classroom)
    {
        var errors = new FormErrors();
        if (form.Category?.Trim() is { } name)
        {
            var category = classroom.GetCategories().FirstOrDefault(found => found.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
            if (category is null && name.Length > 0) errors["category"] = T("이 수업에 없는 평가 영역입니다.", "The class has no such category.");
            assignment.Category = category?.Id ?? 0;
        }

        if (form.Bonus is not null)
        {
            decimal? bonus = string.IsNullOrWhiteSpace(form.Bonus) ? 0 : GradeTexts.ParsePercent(form.Bonus);
            if (bonus is null) errors["bonus"] = T("0에서 100 사이의 숫자를 적거나 비워 두세요.", "Enter a number from 0 to 100, or leave it empty.");
            assignment.Bonus = (int)((bonus ?? 0) * 100);
        }

        return errors;
    }

    /// <summary>
    /// For weighted work whose category nobody named, and which would so be left out of the total. Of several categories none is guessed:
    /// a lab would count with the weight of an exam.
    /// </summary>
    public static void RequireCategory(Assignment assignment, Classroom classroom, FormErrors errors)
    {
        var categories = classroom.GetCategories();
        if (!GradeTexts.LacksCategory(assignment, categories)) return;
        if (categories is [var only])
        {
            assignment.Category = only.Id;
            return;
        }

        string names = string.Join(", ", categories.Select(category => category.Name));
        errors["category"] = T($"총점에 반영할 평가 영역을 선택해 주세요: {names}", $"Choose the category in which it counts: {names}.");
    }
}
