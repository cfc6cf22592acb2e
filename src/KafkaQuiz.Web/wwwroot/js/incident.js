// Keeps an incident's settings, logs and steps up to date while they are in view. Without it, reloading the page does.
import { startTimeCursor } from "./incident-charts.js";
import { showLogs, startLogFilter } from "./incident-logs.js";
import { LiveFeed } from "./live.js";
import { words } from "./words.js";

const REFRESH_MILLISECONDS = 5000;

export function keepIncidentPanels() {
  startTimeCursor();
  startLogFilter();

  const parts = [...document.querySelectorAll("[data-part][data-url$='/incident']")];
  const url = parts[0]?.getAttribute("data-url");
  if (!url) return;

  const visibleParts = () => parts.filter((part) => part.checkVisibility());

  /**
   * @param {boolean} replacesForms Whether the learner has just sent the forms, so that they may be replaced under the focus.
   * @param {AbortSignal} [signal]
   * @returns {Promise<boolean>} False if the server did not answer.
   */
  const refresh = async (replacesForms, signal) => {
    if (visibleParts().length === 0) return true;
    const html = await fetch(url, { signal }).then((response) => response.ok ? response.text() : null).catch(() => null);
    if (html === null) return false;
    const fresh = new DOMParser().parseFromString(html, "text/html");
    for (const shown of visibleParts()) {
      const name = shown.getAttribute("data-part");
      const next = fresh.querySelector(`[data-part="${name}"]`);
      if (!next) continue;
      if (name === "applications") replaceForms(shown, next, replacesForms);
      else if (hasSelection(shown) || shown.textContent === next.textContent) continue;
      else if (name === "logs") showLogs(shown, next);
      else shown.replaceChildren(...next.childNodes);
    }
    return true;
  };

  // A part that was behind a tab or folded away is out of date when it appears.
  const appearance = new IntersectionObserver((entries) => {
    if (entries.some((entry) => entry.isIntersecting)) refresh(false);
  });
  for (const part of parts) {
    appearance.observe(part);
    part.addEventListener("input", (event) => {
      formOf(event)?.setAttribute("data-edited", "");
      part.querySelector("[data-applied]")?.remove();
    });
    part.addEventListener("sent", async (event) => {
      const sent = formOf(event);
      sent?.removeAttribute("data-edited");
      const index = [...part.querySelectorAll("form")].findIndex((form) => form === sent);
      await refresh(true);
      confirmApplied(part.querySelectorAll("form")[index]);
    });
  }
  new LiveFeed(undefined, { poll: (signal) => refresh(false, signal), pollInterval: () => REFRESH_MILLISECONDS });
}

/** @param {HTMLFormElement | undefined} form */
function confirmApplied(form) {
  const badge = document.createElement("span");
  badge.className = "badge good";
  badge.dataset.applied = "";
  badge.setAttribute("role", "status");
  badge.textContent = words("적용했습니다", "Applied");
  form?.querySelector("[data-applied]")?.remove();
  form?.querySelector(".actions")?.append(badge);
}

/** @param {Event} event */
function formOf(event) {
  return event.target instanceof Element ? event.target.closest("form") : null;
}

/**
 * Unsent edits stay, and so does the focus.
 * @param {Element} shown
 * @param {Element} next
 * @param {boolean} replacesFocused
 */
function replaceForms(shown, next, replacesFocused) {
  const freshForms = [...next.querySelectorAll("form")];
  for (const [index, form] of [...shown.querySelectorAll("form")].entries()) {
    const focused = [...form.elements].findIndex((element) => element === document.activeElement);
    if (form.hasAttribute("data-edited") || (focused >= 0 && !replacesFocused)) continue;

    // The page's own forms have more hidden fields at their start, so the position is counted from the end.
    const fromEnd = form.elements.length - focused;
    const fresh = freshForms[index];
    form.replaceWith(fresh);
    const again = focused >= 0 ? fresh.elements[fresh.elements.length - fromEnd] : null;
    if (again instanceof HTMLElement) again.focus({ preventScroll: true });
  }
}

/** @param {Element} part */
function hasSelection(part) {
  const selection = getSelection();
  return selection?.isCollapsed === false && part.contains(selection.anchorNode);
}
