using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Sharing;

/// <summary>Finds the instructor with whom a bank or a lab is shared, or who becomes its owner.</summary>
internal static class Colleagues
{
    /// <summary>The access is <c>read</c>, <c>edit</c>, or <c>none</c>, which also finds somebody who is no longer an instructor.</summary>
    public static async Task<(User? Colleague, FormErrors Errors)> FindColleagueAsync(
        this UserManager<User> users, Guid? owner, string? email, string? access)
    {
        if (access is not ("read" or "edit" or "none"))
            return (null, new("access", T("read, edit, none 중 하나여야 합니다.", "Must be read, edit or none.")));
        return await FindAsync(users, owner, email, "email", mustTeach: access != "none");
    }

    public static Task<(User? Owner, FormErrors Errors)> FindNewOwnerAsync(this UserManager<User> users, Guid? oldOwner, string? email) =>
        FindAsync(users, oldOwner, email, "owner", mustTeach: true);

    private static async Task<(User?, FormErrors)> FindAsync(UserManager<User> users, Guid? self, string? email, string field, bool mustTeach)
    {
        var user = await users.FindByAddressAsync(email);
        if (user is null || user.Id == self || (mustTeach && !await TeachesAsync(users, user)))
            return (null, new(field, T("이 주소를 사용하는 다른 강사 계정이 없습니다.", "No other instructor has an account with this e-mail address.")));
        if (!mustTeach || await users.HasTrustedAddressAsync(user)) return (user, []);

        return (null, new(field, T(
            "이 계정이 주소의 실제 소유자인지 확인되지 않았습니다. 동료가 계정 페이지에서 주소를 확인하거나, 관리자가 본인 확인 후 사용자 목록에서 강사 역할을 저장해야 합니다.",
            "This account is not known to own the address. Your colleague can confirm it on their account page, "
            + "or an administrator who has checked that the account is theirs can save its instructor role in the user list.")));
    }

    private static async Task<bool> TeachesAsync(UserManager<User> users, User user) =>
        (await users.GetRolesAsync(user)).Any(role => role is Roles.Instructor or Roles.Administrator);
}
