// A lesson on a learner's device (Lessons/Pages/LessonPanel.razor): shows what the server sends, and sends answers until they are stored.
import { createStateNote } from "./live-state.js";
import { LiveFeed } from "./live.js";
import { makeOrderable } from "./ordering.js";
import { words } from "./words.js";

const retryDelay = 1_500;
const sendTimeout = 10_000;

/** After the last tick or keystroke. A poll closes without warning, so an answer cannot wait for its button. */
const autosaveDelay = 1_000;

export class LessonPanel {
  /** Reads news out. Put it where it is never hidden. */
  announcer = Object.assign(document.createElement("p"), { className: "visually-hidden", role: "status" });

  #form;
  #parts;
  #onNews;
  /** @type {URLSearchParams | null} The newest answer that the server has not confirmed. */
  #unsent = null;
  /** Whether the question on the page has a change that the server has not stored. */
  #hasUnsavedChange = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #autosave;

  /**
   * @param {HTMLFormElement} form Its action is the lesson's address, and it holds an element of the class lesson-panel.
   * @param {(part: HTMLElement) => void} onNews Called for each new part.
   */
  constructor(form, onNews) {
    this.#form = form;
    this.#parts = /** @type {HTMLElement} */ (form.querySelector(".lesson-panel"));
    this.#onNews = onNews;
    prepareOrdering(form);
    form.addEventListener("input", () => {
      this.#setState(words("아직 보내지 않았습니다.", "Not sent yet."));
      this.#hasUnsavedChange = true;
      clearTimeout(this.#autosave);
      this.#autosave = setTimeout(() => this.#send(), autosaveDelay);
    });
    form.addEventListener("change", ({ target }) => {
      // A single choice is complete with one tap.
      if (target instanceof Element && target.matches(".choice [type=radio]")) this.#send();
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#send();
    });
  }

  follow() {
    const feed = new LiveFeed(`${this.#address}/changes`);
    feed.addEventListener("lesson", (event) => this.#show(/** @type {MessageEvent} */ (event).data));
    this.#form.prepend(createStateNote(feed));
    return feed;
  }

  /**
   * For a page that cannot spare a connection for the stream.
   * @param {AbortSignal} signal
   */
  async refresh(signal) {
    const response = await fetch(`${this.#address}/panel`, { redirect: "error", signal });
    if (response.ok) this.#show(await response.text());
    return response.ok;
  }

  get #address() {
    return this.#form.getAttribute("action") ?? "";
  }

  /** @param {string} html */
  #show(html) {
    const template = document.createElement("template");
    template.innerHTML = html;
    for (const [index, part] of /** @type {HTMLElement[]} */ ([...template.content.children]).entries()) {
      const old = this.#parts.children[index];
      if (old?.getAttribute("data-key") === part.getAttribute("data-key")) continue;

      const hadFocus = old?.contains(document.activeElement);
      if (old?.querySelector(".lesson-question")) this.#leaveQuestion(old, part);
      if (old) old.replaceWith(part);
      else this.#parts.append(part);
      prepareOrdering(part);
      part.tabIndex = -1;
      if (hadFocus) part.focus({ preventScroll: true });
      this.announcer.textContent = part.dataset.news ?? "";
      this.#onNews(part);
    }
  }

  /**
   * Keeps a change that came too late in view until the key is shown.
   * @param {Element} old
   * @param {HTMLElement} next
   */
  #leaveQuestion(old, next) {
    clearTimeout(this.#autosave);
    const edited = /** @type {HTMLFieldSetElement} */ (old.querySelector(".lesson-question"));
    const stored = next.querySelector(".lesson-question[disabled]");

    // The server may have stored the change although its reply has not arrived.
    this.#hasUnsavedChange &&= stored !== null && readPollId(old) === readPollId(next) && readFields(stored) !== readFields(edited);
    if (!this.#hasUnsavedChange) return;

    edited.disabled = true;
    stored?.replaceWith(edited);
    const textContent = words(
      "마지막으로 입력한 내용은 마감 전에 저장되지 않아 집계에 반영되지 않았습니다.",
      "Your last change was not saved before the question closed, so it was not counted.");
    edited.before(Object.assign(document.createElement("p"), { className: "alert weak", role: "alert", textContent }));
  }

  #readAnswer() {
    return new URLSearchParams([...new FormData(this.#form)].map(([name, value]) => [name, String(value)]));
  }

  /** One request at a time, so that an older answer cannot overtake a newer one. */
  async #send() {
    clearTimeout(this.#autosave);
    const isSending = this.#unsent !== null;
    this.#unsent = this.#readAnswer();
    this.#setState(words("보내는 중…", "Sending…"));
    if (isSending) return;

    while (this.#unsent) {
      /** @type {URLSearchParams} */
      const answer = this.#unsent;
      const outcome = await this.#post(answer);
      if (answer.toString() === this.#readAnswer().toString()) {
        this.#setState(outcome ?? words("서버에 연결되면 자동으로 다시 보냅니다.", "No connection. Your answer will be sent when it is back."));
      }
      if (outcome === null) await new Promise((resolve) => { setTimeout(resolve, retryDelay); });
      else if (this.#unsent === answer) this.#unsent = null;
    }
  }

  /**
   * @param {URLSearchParams} body
   * @returns {Promise<string | null>} What to tell the learner, or null to try again.
   */
  async #post(body) {
    const options = { method: "POST", body, headers: { "X-Quiet": "1" }, signal: AbortSignal.timeout(sendTimeout) };
    const response = await fetch(this.#address, { ...options, redirect: "manual" }).catch(() => null);
    if (!response || response.status >= 500 || response.status === 429) return null;
    if (response.ok) {
      if (body.toString() === this.#readAnswer().toString()) this.#hasUnsavedChange = false;
      return this.#form.querySelector("[data-saved]")?.getAttribute("data-saved") ?? "";
    }

    const problem = await response.json().catch(() => ({}));
    return Object.values(problem.errors ?? {}).flat().join(" ")
      || words("답을 저장하지 못했습니다. 페이지를 새로 고치세요.", "Your answer was not saved. Reload the page.");
  }

  /** @param {string} text */
  #setState(text) {
    const state = this.#form.querySelector("[data-answer-state]");
    if (state && state.textContent !== text) state.textContent = text;
  }
}

/** @param {Element} part */
function readPollId(part) {
  return part.querySelector("[name=poll]")?.getAttribute("value");
}

/**
 * A question's answer, for comparing. FormData would leave out the fields of a closed question.
 * @param {Element} question
 */
function readFields(question) {
  const fields = /** @type {HTMLInputElement[]} */ ([...question.querySelectorAll("[name]")]);
  const given = fields.filter((field) => field.checked || !["checkbox", "radio"].includes(field.type));
  return JSON.stringify(given.map((field) => `${field.name}=${field.value.trim()}`).sort());
}

/** @param {Element} root */
function prepareOrdering(root) {
  for (const list of root.querySelectorAll("fieldset:enabled [data-order]")) makeOrderable(list);
}
