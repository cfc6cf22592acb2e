// The output of a program in the page. It is always shown as text, and only its end is kept.
import { words } from "./words.js";

const MAX_ENTRIES = 1_000;
const MAX_TEXT_LENGTH = 4_000;
const RENDER_DELAY = 50;
const LOCATION = /(app\.js:\d+:\d+)/;

/** @typedef {"output" | "error" | "notice"} EntryKind */

export class Output {
  #element;
  #goTo;
  /** @type {{ text: string, kind: EntryKind }[]} */
  #pending = [];

  /**
   * @param {HTMLElement} element
   * @param {(line: number, column: number) => void} goTo
   */
  constructor(element, goTo) {
    this.#element = element;
    this.#goTo = goTo;
  }

  clear() {
    this.#pending = [];
    this.#element.replaceChildren();
  }

  /**
   * @param {string} text
   * @param {EntryKind} kind
   */
  print(text, kind) {
    if (this.#pending.length === 0) setTimeout(() => this.#render(), RENDER_DELAY);
    this.#pending.push({ text: text.slice(0, MAX_TEXT_LENGTH), kind });
    if (this.#pending.length > MAX_ENTRIES) this.#pending.shift();
  }

  /** @param {number} count */
  printOmitted(count) {
    this.print(words(`(출력이 너무 많아 ${count}건을 생략했습니다)`, `(too much output: ${count} messages left out)`), "notice");
  }

  #render() {
    const element = this.#element;
    const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 24;
    element.append(...this.#pending.splice(0).map(({ text, kind }) => this.#createEntry(text, kind)));
    while (element.childElementCount > MAX_ENTRIES) element.firstElementChild?.remove();
    if (isAtEnd) element.scrollTop = element.scrollHeight;
  }

  /**
   * @param {string} text
   * @param {EntryKind} kind
   */
  #createEntry(text, kind) {
    const entry = document.createElement("span");
    entry.dataset.kind = kind;
    // Splitting at a group leaves its matches at the odd indexes.
    entry.append(...text.split(LOCATION).map((part, index) => (index % 2 === 1 ? this.#createLink(part) : part)), "\n");
    return entry;
  }

  /** @param {string} location */
  #createLink(location) {
    const [, line, column] = location.split(":").map(Number);
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = location;
    button.addEventListener("click", () => this.#goTo(line, column));
    return button;
  }
}
