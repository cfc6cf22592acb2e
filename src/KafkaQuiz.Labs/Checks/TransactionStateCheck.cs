using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class TransactionStateCheck
{
    public static CheckVerdict Evaluate(TransactionState check, Scene scene)
    {
        var expected = Words.Text(
            $"트랜잭션 ID {check.Id}의 트랜잭션이 {string.Join(" 또는 ", check.Is)} 상태여{Must}",
            $"The transaction of transactional id {check.Id} {Must} be in the state {string.Join(" or ", check.Is)}.");
        if (!Scene.TryRead(scene.Now.Transactions, "transactions", expected, out var reading, out var unknown)) return unknown;
        var subject = new Subject(SubjectKind.Transaction, check.Id);
        if (reading.Value?.Transactions.FirstOrDefault(seen => seen.Id == check.Id) is not { } transaction)
        {
            var missing = Words.Text($"트랜잭션 ID {check.Id}가 없습니다.", $"Transactional id {check.Id} does not exist.");
            return CheckVerdict.Of(subject.Missing(), expected, missing, reading.Source);
        }
        var holds = check.Is.Any(state => string.Equals(state.Replace("-", "", StringComparison.Ordinal), transaction.State, StringComparison.OrdinalIgnoreCase));
        var observed = Words.Text($"트랜잭션은 {transaction.State} 상태입니다.", $"The transaction is in the state {transaction.State}.");
        var measured = subject.Text(Quantities.State, transaction.State, new(OneOf: check.Is));
        return CheckVerdict.Of(measured with { IsMet = holds }, expected, observed, reading.Source);
    }
}
