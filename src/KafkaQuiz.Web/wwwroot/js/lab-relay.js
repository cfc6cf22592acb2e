// The connection check of a lab on the learner's own Kafka. Without this script the learner refreshes the page.
import { patch } from "./patch.js";

/** @param {EventTarget | null} events */
export function followRelay(events) {
  const status = document.getElementById("relay-status");
  if (!status || !events) return;
  const isReady = () => status.querySelector("[data-ready]") !== null;
  const wasReady = isReady();

  events.addEventListener("relay", (event) => {
    patch(status, /** @type {MessageEvent} */ (event).data);
    // A ready cluster has terminals and a picture, and its addresses stand in the lab's commands.
    if (isReady() === wasReady) return;
    history.replaceState(null, "", location.pathname);
    location.reload();
  });
}
