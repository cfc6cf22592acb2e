// The terminals of a practice cluster: output as it comes, history, completion, Ctrl+C, Ctrl+D, several lines pasted at once.
import { controlLetter, offerLineEditing } from "./lab-line-editing.js";
import { reveal } from "./lab-panels.js";
import { send, token } from "./quiet-forms.js";
import { words } from "./words.js";
import { recallState, rememberState } from "./workspace-state.js";

/** Most pieces of output that the page keeps. */
const mostPieces = 4_000;

/** The terminal that the learner used last. */
let lastUsed = null;

/**
 * @param {import("./live.js").LiveFeed} events
 * @param {string} session The id of the lab session.
 */
export function openTerminals(events, session) {
  for (const terminal of document.querySelectorAll("[data-terminal]")) openTerminal(terminal, events, session);
  const second = document.getElementById("second-terminal");
  // With a keyboard the focus stays on the box, so that it can be unchecked again.
  second?.addEventListener("click", (event) => { if (second.checked && event.detail > 0) document.getElementById("line-2").focus(); });
}

/**
 * Puts a command at a prompt without running it. While a producer or a consumer runs in one terminal, it goes to the other.
 * @param {string} text
 */
export function insertCommand(text) {
  const [first, second] = document.querySelectorAll("[data-terminal]");
  const preferred = lastUsed === second && document.getElementById("second-terminal").checked ? [second, first] : [first, second];
  const terminal = preferred.find((candidate) => !candidate.hasAttribute("data-busy")) ?? preferred[0];
  const input = terminal.querySelector("[name=line]");
  reveal(input);
  input.value = text;
  input.focus();
  input.setSelectionRange(text.length, text.length);
  input.scrollLeft = input.scrollWidth;
}

function openTerminal(terminal, events, session) {
  const number = Number(terminal.dataset.terminal);
  const screen = terminal.querySelector(".terminal-screen");
  const output = terminal.querySelector(".lab-terminal");
  const form = terminal.querySelector(".terminal-prompt");
  const input = form.elements.line;
  const list = terminal.querySelector(".lab-completions");
  const history = [...output.querySelectorAll(".typed")].map((one) => one.textContent.replace(/^\$ /, "").trimEnd()).filter((line) => line && line !== "^C");
  let at = history.length, kept = "", leaving = false, offered = null, sending = Promise.resolve();
  const said = document.createElement("p");
  said.className = "visually-hidden";
  said.setAttribute("role", "status");
  terminal.append(touchKeys(), said);
  const busy = terminal.querySelector(".lab-busy");
  const sign = form.querySelector(".lab-prompt"), example = input.placeholder;
  let starting = null, lastEntered = "";
  let heard = "", lines = 0, hearing = null;
  showBusy(terminal.hasAttribute("data-busy"));
  noteToolPrompt();
  offerLineEditing(input, history);

  // Saving an answer loads the page again.
  const draftName = `line-${number}`;
  input.value ||= recallState(draftName) ?? "";
  addEventListener("pagehide", () => rememberState(draftName, input.value));

  input.addEventListener("focus", () => { lastUsed = terminal; });
  screen.addEventListener("click", (event) => {
    if (getSelection().isCollapsed && !event.target.closest("button") && event.target !== screen) input.focus({ preventScroll: true });
  });

  // Selecting output takes the focus from the prompt. A key that types or pastes brings it back, and lands there.
  screen.addEventListener("keydown", (event) => {
    if (event.target !== output && event.target !== screen) return;
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    const isTyping = hasModifier ? event.code === "KeyV" : event.key.length === 1 || ["Process", "Backspace"].includes(event.key);
    if (isTyping) input.focus();
    else if (controlLetter(event) === "c" && getSelection().isCollapsed) interrupt(false);
  });

  events.addEventListener("terminal", (event) => {
    const { terminal: source, kind, text, clears, job } = JSON.parse(event.data);
    if (source !== number) return;
    if (clears) {
      output.replaceChildren();
      return;
    }
    if (kind === "stdin") showBusy(true);
    // Ctrl+C drops an unfinished line, such as an open quote, and no command exits.
    const isDropped = kind === "typed" && text === "$ ^C\n";
    if (kind === "exit" || isDropped) showBusy(false);
    // Most commands are over before anybody reads that they run.
    if (kind === "typed" && !isDropped) starting ??= setTimeout(() => showBusy(true), 1_000);
    if (!text) return;
    if (kind !== "typed" && kind !== "stdin") hear(text);
    if (kind === "typed") rememberExpanded(text.slice("$ ".length).trimEnd());
    // A job's output is a block with its number, and a line may come in several pieces.
    const last = output.lastElementChild;
    if (job && last?.dataset.job === String(job) && last.className === kind && !last.textContent.endsWith("\n")) {
      last.textContent += text;
      return;
    }
    const piece = document.createElement("span");
    piece.className = kind;
    if (job) piece.dataset.job = job;
    piece.textContent = text;
    output.append(piece);
    noteToolPrompt();
    while (output.childNodes.length > mostPieces) output.firstChild.remove();
  });

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    enter(input.value);
    input.value = "";
  });

  // A field of one line would lose the line ends.
  input.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text/plain").replaceAll("\r", "") ?? "";
    const last = text.lastIndexOf("\n");
    if (last < 0) return;
    event.preventDefault();
    enter(input.value.slice(0, input.selectionStart) + text.slice(0, last));
    input.value = text.slice(last + 1) + input.value.slice(input.selectionEnd);
  });

  input.addEventListener("input", () => { leaving = false; close(); });
  input.addEventListener("blur", () => { leaving = false; setTimeout(close, 200); });
  input.addEventListener("keydown", (event) => {
    const letter = controlLetter(event);
    // Over a selection Ctrl+C copies.
    if (letter === "c" && (event.isComposing || (input.selectionStart === input.selectionEnd && getSelection().isCollapsed))) { event.preventDefault(); interrupt(event.isComposing); }
    // As in a shell: the end of input where nothing is typed; over a text it would end the terminal's line, here nothing.
    else if (letter === "d") { event.preventDefault(); if (!input.value) post(terminal.querySelector("[data-end-input]").action, {}); }
    else if (letter === "l") { event.preventDefault(); output.replaceChildren(); }
    // A syllable is being put together: the other keys belong to the input method.
    else if (event.isComposing) return;
    else if (event.key === "Escape") { leaving = true; close(); }
    else if (event.key === "Tab" && !event.shiftKey && !leaving && (offered || input.value.trim())) { event.preventDefault(); complete(); }
    else if (event.key === "ArrowUp") { event.preventDefault(); recall(-1); }
    else if (event.key === "ArrowDown") { event.preventDefault(); recall(1); }
  });

  /** The server echoes a line with !! as it ran, and that is what the arrow keys should bring back. */
  function rememberExpanded(line) {
    if (line && line !== "^C" && /!(?:[!$]|-?\w)/.test(history.at(-1) ?? "") && history.at(-1) === lastEntered) history[history.length - 1] = line;
  }

  /** What is typed next is a command, or the input of the one that runs. */
  function showBusy(is) {
    clearTimeout(starting);
    starting = null;
    busy.hidden = !is;
    terminal.toggleAttribute("data-busy", is);
    sign.textContent = is ? ">" : "$";
    input.placeholder = is ? words("실행 중인 명령에 보낼 입력", "Input for the running command") : example;
  }

  /** The console producer prints a ">" of its own. The field then moves up onto that line. */
  function noteToolPrompt() {
    terminal.toggleAttribute("data-tool-prompt", output.lastElementChild?.matches(".output") === true && output.lastChild.textContent === ">");
  }

  /** A phone has no Tab and no arrows. CSS shows them where a finger points. */
  function touchKeys() {
    const keys = document.createElement("p");
    keys.className = "lab-keys";
    for (const [label, press] of [
      [words("자동 완성", "Autocomplete"), complete],
      [words("이전 명령", "Previous command"), () => recall(-1)],
      [words("다음 명령", "Next command"), () => recall(1)],
    ]) {
      const key = document.createElement("button");
      key.type = "button";
      key.className = "button small";
      key.textContent = label;
      // The field keeps the focus, and the phone its keyboard.
      key.addEventListener("pointerdown", (event) => event.preventDefault());
      key.addEventListener("click", press);
      keys.append(key);
    }
    return keys;
  }

  /** The screen is a reversed column, whose end is at 0. */
  function showPrompt() {
    screen.scrollTo(0, 0);
  }

  function enter(line) {
    close();
    showPrompt();
    for (const one of line.split("\n")) if (one.trim() && history.at(-1) !== one) history.push(one);
    at = history.length;
    lastEntered = terminal.hasAttribute("data-busy") ? "" : line;
    events.expectEvent();
    post(form.action, { line });
  }

  function interrupt(composing) {
    // The input method would put its syllable back into an emptied field.
    if (composing) { input.blur(); input.focus(); }
    input.value = "";
    close();
    events.expectEvent();
    post(terminal.querySelector("[data-interrupt]").action, {});
  }

  /** What was printed, to listeners: a few lines as they are, of more only how many. The log itself is there to be read. */
  function hear(text) {
    lines += text.split("\n").length - 1;
    heard = (heard + text).slice(0, 300);
    hearing ??= setTimeout(() => {
      said.textContent = lines <= 3 ? heard.trim() : words(`${lines}줄이 출력되었습니다.`, `${lines} lines were printed.`);
      [heard, lines, hearing] = ["", 0, null];
    }, 1_500);
  }

  /** One after another: lines arrive in the order in which they were typed. */
  function post(action, fields) {
    sending = sending.then(async () => {
      const data = new FormData();
      for (const [name, value] of Object.entries(fields)) data.set(name, value);
      const problem = await send(action, data);
      if (problem) tell(problem);
    });
  }

  function tell(problem) {
    const piece = document.createElement("span");
    piece.className = "error";
    piece.textContent = problem + "\n";
    output.append(piece);
    showPrompt();
  }

  function recall(step) {
    if (at === history.length) kept = input.value;
    at = Math.min(Math.max(at + step, 0), history.length);
    input.value = at === history.length ? kept : history[at];
    input.setSelectionRange(input.value.length, input.value.length);
    close();
  }

  async function complete() {
    if (offered) { take((offered.chosen + 1) % offered.items.length); return; }
    const line = input.value, caret = input.selectionStart;
    let found;
    try {
      const answer = await fetch(new URL(`../api/v1/lab-sessions/${session}/practice/terminal/completions?terminal=${number}`, import.meta.url), {
        method: "POST",
        headers: { "Content-Type": "application/json", "Accept": "application/json", "RequestVerificationToken": token() },
        body: JSON.stringify({ line, caret }),
      });
      if (!answer.ok) return;
      found = await answer.json();
    } catch { return; }
    // Typed on meanwhile: what was found belongs to another line.
    if (input.value !== line || input.selectionStart !== caret || found.items.length === 0) return;
    if (found.items.length === 1) {
      const only = found.items[0];
      put(found.start, found.end, only.text + (only.continues ? "" : " "));
      return;
    }
    const common = found.items.map((item) => item.text).reduce((one, other) => {
      let same = 0;
      while (same < one.length && one[same] === other[same]) same++;
      return one.slice(0, same);
    });
    let end = found.end;
    if (common.length > end - found.start) end = put(found.start, end, common);
    offered = { start: found.start, end, items: found.items, chosen: -1 };
    show();
  }

  function put(start, end, text) {
    input.value = input.value.slice(0, start) + text + input.value.slice(end);
    input.setSelectionRange(start + text.length, start + text.length);
    return start + text.length;
  }

  function take(index) {
    offered.chosen = index;
    offered.end = put(offered.start, offered.end, offered.items[index].text);
    for (const [i, one] of [...list.children].entries()) one.setAttribute("aria-selected", String(i === index));
    list.children[index]?.scrollIntoView({ block: "nearest" });
    input.setAttribute("aria-activedescendant", `completion-${number}-${index}`);
  }

  function show() {
    list.replaceChildren(...offered.items.map((item, index) => {
      const one = document.createElement("li");
      one.id = `completion-${number}-${index}`;
      one.setAttribute("role", "option");
      one.setAttribute("aria-selected", "false");
      const code = document.createElement("code");
      code.textContent = item.text;
      one.append(code, item.help ? ` ${item.help}` : "");
      one.addEventListener("pointerdown", (event) => { event.preventDefault(); take(index); close(); input.focus(); });
      return one;
    }));
    list.hidden = false;
    showPrompt();
    list.scrollIntoView({ block: "nearest" });
    input.setAttribute("aria-expanded", "true");
    list.setAttribute("aria-label", words(`자동 완성 ${offered.items.length}개`, `${offered.items.length} completions`));
  }

  function close() {
    offered = null;
    list.hidden = true;
    list.replaceChildren();
    input.setAttribute("aria-expanded", "false");
    input.removeAttribute("aria-activedescendant");
  }

  input.setAttribute("role", "combobox");
  input.setAttribute("aria-autocomplete", "list");
  input.setAttribute("aria-controls", list.id);
  input.setAttribute("aria-expanded", "false");
}
