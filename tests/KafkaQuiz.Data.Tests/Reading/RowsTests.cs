using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Reading;

public sealed class RowsTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    [Fact]
    public void Statements_and_EF_Core_know_the_same_columns()
    {
        Same(AttemptRows.Attempts);
        Same(AttemptRows.Items);
        Same(AttemptRows.Responses);
        Same(AttemptRows.Grades);
        Same(AttemptRows.ShownQuestions);
        Same(AttemptRows.ShownFigures);
        Same(ClassRows.Classes);
        Same(ClassRows.Members);
        Same(ClassRows.Assignments);
        Same(ClassRows.Standings);
        Same(ClassRows.Attempts);
        Same(ClassRows.Messages);
        Same(ClassRows.MessageReads);
        Same(CompletionLookups.Completions);
        Same(CompletionLookups.ClassRules);
        Same(EventOutbox.Waiting);
        Same(LabWrites.Evaluations);
        Same(LabWrites.Completions);
        Same(PracticeWrites.Leases);
        Same(PracticeWrites.Pieces);
        Same(RegradeRows.Runs);
        Same(RegradeRows.Steps);
        Same(RegradeRows.Requests);
        Same(AccessRows.Records);
        Same(MailWrites.Waiting);
        Same(LaunchStatements.Registrations);
        Same(LaunchStatements.Courses);
        Same(LaunchStatements.Members);
        Same(LaunchStatements.Launches);
        Same(LaunchStatements.Nonces);
        Same(SessionWrites.Sessions);
    }

    private void Same<T>(Rows<T> rows)
        where T : class, new()
    {
        using var context = database.Open();
        var type = context.Model.FindEntityType(typeof(T))!;
        Assert.Equal(type.GetTableMappings().Single().Table.Name, rows.Table);
        Assert.Equal(type.GetTableMappings().Single().Table.Columns.Select(column => column.Name).Order(), rows.Columns.Order());
    }
}
