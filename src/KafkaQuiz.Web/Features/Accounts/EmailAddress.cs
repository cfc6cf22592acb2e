using System.Net.Mail;
using System.Text;
using KafkaQuiz.Content.Korean;
using KafkaQuiz.Data.Accounts;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>An e-mail address as typed into a form.</summary>
internal static class EmailAddress
{
    /// <summary>RFC 5321, 4.5.3.1.3.</summary>
    private const int MaxLength = 254;

    /// <summary>Why <see cref="Read"/> refused the text.</summary>
    public static string FaultOf(string? typed) => ResidentNumber.IsIn(Clean(typed))
        ? Remark.ResidentNumberFault
        : T("이메일 주소를 name@example.com처럼 입력해 주세요.", "Enter an e-mail address such as name@example.com.");

    /// <returns>The bare address, or null if it is none.</returns>
    public static string? Read(string? typed) =>
        Clean(typed) is { Length: > 0 and <= MaxLength } text && MailAddress.TryCreate(text, out var address) && address.Address == text
        && address.Host.Contains('.', StringComparison.Ordinal) && !ResidentNumber.IsIn(text) ? text : null;

    /// <summary>The account of that address, or null.</summary>
    public static async Task<User?> FindByAddressAsync(this UserManager<User> users, string? typed)
    {
        var address = Clean(typed);
        // Older accounts hold their address just as it was typed.
        return await users.FindByNameAsync(address) ?? (typed?.Trim() is { } raw && raw != address ? await users.FindByNameAsync(raw) : null);
    }

    /// <summary>Without invisible characters that were copied along, and in the usual width: a Korean keyboard also writes ｎａｍｅ＠.</summary>
    private static string Clean(string? typed) => Visible.Text(typed ?? "").Normalize(NormalizationForm.FormKC).Trim();
}
