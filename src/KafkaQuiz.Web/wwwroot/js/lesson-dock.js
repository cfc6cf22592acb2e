// A lesson in the corner of any other page. It never takes the focus and never navigates.
import { LessonPanel } from "./lesson-panel.js";
import { words } from "./words.js";

const seenName = "kafkaquiz.lesson-seen";

/** An exam that opens can withhold the question without a new revision. The stream reads again just as often. */
const maxAge = 30_000;

export class LessonDock {
  element = document.createElement("div");

  #details = Object.assign(document.createElement("details"), { className: "lesson-dock" });
  #summary = document.createElement("summary");
  #panel;
  #feed;
  #seenBefore = readSeen();
  /** @type {number | null} */
  #revision = null;
  #refreshedAt = 0;

  /** @param {string} classId */
  constructor(classId) {
    this.classId = classId;
    const form = document.createElement("form");
    form.action = new URL(`../classes/${classId}/lesson`, import.meta.url).href;
    form.append(
      document.querySelector("input[name=__RequestVerificationToken]")?.cloneNode() ?? "",
      Object.assign(document.createElement("div"), { className: "lesson-panel" }));
    this.#panel = new LessonPanel(form, (part) => this.#announce(part));
    this.#details.hidden = true;
    this.#details.append(this.#summary, form);
    this.element.append(this.#panel.announcer, this.#details);

    document.addEventListener("keydown", (event) => { if (event.key === "Escape") this.#details.open = false; });

    // Over HTTP/1.1 a browser has six connections to a host, so no page holds more than one stream.
    this.#feed = document.querySelector("[data-live], [data-stream-url]") ? null : this.#panel.follow();
  }

  get isPolled() {
    return this.#feed === null;
  }

  /**
   * @param {number} revision
   * @param {AbortSignal} signal
   */
  async update(revision, signal) {
    const isCurrent = revision === this.#revision && performance.now() - this.#refreshedAt < maxAge;
    if (!this.isPolled || isCurrent || !await this.#panel.refresh(signal)) return;
    this.#revision = revision;
    this.#refreshedAt = performance.now();
  }

  close() {
    this.#feed?.close();
    this.element.remove();
  }

  /** @param {HTMLElement} part */
  #announce(part) {
    const call = /** @type {HTMLAnchorElement | null} */ (part.querySelector("[data-call]"));
    if (call?.pathname === location.pathname) {
      delete part.dataset.news;
      part.hidden = true;
    }

    // This page may hold work that is not saved yet.
    for (const link of part.querySelectorAll("a")) link.target = "_blank";

    const news = part.dataset.news ?? this.#details.querySelector("[data-news]")?.getAttribute("data-news");
    this.#details.hidden = !news;
    this.#summary.textContent = `${words("실시간 강의", "Live lesson")} · ${news}`;
    const isOpenQuestion = part.querySelector(".lesson-send") !== null;
    if (part.dataset.news && (isOpenQuestion || !this.#seenBefore.includes(part.dataset.key ?? ""))) {
      this.#details.open = true;
      part.closest("form")?.scrollTo({ top: 0 });
    }
    this.#rememberAsSeen();
    call?.addEventListener("click", () => this.#summary.click());
  }

  /** What the learner has been shown starts folded on their next page, which may be in a new tab. */
  #rememberAsSeen() {
    const keys = [...this.#details.querySelectorAll("[data-news]")].map((part) => part.getAttribute("data-key"));
    try {
      localStorage.setItem(seenName, JSON.stringify(keys));
    } catch { /* storage is off */ }
  }
}

/** @returns {string[]} */
function readSeen() {
  try {
    return JSON.parse(localStorage.getItem(seenName) ?? "[]");
  } catch {
    return [];
  }
}
