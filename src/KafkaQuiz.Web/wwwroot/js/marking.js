// Marking by keyboard. The shortcuts work only while the focus is in the form, and never while something is being typed.
import { letterOf } from "./keys.js";

const form = /** @type {HTMLFormElement | null} */ (document.querySelector("form[data-marking]"));
if (form) start(form);

/** @param {HTMLFormElement} form */
function start(form) {
  const items = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll("[name=item]"));
  const points = /** @type {HTMLInputElement} */ (form.querySelector("[name=points]"));
  const comment = /** @type {HTMLElement} */ (form.querySelector("[name=comment]"));
  const save = /** @type {HTMLElement} */ (form.querySelector("button"));
  const hasError = document.querySelector("main [role=alert]") !== null;
  let isUnsaved = hasError;

  form.querySelector("[data-shortcuts]")?.removeAttribute("hidden");
  if (!hasError) (items[0] ?? points).focus({ preventScroll: true });
  showTotal(form, items, points);
  form.addEventListener("input", () => {
    isUnsaved = true;
    showTotal(form, items, points);
  });
  form.addEventListener("submit", () => { isUnsaved = false; });
  addEventListener("beforeunload", (event) => { if (isUnsaved) event.preventDefault(); });

  form.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.isComposing) {
      event.preventDefault();
      save.click();
      return;
    }

    if (event.ctrlKey || event.metaKey || event.altKey || event.target === points || event.target === comment) return;
    const digit = /^(?:Digit|Numpad)([1-9])$/.exec(event.code)?.[1];
    const letter = letterOf(event);
    if (digit) items[Number(digit) - 1]?.click();
    else if (letter === "p") points.focus();
    else if (letter === "c") comment.focus();
    else if (letter === "n") follow("next");
    else if (letter === "b") follow("prev");
    else return;
    event.preventDefault();
  });
}

/**
 * Ticked items alone are capped. With an adjustment the plain sum is shown, since the server refuses one outside the range.
 * @param {HTMLFormElement} form
 * @param {NodeListOf<HTMLInputElement>} items
 * @param {HTMLInputElement} points
 */
function showTotal(form, items, points) {
  const line = /** @type {HTMLElement} */ (form.querySelector("[data-total]"));
  const ticked = [...items].filter((item) => item.checked).reduce((sum, item) => sum + Number(item.dataset.points), 0);
  const start = Number(line.dataset.start);
  const adjustment = points.value.trim() === "" ? start : Number(points.value);
  const sum = ticked + adjustment;
  const total = adjustment === 0 || adjustment === start ? Math.min(Math.max(sum, 0), Number(line.dataset.total)) : sum;
  line.querySelector("output")?.replaceChildren(Number.isNaN(total) ? "–" : String(Math.round(total * 100) / 100));
  line.hidden = items.length === 0;
}

/** @param {string} relation */
function follow(relation) {
  /** @type {HTMLElement | null} */ (document.querySelector(`.pager a[rel=${relation}]`))?.click();
}
