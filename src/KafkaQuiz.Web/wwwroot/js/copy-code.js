// Buttons that copy code.
import { copyText } from "./clipboard.js";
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
  if (!element) return;
  status.textContent = await copyText(element.textContent?.trim() ?? "", button, () => getSelection()?.selectAllChildren(element));
}
