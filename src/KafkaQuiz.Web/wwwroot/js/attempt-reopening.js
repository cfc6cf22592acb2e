// Offers to continue a submitted attempt when the staff reopen it (Features/Quizzes/Pages/HeldResult.razor).
import { followClock } from "./clock-feed.js";

/** A whole class submits at once, so its pages connect a little later, and not all together. */
const minDelay = 3_000;
const delaySpread = 7_000;

const offer = /** @type {HTMLElement} */ (document.querySelector("[data-reopened]"));
const template = /** @type {HTMLTemplateElement} */ (offer.querySelector("template"));
const receipt = /** @type {HTMLElement} */ (document.querySelector("[data-receipt]"));

setTimeout(() => {
  followClock({
    pollUrl: /** @type {string} */ (offer.dataset.timeUrl),
    streamUrl: offer.dataset.streamUrl,
    // The work is safe, so a poor connection is not worth a note on the page.
    stateIn: document.createElement("div"),
    onTime: ({ now, closesAt, submittedAt }) => show(!submittedAt && (!closesAt || Date.parse(closesAt) > Date.parse(now))),
  });
}, minDelay + Math.random() * delaySpread);

/** @param {boolean} isRunning */
function show(isRunning) {
  if (receipt.hidden === isRunning) return;
  receipt.hidden = isRunning;
  offer.hidden = !isRunning;
  offer.replaceChildren(isRunning ? template.content.cloneNode(true) : "");
  offer.querySelector("a")?.focus();
}
