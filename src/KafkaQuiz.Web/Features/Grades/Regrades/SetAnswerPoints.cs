using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>New points for one answer.</summary>
/// <param name="Points">From 0 to the question's maximum.</param>
/// <param name="Why">The reason, shown to the learner.</param>
public sealed record AnswerPointsForm(string? Points, string? Why);

/// <summary>A submitted answer as the staff of its class see it.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Item">The question, the response and the grade.</param>
/// <param name="HasOverride">Whether the staff have set its points.</param>
public sealed record AnswerPointsView(ClassSeat Seat, AssignedAttempt Assigned, RunItem Item, bool HasOverride);

/// <summary>Lets the staff set the points of one answer without a learner's request, and withdraw them again.</summary>
internal sealed class SetAnswerPoints(
    MemberWork work, IDatabaseReader reader, IDurableWriter writer, AnswerGrades grades, TimeProvider time)
{
    /// <returns>Null unless it is a submitted answer in a class that the user teaches or assists in.</returns>
    public async Task<AnswerPointsView?> FindAsync(ClaimsPrincipal user, Guid attempt, int position, CancellationToken cancellationToken)
    {
        if (await reader.ReadAsync(state => AssignedPlace.FindAsync(state, attempt), cancellationToken) is not { } place) return null;
        if (await work.AnswersAsync(user, place.ClassId, attempt, cancellationToken) is not (var seat, var assigned, var run)) return null;
        if (!run.IsSubmitted || run.Items.FirstOrDefault(found => found.Position == position) is not { Grade: not null } item) return null;

        bool hasOverride = await reader.ReadAsync(
            async state => await RegradeReads.AnswerAsync(state, attempt, position) is { } answer
                && (await grades.ReadDecisions(state).DeriveAsync(answer)).HasOverride,
            cancellationToken);
        return new(seat, assigned, item, hasOverride);
    }

    public async Task<ClassAnswer<AnswerPointsView>> HandleAsync(
        ClaimsPrincipal user, Guid attempt, int position, AnswerPointsForm form, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, attempt, position, cancellationToken) is not { } view) return new Missing();
        var errors = new FormErrors();
        var parsed = ParseShare(form.Points, view.Item, errors);
        if (string.IsNullOrWhiteSpace(form.Points)) errors["points"] = T("점수를 입력해 주세요.", "Enter the points.");
        string why = Remark.Read(form.Why);
        if (why.Length == 0) errors["why"] = T("학습자에게 알릴 사유를 입력해 주세요.", "Give the learner a reason.");
        else if (Remark.Fault(why, RegradeRequest.TextMaxLength) is { } error) errors["why"] = error;
        if (errors.Count > 0 || parsed is not { } share) return errors;

        return await ChangeAsync(view, OverrideAsync, cancellationToken);

        async ValueTask OverrideAsync(IWriteTransaction state, GradedAnswer answer)
        {
            var current = answer.Grade;
            bool isRepeated = GradeReasons.IsOverride(current)
                && (current.Fraction, current.Reason) == (share.ToString(), GradeReasons.FromTyped(why));
            if (!isRepeated) await grades.OverrideAsync(state, answer, share, why, user.UserId(), time.GetUtcNow());
        }
    }

    public async Task<ClassAnswer<AnswerPointsView>> WithdrawAsync(
        ClaimsPrincipal user, Guid attempt, int position, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, attempt, position, cancellationToken) is not { } view) return new Missing();
        return await ChangeAsync(
            view, (state, answer) => grades.WithdrawOverrideAsync(state, answer, user.UserId(), time.GetUtcNow()), cancellationToken);
    }

    /// <returns>The share of the question's points; null if nothing was typed, or with an error.</returns>
    public static Fraction? ParseShare(string? typed, RunItem item, FormErrors errors)
    {
        if (string.IsNullOrWhiteSpace(typed)) return null;
        var max = Fraction.Of(item.Variant.Points);
        if (TypedNumber.Points(typed) is { } points && points >= 0 && Fraction.Of(points) <= max) return Fraction.Of(points) / max;
        errors["points"] = T($"0에서 {Words.Points(max)} 사이의 점수를 입력해 주세요.", $"Enter 0 to {Words.Points(max)} points.");
        return null;
    }

    private async Task<ClassAnswer<AnswerPointsView>> ChangeAsync(
        AnswerPointsView view, Func<IWriteTransaction, GradedAnswer, ValueTask> change, CancellationToken cancellationToken)
    {
        var learner = await writer.WriteAsync<Guid?>(
            async state =>
            {
                var answer = await RegradeReads.AnswerAsync(state, view.Assigned.AttemptId, view.Item.Position);
                if (answer?.SubmittedAt is null) return null;
                await change(state, answer);
                return answer.LearnerId;
            },
            cancellationToken);
        if (learner is null) return new Missing();

        return view;
    }
}
