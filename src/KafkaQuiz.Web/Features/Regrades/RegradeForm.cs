using KafkaQuiz.Assessment.Regrading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Api;
using KafkaQuiz.Web.Features.Accounts;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Regrades;

/// <summary>What is to be graded again, and how.</summary>
/// <param name="Id">Id of the regrade, chosen by the client, so that one that is sent twice is one; left out, the server chooses. A dry run needs none.</param>
/// <param name="Question">Full id of a question: <c>4.3/idle-consumer</c>.</param>
/// <param name="Lab">Or the id of a lab.</param>
/// <param name="Class">Only what was handed in for assignments of this class; left out, the work of all learners, which takes an administrator.</param>
/// <param name="Mode">For a question: <c>corrected</c> (default), <c>accepted</c>, <c>full-marks</c> or <c>full-marks-before</c>.</param>
/// <param name="Accepted">With <c>accepted</c>: the answer as one types it, or the text of the choice.</param>
/// <param name="NeverLower">Nobody gets fewer points than before.</param>
/// <param name="Why">The reason, for everybody who sees the grades, the learners too. A dry run needs none.</param>
public sealed record RegradeForm(Guid? Id, string? Question, string? Lab, Guid? Class, string? Mode, string? Accepted, bool? NeverLower, string? Why) : GuardedBody
{
    protected override bool IsUnlimited => Class is null || NeverLower is null;

    /// <summary>Writes the form into a regrade.</summary>
    /// <returns>What is wrong with it.</returns>
    internal FormErrors Fill(RegradeRun run, CourseContent content)
    {
        var errors = new FormErrors();
        (run.ClassId, run.NeverLower, run.Why) = (Class, NeverLower ?? false, Remark.Read(Why));
        if (Remark.Fault(run.Why, RegradeRun.WhyMaxLength) is { } fault) errors["why"] = fault;
        if (string.IsNullOrWhiteSpace(Lab))
        {
            FillQuestion(run, content.Question(Question ?? ""), errors);
            return errors;
        }

        (run.Kind, run.Subject, run.ContentHash) = (RegradeKind.Lab, Lab, content.Lab(Lab)?.ContentHash ?? "");
        if (run.ContentHash.Length == 0) errors["lab"] = T("코스에 없는 실습입니다.", "The course has no such lab.");
        return errors;
    }

    private void FillQuestion(RegradeRun run, Question? question, FormErrors errors)
    {
        (run.Kind, run.Subject, run.ContentHash, run.Canonical) = (RegradeKind.Question, Question ?? "", question?.ContentHash ?? "", question?.Info.Canonical ?? "");
        // A question that the course no longer has is found by its id alone; PostgreSQL takes none with a NUL.
        if (run.Subject.Length is 0 or > 128 || run.Subject.Contains('\0', StringComparison.Ordinal))
        {
            errors["question"] = T("문제의 id를 4.3/idle-consumer처럼 입력해 주세요.", "Enter a question id, such as 4.3/idle-consumer.");
            return;
        }

        if (RegradeTexts.ReadMode(string.IsNullOrEmpty(Mode) ? "corrected" : Mode) is not { } mode)
        {
            errors["mode"] = T("corrected, accepted, full-marks, full-marks-before 중 하나여야 합니다.", "Must be corrected, accepted, full-marks or full-marks-before.");
            return;
        }

        run.Mode = mode;
        if (mode is RegradeMode.FullMarks or RegradeMode.FullMarksBefore) return;
        if (question is null) errors["mode"] = T("현재 코스에 없는 문제라 만점만 줄 수 있습니다.", "The course no longer has this question, so you can only give full marks.");
        else if (mode == RegradeMode.Accepted) FillAccepted(run, question, errors);
    }

    private void FillAccepted(RegradeRun run, Question question, FormErrors errors)
    {
        run.Accepted = Remark.Read(Accepted);
        if (run.Accepted.Length == 0) errors["accepted"] = T("정답으로 인정할 답을 입력해 주세요.", "Enter the answer to accept as correct.");
        else if (run.Accepted.Length > RegradeRun.AcceptedMaxLength)
            errors["accepted"] = T($"답은 {RegradeRun.AcceptedMaxLength}자까지 입력할 수 있습니다.", $"An answer can have up to {RegradeRun.AcceptedMaxLength} characters.");
        else if (question.IsParameterised)
            errors["accepted"] = T("학습자마다 다른 값으로 나온 문제입니다. 문제를 수정한 뒤 다시 채점하세요.", "Each learner got different values. Correct the question, then regrade with the corrected version.");
        else if (!AcceptedAnswer.CanBe(question.Vary(0), run.Accepted))
            errors["accepted"] = T("이 문제의 답 형식에 맞지 않습니다. 학습자가 입력하는 형식대로 입력해 주세요.", "This is not a valid answer to the question. Enter it as a learner would.");
    }
}
