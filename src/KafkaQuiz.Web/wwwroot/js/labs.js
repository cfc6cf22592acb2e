// The lab page: live ticks, and buttons that copy commands. Without it the page is graded by its button.
import { startClock } from "./clock.js";
import { keepIncidentPanels } from "./incident.js";
import { offerCommands } from "./lab-commands.js";
import { keepFiles } from "./lab-files.js";
import { warnBeforeHandIn } from "./lab-hand-in.js";
import { arrangePanels } from "./lab-panels.js";
import { sendQuietly, showPictures } from "./lab-picture.js";
import { showRun } from "./lab-run.js";
import { openStream } from "./lab-stream.js";
import { openTerminal } from "./lab-terminal.js";
import { askForNotes, showNotes } from "./staff-notes.js";

const live = document.getElementById("live");

const english = document.documentElement.lang === "en";

const said = document.createElement("p");
said.className = "visually-hidden";
said.setAttribute("role", "status");
document.querySelector(".lab")?.append(said);

if (live?.dataset.live) {
  const events = openStream(live.dataset.live, ["tasks", "picture", "terminal", "run"]);
  events.addEventListener("tasks", (event) => {
    const before = done();
    const toggled = new Map([...live.querySelectorAll("details[data-toggled]")].map((one) => [nameOf(one), one.open]));
    const focused = live.contains(document.activeElement) ? nameOf(document.activeElement.closest("details") ?? document.activeElement) : null;
    // The server's own HTML, rendered from the same component as the page.
    live.innerHTML = event.data;
    // What the reader opened or closed stays so.
    for (const one of live.querySelectorAll("details")) {
      if (toggled.has(nameOf(one))) [one.open, one.dataset.toggled] = [toggled.get(nameOf(one)), ""];
      if (nameOf(one) === focused) one.querySelector("summary").focus({ preventScroll: true });
    }
    offerCommands(live);
    const now = done();
    const ticked = now.filter((id) => !before.includes(id));
    if (ticked.length > 0) {
      said.textContent = live.querySelector(".lab-done strong")?.textContent ?? (english ? `${now.length} tasks done` : `${now.length}개 단계 완료`);
      showTicked(now.length, live.querySelectorAll("[data-task]").length);
      // An incident is often solved by time passing, while the learner looks at the charts or at the diagnosis.
      if (document.getElementById("incident")) live.querySelector(".lab-done")?.scrollIntoView({ block: "center" });
    }
  });
  live.addEventListener("click", (event) => { const one = event.target.closest("summary")?.parentElement; if (one) one.dataset.toggled = ""; });
  showRun(events, said);
  showPictures(events);
  openTerminal(events, live.dataset.live.split("/").at(-2));
  keepFiles(events);
}

function taskOf(element) { return element.closest("[data-task]")?.dataset.task; }

/** A step of a hint goes by its words: another hint for the same task begins closed. */
function nameOf(element) { return `${taskOf(element)} ${element.dataset.step ?? ""}`; }

function done() {
  return [...live.querySelectorAll('[data-state="done"]')].map((task) => task.dataset.task);
}

/** Tells it in the console too: there the learner looks, and on a phone the tasks are far above. */
function showTicked(now, all) {
  const prompt = document.getElementById("prompt");
  if (!prompt) return;
  const note = document.querySelector(".lab-ticked") ?? document.createElement("p");
  note.className = "lab-ticked";
  const link = document.createElement("a");
  link.href = "#tasks";
  link.textContent = now === all ? (english ? "See what comes next" : "다음에 할 일 보기") : english ? "Next task" : "다음 단계 보기";
  note.replaceChildren(`✓ ${now === all ? (english ? "The lab is complete." : "실습을 완료했습니다.") : english ? `${now} of ${all} tasks done.` : `${all}단계 중 ${now}단계를 마쳤습니다.`} `, link);
  prompt.before(note);
}

arrangePanels();
sendQuietly();
keepIncidentPanels();
warnBeforeHandIn();

const clock = document.querySelector("[data-clock]");
if (clock) startClock(clock, { tell: showNotes });
else askForNotes();

for (const block of document.querySelectorAll("[data-copy], .lab-text .prose pre")) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "button small copy";
  const label = english ? ["Copy", "Copied"] : ["복사", "복사됨"];
  button.textContent = label[0];
  button.addEventListener("click", () => copy(block.querySelector("code"), button, label));
  block.after(button);
}

offerCommands(document.querySelector(".lab-text"));
offerCommands(live);

for (const button of document.querySelectorAll("[data-copies]")) button.hidden = false;
document.addEventListener("click", (event) => {
  const button = event.target.closest?.("[data-copies]");
  if (button) copy(document.getElementById(button.dataset.copies), button, english ? ["Copy", "Copied"] : ["복사", "복사됨"]);
});

/** Copies an element's text; where the browser does not allow it, the text is selected for the reader to copy. */
async function copy(element, button, [before, after]) {
  try {
    await navigator.clipboard.writeText(element?.textContent.trim() ?? "");
    button.textContent = said.textContent = after;
    setTimeout(() => (button.textContent = before), 2000);
  } catch {
    if (element) getSelection().selectAllChildren(element);
  }
}

// Panes that fill up while the page loads can push the field out of sight that the browser has focused.
const refused = document.querySelector("#answers [aria-invalid=true]");
if (refused) {
  const show = () => refused.scrollIntoView({ block: "center" });
  show();
  addEventListener("load", show, { once: true });
}
