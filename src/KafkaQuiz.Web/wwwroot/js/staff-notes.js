// What the staff of a class writes to a learner who is at work: it appears within seconds and is read out. Without this it stands on the next page.
import { LiveFeed } from "./live.js";

/** @typedef {{ id: string, at: string, text: string }} Note */

/** Between two questions to the server. */
const often = 4_000;

const region = /** @type {HTMLElement | null} */ (document.querySelector("[data-notes]"));

/** Those that were read on this page: the server may not know it yet. */
const read = new Set();

region?.addEventListener("click", (event) => {
  const button = /** @type {HTMLElement} */ (event.target).closest("button");
  const note = /** @type {HTMLElement | null | undefined} */ (button?.closest("[data-note]"));
  if (!note?.dataset.note) return;
  // Not the form: the page stays, with all that was typed.
  event.preventDefault();
  const token = /** @type {HTMLInputElement | null} */ (document.querySelector("input[name=__RequestVerificationToken]"))?.value ?? "";
  const body = new URLSearchParams({ __RequestVerificationToken: token });
  const address = new URL(`../messages/${note.dataset.note}/read`, import.meta.url);
  fetch(address, { method: "POST", body, redirect: "manual" }).catch(() => {});
  read.add(note.dataset.note);
  note.remove();
  region.focus({ preventScroll: true });
});

/**
 * Shows the notes that are not on the page yet.
 * @param {Note[]} notes
 */
export function showNotes(notes) {
  const blank = region?.querySelector("template")?.content.querySelector("[data-note]");
  if (!region || !blank) return;
  for (const { id, text } of notes) {
    if (read.has(id) || region.querySelector(`[data-note="${id}"]`)) continue;
    const note = /** @type {HTMLElement} */ (blank.cloneNode(true));
    note.dataset.note = id;
    const place = note.querySelector("p");
    if (place) place.textContent = text;
    region.append(note);
  }
}

/** Asks for them, on a page without a clock that does. */
export function askForNotes() {
  const from = region?.dataset.notes;
  if (!from) return;
  const poll = async (/** @type {AbortSignal} */ signal) => {
    try {
      const answer = await fetch(from, { headers: { Accept: "application/json" }, cache: "no-store", signal });
      if (answer.ok) showNotes((await answer.json()).messages);
      return answer.ok;
    } catch {
      return false;
    }
  };
  new LiveFeed(undefined, { poll, pollInterval: () => often });
}
