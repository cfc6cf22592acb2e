// Handing in a practical exam is final, so its confirmation (Exams/HandInPanel.razor) says what would not count.

export function warnBeforeHandIn() {
  const confirmation = document.querySelector("#hand-in details");
  if (!confirmation) return;
  const unfinished = /** @type {HTMLElement} */ (confirmation.querySelector("[data-unfinished]"));
  const unsaved = /** @type {HTMLElement} */ (confirmation.querySelector("[data-unsaved]"));

  function update() {
    const count = document.querySelectorAll('#live [data-task]:not([data-state="done"])').length;
    unfinished.hidden = count === 0;
    /** @type {HTMLElement} */ (unfinished.querySelector("[data-count]")).textContent = String(count);
    const hasDraft = document.querySelector("#answers [data-draft]") !== null;
    unsaved.hidden = !hasDraft && ![...document.querySelectorAll("#answers input")].some(isChanged);
  }

  confirmation.addEventListener("toggle", update);
  document.getElementById("answers")?.addEventListener("input", update);
  const tasks = document.getElementById("task-list");
  if (tasks) new MutationObserver(update).observe(tasks, { childList: true });
}

/** @param {Element} field */
function isChanged(field) {
  return field instanceof HTMLInputElement && (field.value !== field.defaultValue || field.checked !== field.defaultChecked);
}
