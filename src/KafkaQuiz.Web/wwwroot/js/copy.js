// Buttons that copy the text of a field: <button data-copy="id of the field">.
import { copyText } from "./clipboard.js";

for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll("[data-copy]"))) {
  button.setAttribute("aria-live", "polite");
  button.addEventListener("click", () => {
    const field = /** @type {HTMLInputElement} */ (document.getElementById(/** @type {string} */ (button.dataset.copy)));
    field.select();
    void copyText(field.value, button, () => field.focus());
  });
}
