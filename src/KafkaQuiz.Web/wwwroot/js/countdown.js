// Runs the countdown of a page that has no script of its own.
import { startClock } from "./clock.js";

const clock = /** @type {HTMLElement | null} */ (document.querySelector("[data-clock]"));
if (clock) startClock(clock);
