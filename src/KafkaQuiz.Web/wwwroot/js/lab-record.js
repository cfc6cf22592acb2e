// The records in the picture of a cluster: the arrow keys move between them, and selecting one shows its page in a dialog.
import { leaveIfReachable } from "./stay-offline.js";

const recordLinks = "a.picture-record, a.diagram-record";

/**
 * @param {HTMLElement} picture
 * @param {string} closeLabel
 */
export function offerRecords(picture, closeLabel) {
  /** @type {HTMLDialogElement | null} */
  let dialog = null;
  let latestRequest = 0;

  picture.addEventListener("keydown", (event) => {
    const record = closestLink(event, recordLinks);
    const neighbour = record && findNeighbour(picture, record, event.key);
    if (!neighbour) return;
    event.preventDefault();
    neighbour.focus();
  });
  picture.addEventListener("click", (event) => follow(event, recordLinks));

  /**
   * @param {MouseEvent} event
   * @param {string} links
   */
  async function follow(event, links) {
    const link = closestLink(event, links);
    if (!link) return;
    event.preventDefault();
    const request = ++latestRequest;
    const details = await load(link.href);
    if (request !== latestRequest) return;
    // The page itself says what went wrong, or asks to sign in again.
    if (details) show(details, link.rel);
    else await leaveIfReachable(() => location.assign(link.href));
  }

  /**
   * @param {HTMLElement} details
   * @param {string} direction prev or next, if one of those links was followed: it keeps the focus
   */
  function show(details, direction) {
    const shown = dialog ??= createDialog();
    const close = Object.assign(document.createElement("button"), { className: "button small", textContent: closeLabel });
    close.addEventListener("click", () => shown.close());
    details.querySelector("[data-back]")?.replaceWith(close);
    shown.replaceChildren(details);
    if (!shown.open) shown.showModal();
    ([...details.querySelectorAll("a")].find((link) => link.rel === direction) ?? close).focus({ preventScroll: true });
  }

  function createDialog() {
    const created = Object.assign(document.createElement("dialog"), { className: "record-dialog" });
    created.setAttribute("aria-labelledby", "record-title");
    // The content fills the dialog, so only a click on the backdrop has the dialog as its target.
    created.addEventListener("click", (event) => event.target === created ? created.close() : follow(event, "a[rel]"));
    created.addEventListener("close", () => { latestRequest++; });
    document.body.append(created);
    return created;
  }
}

/** @param {string} address of a record's page */
async function load(address) {
  try {
    const response = await fetch(address);
    return new DOMParser().parseFromString(await response.text(), "text/html").getElementById("record");
  } catch {
    return null;
  }
}

/**
 * The link that an event happened on; null with a modifier key, which has its own meaning in the browser.
 * @param {MouseEvent | KeyboardEvent} event
 * @param {string} selector
 * @returns {HTMLAnchorElement | null}
 */
function closestLink(event, selector) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return null;
  return event.target instanceof Element ? event.target.closest(selector) : null;
}

/**
 * @param {HTMLElement} picture
 * @param {HTMLAnchorElement} record
 * @param {string} key
 * @returns {HTMLAnchorElement | undefined}
 */
function findNeighbour(picture, record, key) {
  const logs = record.closest(".diagram-log") ? ".diagram-log" : ".picture-topic[open] .picture-records";
  const rows = [...picture.querySelectorAll(logs)]
    .map((row) => [...row.querySelectorAll("a")])
    .filter((row) => row.length > 0)
    // The diagram's logs are in the order of their brokers.
    .sort(([one], [other]) => Math.round(one.getBoundingClientRect().top - other.getBoundingClientRect().top));
  const y = rows.findIndex((row) => row.includes(record));
  const x = rows[y].indexOf(record);
  switch (key) {
    case "ArrowLeft": return rows[y][x - 1];
    case "ArrowRight": return rows[y][x + 1];
    case "Home": return rows[y][0];
    case "End": return rows[y].at(-1);
    case "ArrowUp": return rows[y - 1]?.[x] ?? rows[y - 1]?.at(-1);
    case "ArrowDown": return rows[y + 1]?.[x] ?? rows[y + 1]?.at(-1);
    default: return undefined;
  }
}
