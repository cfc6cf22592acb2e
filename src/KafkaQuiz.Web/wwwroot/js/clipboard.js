// Copies text for a Copy button, also on plain HTTP, where a page has no Clipboard API.
import { words } from "./words.js";

/**
 * Where the browser refuses, the text stays selected and the button says so.
 * @param {string} text
 * @param {Element} button
 * @param {() => void} select Selects the text on the page.
 * @returns {Promise<string>} What the button now says.
 */
export async function copyText(text, button, select) {
  let isCopied = true;
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    select();
    isCopied = copyWithCommand(text);
  }

  const outcome = isCopied ? words("복사됨", "Copied") : words("선택됨: 직접 복사하세요", "Selected: copy it yourself");
  button.textContent = outcome;
  setTimeout(() => (button.textContent = words("복사", "Copy")), isCopied ? 2_000 : 8_000);
  return outcome;
}

/** @param {string} text Replaces the selection's own text, whose last line break would run a pasted command at once. */
function copyWithCommand(text) {
  /** @param {ClipboardEvent} event */
  const supply = (event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", supply);
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", supply);
  return isCopied;
}
