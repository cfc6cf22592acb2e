// The files of a practice cluster's terminal: fetched again when a command may have changed them, or one was saved. What is being written stays.
import { loadEditorLibrary } from "./code-editor.js";
import { letterOf } from "./keys.js";
import { reveal } from "./lab-panels.js";
import { words } from "./words.js";
import { recallState, rememberState } from "./workspace-state.js";

export function keepFiles(events) {
  const list = document.getElementById("file-list");
  events.addEventListener("terminal", async (event) => {
    const { edits } = JSON.parse(event.data);
    if (!edits) return;
    if (list) {
      await refresh();
      openFile(edits);
    } else {
      // A first lab has no Files tab until an editor is asked for.
      rememberState("edits", edits);
      location.reload();
    }
  });
  if (!list) return;
  const said = document.createElement("p");
  said.className = "visually-hidden";
  said.setAttribute("role", "status");
  list.after(said);
  let last = null, timer = null, saved = null;
  const editors = new Map();
  // The event does not bubble.
  list.addEventListener("toggle", (event) => { if (event.target.open) addEditor(event.target); }, true);

  restoreUnsaved(new Map(JSON.parse(recallState("files") ?? "[]")));
  addEventListener("pagehide", rememberUnsaved);
  if (recallState("edits")) openFile(recallState("edits"));
  rememberState("edits", "");

  // An end of a command: its kind comes even where nothing is printed.
  events.addEventListener("terminal", (event) => { if (JSON.parse(event.data).kind === "exit") later(); });

  list.addEventListener("sent", (event) => {
    const form = event.target, path = form.elements.path;
    said.textContent = words(`저장했습니다: ${path.value}`, `Saved ${path.value}`);
    saved = path.value.trim();
    // Saved under another name: the other file is what is worked on now.
    if (path.value !== path.defaultValue) form.closest("details").open = false;
    // What was saved is no longer being written.
    for (const field of fieldsOf(form)) field.defaultValue = field.value;
    rememberUnsaved();
    last = null;
    later();
  });

  list.addEventListener("input", () => { said.textContent = ""; rememberUnsaved(); });

  list.addEventListener("keydown", (event) => {
    if ((event.ctrlKey || event.metaKey) && !event.altKey && letterOf(event) === "s") { event.preventDefault(); event.target.closest("form")?.requestSubmit(); }
  });

  function later() { clearTimeout(timer); timer = setTimeout(refresh, 150); }

  async function refresh() {
    let html;
    try {
      const answer = await fetch(list.dataset.from);
      if (!answer.ok) return;
      html = await answer.text();
    } catch { return; }
    if (html === last) return;
    const open = new Set([...list.querySelectorAll("details[open]")].map(keyOf));
    const written = listUnsaved();
    const active = document.activeElement, within = list.contains(active);
    const focus = within ? { key: keyOf(active.closest("details")), at: [...active.closest("details").querySelectorAll("summary, input, textarea, button")].indexOf(active), start: active.selectionStart, end: active.selectionEnd, top: active.scrollTop } : null;
    list.innerHTML = last = html;
    for (const one of list.querySelectorAll("details")) {
      const key = keyOf(one);
      const isSaved = saved !== null && (key === saved || key.endsWith("/" + saved));
      one.open = open.has(key) || isSaved;
      if (isSaved) one.querySelector("button").after(words(" 저장했습니다", " Saved"));
    }
    restoreUnsaved(written, false);
    for (const one of list.querySelectorAll("details")) editors.get(keyOf(one))?.attach(one.querySelector("textarea"));
    if (focus && active.matches(".code-editor")) {
      editors.get(focus.key).focus();
    } else if (focus) {
      const one = [...list.querySelectorAll("details")].find((other) => keyOf(other) === focus.key);
      const again = one?.querySelectorAll("summary, input, textarea, button")[focus.at];
      again?.focus({ preventScroll: true });
      if (again?.setSelectionRange && focus.start !== undefined) { again.setSelectionRange(focus.start, focus.end); again.scrollTop = focus.top; }
    }
    saved = null;
  }

  function openFile(path) {
    const file = [...list.querySelectorAll("details")].find((one) => one.dataset.path === path);
    reveal(list);
    if (!file) return;
    file.open = true;
    (editors.get(keyOf(file)) ?? file.querySelector("textarea")).focus();
  }

  /** The library is loaded when the first file is opened. Without it, the textarea stays. */
  async function addEditor(file) {
    const library = await loadEditorLibrary(list.dataset.editorUrl);
    const key = keyOf(file);
    if (library && file.isConnected && !editors.has(key)) editors.set(key, new library.Editor(file.querySelector("textarea"), key));
  }

  function listUnsaved() {
    const unsaved = [...list.querySelectorAll("details")].filter(isWritten);
    return new Map(unsaved.map((one) => [keyOf(one), fieldsOf(one).map((field) => field.value)]));
  }

  function rememberUnsaved() { rememberState("files", JSON.stringify([...listUnsaved()])); }

  function restoreUnsaved(unsaved, opens = true) {
    for (const one of list.querySelectorAll("details")) {
      const values = unsaved.get(keyOf(one));
      if (!values) continue;
      fieldsOf(one).forEach((field, index) => { field.value = values[index]; });
      one.open ||= opens;
    }
  }

  function keyOf(details) { return details?.querySelector("summary")?.textContent.trim() ?? ""; }
  function fieldsOf(element) { return [...element.querySelectorAll('input:not([type="hidden"]), textarea')]; }
  function isWritten(details) { return fieldsOf(details).some((field) => field.value !== field.defaultValue); }
}
