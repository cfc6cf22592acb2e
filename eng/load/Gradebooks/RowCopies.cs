using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>Seeds a class with copies of the rows that the server wrote for one learner.</summary>
internal static class RowCopies
{
    public static T AddCopy<T>(this DbContext database, T row, Action<T> change)
        where T : class
    {
        var copy = (T)database.Entry(row).CurrentValues.ToObject();
        change(copy);
        database.Add(copy);
        return copy;
    }
}
