// The playground. Without it every button loads the page again, and the terminal shows the command.
import { words } from "./words.js";
import { openWorkspace } from "./workspace.js";

const LARGE_TYPE_KEY = "kafkaquiz.playground.large-type";

const { status } = openWorkspace();
const result = document.createElement("p");
rememberLargeType();

for (const form of /** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("form[data-playground]"))) {
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    press(form, event.submitter);
  });
}

/**
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} button
 */
async function press(form, button) {
  const body = new URLSearchParams(/** @type {any} */ (new FormData(form, button)));
  // Every press counts, also while the last is under way: two quick presses add two consumers.
  body.set("once", crypto.getRandomValues(new Uint32Array(4)).join("-"));
  const headers = { "X-Quiet": "1", Accept: "application/json" };
  const response = await fetch(form.action, { method: "POST", headers, body }).catch(() => null);
  const answer = await response?.json().catch(() => null);

  if (response?.ok && answer) {
    const command = document.createElement("code");
    command.textContent = `$ ${answer.command}`;
    result.className = "playground-command";
    result.replaceChildren(answer.command ? command : words("시간을 앞당겼습니다.", "Time was fast-forwarded."));
    form.closest("li")?.setAttribute("data-done", "");
  } else {
    result.className = "alert bad";
    result.textContent = answer?.detail
      ?? words("실행하지 못했습니다. 페이지를 새로 고친 뒤 다시 해 보세요.", "That did not work. Reload the page and try again.");
  }
  status.textContent = result.textContent;
  // Below the whole group of buttons, so that none moves away under the pointer.
  (form.closest("ol") ?? form.parentElement?.querySelector("form:last-of-type"))?.after(result);
  result.scrollIntoView({ block: "nearest" });
}

function rememberLargeType() {
  const choice = /** @type {HTMLInputElement} */ (document.getElementById("large-type"));
  try {
    choice.checked = localStorage.getItem(LARGE_TYPE_KEY) === "true";
    choice.addEventListener("change", () => localStorage.setItem(LARGE_TYPE_KEY, String(choice.checked)));
  } catch {
    // Storage is blocked, so the choice lasts for this page only.
  }
}
