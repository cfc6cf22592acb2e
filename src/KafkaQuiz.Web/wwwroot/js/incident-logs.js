// Filters an incident's logs by text, severity and file. Without it, all lines are shown.

export function startLogFilter() {
  const lines = document.querySelector(".log-lines");
  if (!lines) return;
  document.querySelector(".log-filter")?.addEventListener("input", () => {
    const total = lines.children.length;
    const shown = applyFilter(lines);
    const count = document.documentElement.lang === "en" ? `${shown} of ${total}` : `${total}건 중 ${shown}건`;
    document.querySelector(".log-filter [data-count]")?.replaceChildren(shown === total ? "" : count);
    lines.scrollTop = lines.scrollHeight;
  });

  // The newest lines come first into view, also when the logs start behind a tab.
  const firstView = new ResizeObserver(() => {
    if (lines.clientHeight === 0) return;
    lines.scrollTop = lines.scrollHeight;
    firstView.disconnect();
  });
  firstView.observe(lines);
}

/**
 * Replaces the lines. The view keeps its position, or follows the end if it was there.
 * @param {Element} lines
 * @param {Element} next
 */
export function showLogs(lines, next) {
  const position = lines.scrollTop;
  const isAtEnd = position + lines.clientHeight >= lines.scrollHeight - 2;
  applyFilter(next);
  lines.replaceChildren(...next.childNodes);
  lines.scrollTop = isAtEnd ? lines.scrollHeight : position;
}

/**
 * @param {Element} lines
 * @returns {number} How many entries match.
 */
function applyFilter(lines) {
  const text = readFilter("text").trim().toLowerCase();
  const severity = Number(readFilter("severity"));
  const file = readFilter("file");
  let shown = 0;
  for (const entry of lines.children) {
    const matches = Number(entry.getAttribute("data-severity")) >= severity
      && (file === "" || entry.getAttribute("data-file") === file)
      && (entry.textContent ?? "").toLowerCase().includes(text);
    entry.toggleAttribute("hidden", !matches);
    if (matches) shown++;
  }
  return shown;
}

/** @param {string} name */
function readFilter(name) {
  const control = document.querySelector(`.log-filter [data-filter="${name}"]`);
  return control instanceof HTMLInputElement || control instanceof HTMLSelectElement ? control.value : "";
}
