// The live picture of a practice cluster, and its buttons. Without it they are forms that load the page again.
import { offerRecords } from "./lab-record.js";
import { patch } from "./patch.js";

/** Draws each picture that the server sends; what was open stays open, and the focus stays where it was. */
export function showPictures(events) {
  const picture = document.getElementById("picture");
  if (!picture) return;
  let next = null, pressed = false;

  function draw() {
    if (next === null || pressed) return;
    const focused = picture.contains(document.activeElement) ? document.activeElement : null;
    const owner = focused?.closest("[data-node], .picture-partition");
    patch(picture, next);
    next = null;
    if (!focused || focused === document.activeElement) return;
    // A button that is gone leaves the focus at its broker, and a record at the oldest one that its row still shows.
    (focused.isConnected ? focused : owner?.querySelector("button, a"))?.focus({ preventScroll: true });
  }

  events.addEventListener("picture", (event) => { next = event.data; draw(); });
  // What is pressed must not be replaced between the press and the click.
  picture.addEventListener("pointerdown", () => { pressed = true; });
  for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => { pressed = false; setTimeout(draw); });
  closeMenus(picture);
  offerRecords(picture, words("닫기", "Close"));
}

/** A broker's menu closes after a choice, with Escape, and when the pointer or the focus goes elsewhere. */
function closeMenus(picture) {
  const openMenu = () => picture.querySelector(".picture-menu[open]");
  function close(menu) {
    if (menu.contains(document.activeElement)) menu.querySelector("summary").focus();
    menu.open = false;
  }

  picture.addEventListener("submit", () => { if (openMenu()) close(openMenu()); });
  picture.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !openMenu()) return;
    event.stopPropagation();
    close(openMenu());
  });
  for (const kind of ["pointerdown", "keyup"]) {
    document.addEventListener(kind, (event) => { if (openMenu()?.contains(event.target) === false) openMenu().open = false; });
  }
}

/** Forms whose effect is seen in the live parts are sent without loading the page. */
export function sendQuietly() {
  document.addEventListener("submit", async (event) => {
    const form = event.target;
    if (!("quiet" in form.dataset)) return;
    event.preventDefault();
    // Not form.action: a button of that name stands in its way.
    const problem = await send(form.getAttribute("action"), new FormData(form, event.submitter));
    // Done: whoever presses again means it anew. A second click before that, or a press after no answer came, was the same.
    if (!problem && form.elements.once) form.elements.once.value = [...crypto.getRandomValues(new Uint32Array(8))].join("-");
    say(form, problem);
    if (!problem) form.dispatchEvent(new CustomEvent("sent", { bubbles: true }));
  });
}

/** Sends fields with the page's anti-forgery token. Null where it was done, else why not. */
export async function send(action, fields) {
  if (!fields.has("__RequestVerificationToken")) fields.set("__RequestVerificationToken", token());
  try {
    const answer = await fetch(action, { method: "POST", headers: { "X-Quiet": "1", "Accept": "application/json" }, body: new URLSearchParams(fields) });
    if (answer.ok) return null;
    const problem = await answer.json().catch(() => null);
    return problem?.detail ?? words("서버가 요청을 거부했습니다. 페이지를 새로 고친 뒤 다시 해 보세요.", "The server rejected the request. Reload the page and try again.");
  } catch {
    return words("서버에 연결할 수 없습니다. 잠시 후 다시 해 보세요.", "The server cannot be reached. Try again in a moment.");
  }
}

export function token() { return document.querySelector('input[name="__RequestVerificationToken"]')?.value ?? ""; }

export function words(ko, en) { return document.documentElement.lang === "en" ? en : ko; }

function say(form, problem) {
  const section = form.closest("section") ?? form.parentElement;
  let alert = section.querySelector(":scope > [data-problem]");
  if (!problem) { alert?.remove(); return; }
  if (!alert) {
    alert = document.createElement("p");
    alert.className = "alert bad";
    alert.dataset.problem = "";
    alert.setAttribute("role", "alert");
    section.append(alert);
  }
  alert.textContent = problem;
}
