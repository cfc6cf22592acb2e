// A running attempt: saves each answer as it is given. An answer that the server has not acknowledged stays in this browser
// (localStorage) and is sent again: with growing pauses, when the network returns, when the page is left, when it is opened again.
import { startClock } from "./clock.js";
import { Outbox } from "./outbox.js";
import { makeOrderable } from "./ordering.js";
import { askForNotes, showNotes } from "./staff-notes.js";
import { stayWhileOffline } from "./stay-offline.js";

const typed = "textarea, input:not([type=radio], [type=checkbox], [type=hidden])";
// What is tried again after a question was checked goes to the server with the form alone.
const saved = "[data-question]:not([data-again])";

const form = document.querySelector("form[data-attempt]");
for (const done of document.querySelectorAll("[data-submitted]")) Outbox.forget(done.dataset.submitted);
if (form) start(form);
for (const fold of document.querySelectorAll("[data-folded-answers]")) unfoldWhenNeeded(fold);

/** Opens a result's folded answers for printing, and for a link to one of them, which not every browser does by itself. */
function unfoldWhenNeeded(fold) {
  const reveal = () => {
    const target = document.getElementById(location.hash.slice(1));
    if (fold.open || !fold.contains(target)) return;
    fold.open = true;
    target.scrollIntoView();
  };
  addEventListener("hashchange", reveal);
  addEventListener("beforeprint", () => { fold.open = true; });
  reveal();
}

function start(form) {
  const words = form.dataset;
  const state = form.querySelector("[data-save-state]");
  const token = form.querySelector("input[name=__RequestVerificationToken]")?.value;
  const outbox = new Outbox(form.dataset.attempt, token, show, { acknowledged, restored, overtaken });

  for (const question of form.querySelectorAll("[data-question]")) {
    for (const list of question.querySelectorAll("[data-order]")) makeOrderable(list);
    outbox.release(Number(question.dataset.question));
  }

  // Text is saved when the typing pauses, everything else at once.
  const pauses = new Map();
  form.addEventListener("input", (event) => {
    const question = event.target.closest(saved);
    if (!question) return;
    delete question.dataset.entered;
    clearTimeout(pauses.get(question));
    keep(question);
    if (event.target.matches(typed)) pauses.set(question, setTimeout(() => outbox.send(), 600));
    else outbox.send();
  });
  form.addEventListener("focusout", (event) => {
    outbox.send();
    const question = event.target.closest(saved);
    if (question && !question.contains(event.relatedTarget)) tell(question);
  });
  // Enter in a field clicks this button. Sending the form would reload the page, and lose the learner's position.
  form.querySelector("[data-only-saves]")?.addEventListener("click", (event) => {
    event.preventDefault();
    const question = document.activeElement?.closest(saved);
    // Text that was typed before this script ran is not in the outbox yet.
    const isEdited = (field) => field.value !== field.defaultValue;
    if (question && !pauses.has(question) && [...question.querySelectorAll(typed)].some(isEdited)) keep(question);
    outbox.send();
    if (!question) return;
    question.dataset.entered = "";
    tell(question);
  });
  addEventListener("online", () => outbox.send());
  document.addEventListener("visibilitychange", () => document.visibilityState === "hidden" ? outbox.sendLeaving() : outbox.send());
  addEventListener("pagehide", () => outbox.sendLeaving());
  stayWhileOffline(() => outbox.isInDoubt);
  // The form itself carries every answer of this page to the server. Whether it is sent is known only after the line above.
  addEventListener("submit", (event) => { if (event.target === form && !event.defaultPrevented) outbox.pause(); });
  addEventListener("pageshow", (event) => { if (event.persisted) location.reload(); });
  outbox.send();
  const clock = document.querySelector("[data-clock]");
  if (clock) startClock(clock, { save: () => outbox.send(), tell: showNotes });
  else askForNotes();

  function find(position) { return form.querySelector(`[data-question="${position}"]`); }

  /** Notes the answer as it stands, under the next number of its question. */
  function keep(question) {
    const position = Number(question.dataset.question);
    const response = read(question);
    const sequence = Number(question.dataset.sequence) + 1;
    question.dataset.sequence = sequence;
    outbox.put({ position, sequence, response });
    mark(position, Object.keys(response).length > 0);
  }

  /** What was typed here and is missing from the page goes back into it. */
  function restored({ position, sequence, response }) {
    const question = find(position);
    if (!question) return;
    write(question, response);
    question.dataset.sequence = sequence;
    mark(position, Object.keys(response).length > 0);
  }

  /** Another answer is in force, given later elsewhere: it is shown, and the reader may still take the one that was left here. */
  function overtaken({ position, response }, inForce) {
    const question = find(position);
    if (!question) return false;
    write(question, inForce.response);
    question.dataset.sequence = inForce.sequence;
    question.querySelector("[name$='.base']").value = inForce.sequence;
    mark(position, Object.keys(inForce.response).length > 0);
    const instead = document.createElement("button");
    instead.type = "button";
    instead.className = "button small";
    instead.textContent = words.wordsInstead;
    instead.addEventListener("click", () => {
      write(question, response);
      keep(question);
      outbox.send();
      fill(question, []);
      question.querySelector(".input, input:not([type=hidden]), button")?.focus();
    });
    fill(question, [words.wordsOvertaken + " ", instead]);
    return true;
  }

  function acknowledged({ position, sequence, result, problem, reading = "" }) {
    const question = find(position);
    if (!question || result === "conflict" || result === "late") return;
    const base = question.querySelector("[name$='.base']");
    if (base && sequence && result !== "refused") base.value = sequence;
    if (sequence > Number(question.dataset.sequence)) question.dataset.sequence = sequence;
    // What was typed since will be acknowledged by itself.
    if (sequence < Number(question.dataset.sequence) || problem === undefined) return;
    question.querySelector("[data-reading]")?.replaceChildren(...withCode(reading ?? ""));
    question.dataset.problem = problem ?? "";
    // Nobody is told off in the middle of a word.
    if (!problem || "entered" in question.dataset || !question.querySelector(":focus")?.matches(typed)) tell(question);
  }

  /** Says at the question what must change in the answer so that it is read as it was meant. */
  function tell(question) {
    const { problem } = question.dataset;
    if (problem === undefined) return;
    delete question.dataset.problem;
    fill(question, withCode(problem));
    const cell = form.querySelector(`[data-cell="${question.dataset.question}"]`);
    cell?.toggleAttribute("data-notice", problem !== "");
    const said = cell?.querySelector("[data-cell-said]");
    if (said && problem) said.textContent = said.dataset.odd;
  }

  function fill(question, parts) {
    const notice = question.querySelector("[data-notice]");
    if (!notice) return;
    notice.replaceChildren();
    if (parts.length === 0) return;
    const text = document.createElement("p");
    text.className = "alert weak";
    text.append(...parts);
    notice.append(text);
  }

  function mark(position, answered) {
    const cell = form.querySelector(`[data-cell="${position}"]`);
    if (cell) cell.toggleAttribute("data-answered", answered);
    const said = cell?.querySelector("[data-cell-said]");
    if (said) said.textContent = answered ? said.dataset.yes : said.dataset.no;
    const count = form.querySelector("[data-answered-count]");
    const cells = form.querySelectorAll("[data-cell]");
    const done = [...cells].filter((one) => one.hasAttribute("data-answered")).length;
    count.textContent = count.dataset.words.replace("{0}", done).replace("{1}", cells.length);
  }

  function show(name) {
    const text = words["words" + name[0].toUpperCase() + name.slice(1)];
    if (!state || state.textContent === text) return;
    state.dataset.state = { closed: "refused", odd: "refused", outside: "refused", busy: "kept", full: "kept" }[name] ?? name;
    state.textContent = text;
  }
}

/** A message as nodes. Code stands between backquotes. */
function withCode(message) {
  return message.split("`").map((part, at) => {
    if (at % 2 === 0) return part;
    const code = document.createElement("code");
    code.textContent = part;
    return code;
  }).filter((part) => part !== "");
}

/** The fields of a question, as the server names them. */
function read(question) {
  const prefix = `q${question.dataset.question}.`;
  const fields = {};
  for (const control of question.querySelectorAll(`[name^="${prefix}"]`)) {
    const field = control.name.slice(prefix.length);
    if (field === "base" || ((control.type === "radio" || control.type === "checkbox") && !control.checked) || control.value === "") continue;
    (fields[field] ??= []).push(control.value);
  }
  return fields;
}

function write(question, fields) {
  const prefix = `q${question.dataset.question}.`;
  const taken = {};
  for (const control of question.querySelectorAll(`[name^="${prefix}"]`)) {
    const field = control.name.slice(prefix.length);
    if (field === "base") continue;
    const values = fields[field] ?? [];
    if (control.type === "radio" || control.type === "checkbox") control.checked = values.includes(control.value);
    else control.value = values[(taken[field] = (taken[field] ?? -1) + 1)] ?? "";
  }
  for (const list of question.querySelectorAll("[data-order]")) list.dispatchEvent(new CustomEvent("rearrange"));
}
