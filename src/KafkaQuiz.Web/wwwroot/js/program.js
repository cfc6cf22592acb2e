// The editor of a programming lab (Programs/ProgramEditor.razor) with its Run and Stop buttons.
import { loadEditorLibrary } from "./code-editor.js";
import { letterOf } from "./keys.js";
import { reveal } from "./lab-panels.js";
import { isTyping } from "./lab-tasks.js";
import { completeKafkaJs, readReference } from "./program-completion.js";
import { Draft } from "./program-draft.js";
import { Output } from "./program-output.js";
import { Run } from "./program-run.js";
import { showEarlierRuns } from "./program-runs.js";
import { words } from "./words.js";

/**
 * @param {HTMLElement} section
 * @param {HTMLElement} status A live region for screen readers.
 */
export async function openProgram(section, status) {
  const addresses = /** @type {import("./program-run.js").Addresses} */ ({ ...section.dataset });
  const { draft: stored, starter, files } = JSON.parse(section.dataset.program ?? "");
  const textarea = /** @type {HTMLTextAreaElement} */ (find("#program-source"));
  const [startButton, stopButton, outputElement] = [find("#editor [data-start]"), find("#editor [data-stop]"), find("#program-output")];
  const draft = new Draft(`${addresses.url}/program`, stored, showDraftState);
  const output = new Output(outputElement, (line, column) => editor.goTo(line, column));
  let editor = createPlainEditor(textarea);
  /** @type {import("./code-editor.js").EditorLibrary | null} */
  let library = null;
  /** @type {Run | null} */
  let run = null;

  textarea.value = draft.source;
  textarea.setSelectionRange(0, 0);
  textarea.readOnly = false;
  textarea.addEventListener("input", () => draft.change(textarea.value));
  startButton.addEventListener("click", start);
  stopButton.addEventListener("click", () => run?.stop());
  section.addEventListener("keydown", handleShortcut);
  for (const button of section.querySelectorAll("[data-keep]")) {
    button.addEventListener("click", () => resolveConflict(button.getAttribute("data-keep") === "theirs"));
  }
  addEventListener("beforeunload", (event) => {
    if (run || draft.couldBeLost) event.preventDefault();
  });
  showButtons(false);
  listRuns();

  library = await loadEditorLibrary(section.dataset.editorUrl);
  if (library) {
    const reference = readReference(document);
    const richEditor = new library.Editor(textarea, "app.js", { complete: (cursor) => completeKafkaJs(reference, cursor) });
    editor = richEditor;
    offerKeys(find(".program-keys"), richEditor);
  }

  async function start() {
    if (startButton.ariaDisabled === "true") return;
    output.clear();
    reveal(outputElement);
    const syntaxError = library?.findSyntaxError(draft.source, document.documentElement.lang);
    if (syntaxError) {
      const { message, line, column } = syntaxError;
      const summary = words(`${line}번 줄에 문법 오류가 있어 실행하지 않았습니다.`, `Line ${line} has a syntax error, so nothing was run.`);
      report(`${summary}\nSyntaxError: ${message}\n    at app.js:${line}:${column}`);
      editor.goTo(line, column);
      return;
    }

    editor.setMarks([]);
    showButtons(true);
    const saved = await draft.save();
    if (saved) await play(saved);
    else report(words("프로그램을 저장하지 못해 실행하지 않았습니다.", "The program was not run, because it could not be saved."));
    showButtons(false);
  }

  /** @param {import("./program-draft.js").Stored} saved */
  async function play(saved) {
    run = new Run(addresses, output, ({ name, message, line, column = 1 }, isCrash) => {
      // After an edit, that line may hold something else.
      if (!line || draft.source !== saved.source) return;
      editor.setMarks([{ line, column, message: `${name}: ${message}`, severity: isCrash ? "error" : "warning" }]);
      if (isCrash && section.contains(document.activeElement)) editor.goTo(line, column);
    });
    stopButton.ariaDisabled = "false";
    // A tablet that locks its screen would freeze the program.
    const wakeLock = navigator.wakeLock?.request("screen").catch(() => null);
    await run.play({ ...saved, source: library?.toFunctionBody(saved.source) ?? saved.source, files });
    // Only the output says why there is no verdict, and on a phone it is below the editor.
    if (!run.hasVerdict && !isTyping()) outputElement.scrollIntoView({ block: "nearest" });
    run = null;
    wakeLock?.then((lock) => lock?.release());
    listRuns();
  }

  /** @param {string} problem */
  function report(problem) {
    output.print(problem, "error");
    status.textContent = problem;
  }

  /** @param {boolean} isBusy */
  function showButtons(isBusy) {
    // Not "disabled", which would take the focus from a button that was just pressed.
    startButton.ariaDisabled = String(isBusy);
    stopButton.ariaDisabled = "true";
  }

  /** @param {KeyboardEvent} event */
  function handleShortcut(event) {
    if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
    if (event.key === "Enter") start();
    else if (letterOf(event) === "s") draft.save();
    else return;
    event.preventDefault();
  }

  /** @param {boolean} takesTheirs */
  function resolveConflict(takesTheirs) {
    const theirs = draft.acceptConflict();
    if (takesTheirs) editor.setText(theirs);
    editor.focus();
    draft.save();
  }

  function listRuns() {
    showEarlierRuns(find("#program-runs"), `${addresses.url}/program/runs`, starter, (source) => {
      editor.setText(source);
      editor.goTo(1, 1);
      status.textContent = words("불러왔습니다. Ctrl+Z로 되돌릴 수 있습니다.", "Loaded. Ctrl+Z brings back what you had.");
    });
  }
}

/** @param {string} selector */
function find(selector) {
  return /** @type {HTMLElement} */ (document.querySelector(selector));
}

/**
 * @param {import("./program-draft.js").DraftState} state
 * @param {string} [detail]
 */
function showDraftState(state, detail) {
  const label = find("#editor [data-draft-state]");
  label.dataset.draftState = state;
  label.textContent = {
    saved: words("저장됨", "Saved"),
    saving: words("저장 중…", "Saving…"),
    offline: words("연결되면 저장합니다", "Will save when connected"),
    conflict: words("저장 안 됨", "Not saved"),
    refused: words("저장 안 됨", "Not saved"),
  }[state];
  // A problem stays in view while the learner types.
  if (state === "saving") return;

  const alert = find("#editor [data-draft-problem]");
  const problem = state === "conflict"
    ? words("다른 창에서 이 프로그램을 고쳤습니다. 어느 쪽을 남길까요?", "This program was changed in another window. Which version do you want?")
    : detail ?? words(
      "로그인이 끝났거나 실습이 다시 시작되어 저장할 수 없습니다. 코드를 복사해 둔 뒤 페이지를 새로 고치세요.",
      "This cannot be saved, because you were signed out or the lab was restarted. Copy your code, then reload the page.");
  alert.hidden = state !== "conflict" && state !== "refused";
  find("#editor [data-draft-problem] > p").textContent = alert.hidden ? "" : problem;
  find("#editor [data-draft-problem] .actions").hidden = state !== "conflict";
}

/**
 * What the page needs of an editor, until the library has loaded or if it never does.
 * @param {HTMLTextAreaElement} textarea
 * @returns {Pick<import("./code-editor.js").Editor, "setText" | "goTo" | "focus" | "setMarks">}
 */
function createPlainEditor(textarea) {
  return {
    focus: () => textarea.focus(),
    setMarks() {},
    setText(text) {
      textarea.value = text;
      textarea.dispatchEvent(new Event("input"));
    },
    goTo(line, column) {
      const start = textarea.value.split("\n", line - 1).reduce((length, text) => length + text.length + 1, 0);
      textarea.setSelectionRange(start + column - 1, start + column - 1);
      textarea.focus();
    },
  };
}

/**
 * @param {HTMLElement} keys
 * @param {import("./code-editor.js").Editor} editor
 */
function offerKeys(keys, editor) {
  keys.hidden = false;
  for (const button of keys.querySelectorAll("button")) {
    // The on-screen keyboard would close if the editor lost the focus.
    button.addEventListener("mousedown", (event) => event.preventDefault());
    button.addEventListener("click", () => editor.press(button.dataset.key ?? ""));
  }
}
