// Counts down to an exam's opening, and then enables its start button. It never starts the exam itself: the learner may be away, and
// the timer cannot be stopped.
import { followClock } from "./clock-feed.js";
import { formatDuration } from "./clock.js";
import { showNotes } from "./staff-notes.js";
import { stayWhileOffline } from "./stay-offline.js";

const form = /** @type {HTMLFormElement} */ (document.querySelector("[data-waiting-room]"));
const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
const status = /** @type {HTMLElement} */ (form.querySelector("[data-waiting-status]"));
const countdown = /** @type {HTMLElement | null} */ (form.querySelector("[data-waiting-countdown]"));
const writtenOpening = Date.parse(form.querySelector("[data-waiting-opens] time")?.getAttribute("datetime") ?? "");

// An answer's delay makes this later than the server's opening time, never earlier.
let opensAt = performance.now() + Number(form.dataset.left);

// Not `disabled`, which would take the button out of the tab order.
form.addEventListener("submit", (event) => { if (button.ariaDisabled === "true") event.preventDefault(); });
stayWhileOffline();
followClock({
  pollUrl: /** @type {string} */ (form.dataset.timeUrl),
  streamUrl: form.dataset.streamUrl,
  stateIn: form.querySelector(".waiting-clock") ?? form,
  onTime(time, at) {
    showNotes(time.messages);
    const opening = Date.parse(time.opensAt ?? time.now);
    opensAt = at + opening - Date.parse(time.now);
    // The instructor has moved the opening, so the time of day on this page is out of date.
    if (Math.abs(opening - writtenOpening) >= 1_000) form.querySelector("[data-waiting-opens]")?.remove();
    tick();
  },
  // The room has closed, or the learner has started elsewhere or signed out. The server knows where to go instead.
  onRefused(code) { if ([400, 401, 404].includes(code)) location.reload(); },
});
setInterval(tick, 250);
tick();

function tick() {
  const left = opensAt - performance.now();
  const isOpen = left <= 0;
  const words = (isOpen ? status.dataset.open : status.dataset.ahead) ?? "";
  if (status.textContent !== words) status.textContent = words;
  button.ariaDisabled = isOpen ? null : "true";
  form.toggleAttribute("data-open", isOpen);
  const timer = countdown?.querySelector("strong");
  if (timer) timer.textContent = formatDuration(left);
}
