using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Requests;

/// <summary>The staff's response to a regrade request.</summary>
/// <param name="Points">Points for this answer, from 0 to the question's maximum; unchanged if omitted or empty.</param>
/// <param name="Why">An explanation shown to the learner.</param>
public sealed record RequestAnswerForm(string? Points, string? Why);

/// <summary>Answers a request: with other points, which are one more grade in the ledger, or with the reason why they stay.</summary>
internal sealed class AnswerRequest(
    ReadRequests requests, IDurableWriter writer, AnswerGrades grades, TimeProvider time)
{
    public async Task<ClassAnswer<RegradeRequest>> HandleAsync(ClaimsPrincipal user, Guid id, RequestAnswerForm form, CancellationToken cancellationToken)
    {
        if (await requests.FindAsync(user, id, cancellationToken) is not { } view) return new Missing();
        var errors = new FormErrors();
        var share = SetAnswerPoints.ParseShare(form.Points, view.Item, errors);
        var why = Remark.Read(form.Why);
        if (why.Length == 0) errors["why"] = T("학습자에게 알릴 사유를 입력해 주세요.", "Give the learner a reason.");
        else if (Remark.Fault(why, RegradeRequest.TextMaxLength) is { } fault) errors["why"] = fault;
        if (errors.Count > 0) return errors;

        var request = view.Entry.Request;
        (request.AnsweredAt, request.AnsweredBy, request.Answer) = (time.GetUtcNow(), user.UserId(), why);
        if (!await writer.WriteAsync(state => WriteAsync(state, request, share), cancellationToken))
        {
            // A second click finds what the first one answered.
            return await requests.FindAsync(user, id, cancellationToken) is { } answered && IsSame(answered, request, share)
                ? answered.Entry.Request
                : new FormErrors("", T("이미 답변한 요청입니다.", "This request has already been answered."));
        }

        return request;
    }

    private static bool IsSame(RequestView answered, RegradeRequest request, Fraction? share)
    {
        var first = answered.Entry.Request;
        return first.AnsweredBy == request.AnsweredBy && first.Answer == request.Answer
            && (share is { } given ? answered.Item.Grade?.Fraction == given.ToString() : !first.Granted);
    }

    private async ValueTask<bool> WriteAsync(IWriteTransaction state, RegradeRequest request, Fraction? share)
    {
        var answer = await RegradeReads.AnswerAsync(state, request.AttemptId, request.Position);
        // Who types the points that the answer has already keeps them, and the learner is told so.
        request.Granted = answer is not null && share is { } other && other.ToString() != answer.Grade.Fraction;
        if (!await RegradeWrites.AnswerAsync(state, request)) return false;
        if (answer is null || share is not { } given || !request.Granted) return true;
        await grades.OverrideAsync(state, answer, given, request.Answer, request.AnsweredBy!.Value, request.AnsweredAt!.Value);
        return true;
    }
}
