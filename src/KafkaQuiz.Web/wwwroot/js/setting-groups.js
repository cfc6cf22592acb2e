// Keeps the one-line summaries of folded settings (Layout/SettingGroup.razor) in step with their fields.

/**
 * What was typed, or the label of what was chosen.
 * @param {Element} field
 */
function describe(field) {
  if (field instanceof HTMLSelectElement) return field.value ? field.selectedOptions[0].text : "";
  if (!(field instanceof HTMLInputElement) || field.type === "hidden") return "";
  if (field.type === "checkbox") return field.checked ? field.labels?.[0].textContent ?? "" : "";
  return field.type === "datetime-local" ? field.value.replace("T", " ") : field.value;
}

function update() {
  for (const summary of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".setting-values [data-field]"))) {
    const { field, text = "#", empty = "" } = summary.dataset;
    const fields = summary.closest("details")?.querySelectorAll(`[name="${field}"]`) ?? [];
    const value = [...fields].map((input) => describe(input).trim()).filter(Boolean).join(", ");
    summary.textContent = value ? text.replace("#", () => value) : empty;
  }
}

// On the window, so that it runs after the scripts that fill in fields, such as a preset.
for (const event of ["input", "change", "pageshow"]) addEventListener(event, update);

// The browser cannot point at an invalid field that is folded away.
addEventListener("invalid", ({ target }) => {
  if (target instanceof Element) target.closest(".setting-group")?.setAttribute("open", "");
}, { capture: true });
