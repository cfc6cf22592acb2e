// Fills in a new assignment's settings when Practice, Homework or Exam is chosen. AssignmentPreset.Apply does it without this script.

document.addEventListener("change", ({ target: choice }) => {
  if (!(choice instanceof HTMLInputElement) || !choice.dataset.preset || !choice.form) return;
  const applied = /** @type {HTMLInputElement} */ (choice.form.elements.namedItem("appliedPreset"));
  const previous = choice.form.querySelector(`[data-preset][value="${applied.value}"]`);
  const before = JSON.parse(previous?.getAttribute("data-preset") ?? "{}");
  for (const [name, value] of Object.entries(JSON.parse(choice.dataset.preset))) {
    replace(choice.form.querySelector(`[name="${name}"]:not([type="hidden"])`), before[name], value);
  }
  applied.value = choice.value;
});

/**
 * Sets a field, unless the instructor has changed it.
 * @param {Element | null} field
 * @param {string} before
 * @param {string} value
 */
function replace(field, before, value) {
  if (field instanceof HTMLInputElement && field.type === "checkbox") {
    if (field.checked === (before === "1")) field.checked = value === "1";
  } else if (field instanceof HTMLInputElement || field instanceof HTMLSelectElement) {
    if (field.value === before) field.value = value;
  }
}
