using System.Net;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Lti.Launching;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

/// <summary>Nothing is shared with an instructor who has only typed the address.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ColleagueProofTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Owner => people[Who.Instructor];

    [Theory]
    [InlineData("as launched")]
    [InlineData("older account")]
    [InlineData("unlinked, factors reset")]
    [InlineData("confirmed elsewhere")]
    public async Task An_LMS_teacher_who_typed_the_address_gets_no_bank(string state)
    {
        var teacher = await LaunchTeacherAsync();
        if (state == "older account")
        {
            await people.Site.DatabaseAsync(database =>
                database.UserTokens.Where(token => token.UserId == teacher.Id).ExecuteDeleteAsync(Token));
        }
        else if (state == "unlinked, factors reset")
        {
            await people.Site.DatabaseAsync(database =>
                database.UserLogins.Where(login => login.UserId == teacher.Id).ExecuteDeleteAsync(Token));
            await RecoveryAsync(recovery => recovery.ResetFactorsAsync(Guid.NewGuid(), teacher.Id, Token));
        }
        else if (state == "confirmed elsewhere")
        {
            await RecoveryAsync(recovery => recovery.ConfirmAddressAsync(teacher.Id, isSignedIn: false, Token));
        }

        string bank = await Owner.CreateBankAsync();

        Assert.Equal(HttpStatusCode.BadRequest, await ShareAsync(bank, teacher.Email!, "read"));
        var transfer = await Owner.StatusAsync(HttpMethod.Put, $"/banks/{bank}/owner", new { owner = teacher.Email });
        Assert.Equal(HttpStatusCode.BadRequest, transfer);
        Assert.True(await ShareAsync(bank, teacher.Email!, "none") < HttpStatusCode.BadRequest);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_LMS_teacher_gets_a_bank_once_she_confirms_the_address_or_an_administrator_saves_her_role(bool confirms)
    {
        var teacher = await LaunchTeacherAsync();
        if (confirms)
        {
            await RecoveryAsync(recovery => recovery.ConfirmAddressAsync(teacher.Id, isSignedIn: true, Token));
        }
        else
        {
            var saved = await people[Who.Administrator]
                .StatusAsync(HttpMethod.Put, $"/admin/users/{teacher.Id}/role", new { role = Roles.Instructor });
            Assert.True(saved < HttpStatusCode.BadRequest);
        }

        Assert.True(await ShareAsync(await Owner.CreateBankAsync(), teacher.Email!, "read") < HttpStatusCode.BadRequest);
    }

    private Task<HttpStatusCode> ShareAsync(string bank, string email, string access) =>
        Owner.StatusAsync(HttpMethod.Put, $"/banks/{bank}/shares", new { email, access });

    private async Task<User> LaunchTeacherAsync()
    {
        await using var lms = await LaunchingLms.WithClassAsync(people.Site);
        return await people.Site.DatabaseAsync(database => database.Users.SingleAsync(user => user.Email == lms.Teacher.Email, Token));
    }

    private async Task RecoveryAsync(Func<AccountRecovery, Task> use)
    {
        await using var scope = people.Site.Services.CreateAsyncScope();
        await use(scope.ServiceProvider.GetRequiredService<AccountRecovery>());
    }
}
