// Buttons that copy code.
import { words } from "./words.js";

/**
 * @param {Element} block An element with a `code` in it.
 * @param {HTMLElement} status A live region.
 */
export function createCopyButton(block, status) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "button small copy";
  button.textContent = words("복사", "Copy");
  button.addEventListener("click", () => copy(block.querySelector("code"), button, status));
  return button;
}

/**
 * Copies an element's text; where the browser does not allow it, the text is selected for the reader to copy.
 * @param {Element | null} element
 * @param {Element} button
 * @param {HTMLElement} status
 */
export async function copy(element, button, status) {
  try {
    await navigator.clipboard.writeText(element?.textContent?.trim() ?? "");
    button.textContent = status.textContent = words("복사됨", "Copied");
    setTimeout(() => (button.textContent = words("복사", "Copy")), 2000);
  } catch {
    if (element) getSelection()?.selectAllChildren(element);
  }
}
