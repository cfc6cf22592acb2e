using System.Text;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>
/// Writes the grades of a gradebook's rows as HTML. A page has thousands, and as elements of a component they took a quarter of its time.
/// Nothing in them is a user's text, so nothing needs encoding.
/// </summary>
/// <param name="classAddress">The address of the class's first page.</param>
/// <param name="assignments">The columns.</param>
internal sealed class GradeCellMarkup(string classAddress, IReadOnlyList<Assignment> assignments)
{
    private readonly string[] _links = [.. assignments.Select(work => $"<a href=\"{classAddress}/assignments/{work.Id}/members/")];
    private readonly StringBuilder _html = new();

    /// <summary>Those of the rows written so far, for the legend.</summary>
    public GradeNotes ShownNotes { get; private set; }

    /// <summary>One <c>td</c> for each assignment, with a link to the learner's work.</summary>
    public MarkupString Write(GradeRow row)
    {
        string member = row.Entry.Member.Id.ToString();
        _html.Clear();
        for (int column = 0; column < _links.Length; column++)
        {
            var (cell, assignment) = (row.Cells[column], assignments[column]);
            if (GradeCellTexts.Tone(cell) is { } tone) _html.Append("<td class=\"").Append(tone).Append("\">");
            else _html.Append("<td>");
            _html.Append(_links[column]).Append(member).Append("\">").Append(GradeCellTexts.Value(cell, assignment));
            WriteNotes(GradeCellTexts.GetNotes(cell, assignment));
            _html.Append("</a></td>");
        }

        return new(_html.ToString());
    }

    /// <summary>A cell has room for one word. The others are in its tooltip, and are read out.</summary>
    private void WriteNotes(GradeNotes notes)
    {
        if (notes == GradeNotes.None) return;
        ShownNotes |= notes;
        string[] words = Array.ConvertAll(GradeCellTexts.Split(notes), GradeCellTexts.Word);
        string others = string.Join(", ", words[1..]);
        string html = words.Length == 1
            ? $" <small>{words[0]}</small>"
            : $" <small title='{words[0]}, {others}'>{words[0]}<span class='visually-hidden'>, {others}</span></small>";
        _html.Append(html);
    }
}
