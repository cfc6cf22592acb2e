namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>A page of accounts.</summary>
/// <param name="Users">At most <see cref="UserList.PageSize"/>.</param>
/// <param name="Total">The total number of matching accounts.</param>
/// <param name="Page">From 1.</param>
public sealed record UserListView(IReadOnlyList<UserListRow> Users, int Total, int Page)
{
    /// <summary>Null if no email is delayed.</summary>
    public DelayedMail? DelayedMail { get; init; }
}
