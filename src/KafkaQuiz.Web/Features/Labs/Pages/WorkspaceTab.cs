using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Labs.Pages;

/// <summary>A panel in the upper right part of a workspace.</summary>
/// <param name="Id">The panel's HTML id. A link to it, or to anything in it, selects the tab.</param>
/// <param name="Title">The tab's text.</param>
/// <param name="Content">What the panel shows.</param>
public sealed record WorkspaceTab(string Id, string Title, RenderFragment Content);
