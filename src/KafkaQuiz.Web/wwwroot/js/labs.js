// The page of a started lab. Without it the page is graded by its button, and every form loads the page again.
import { startClock } from "./clock.js";
import { watchForReopening } from "./exam-reopening.js";
import { keepIncidentPanels } from "./incident.js";
import { stepThroughGuide } from "./incident-guide.js";
import { warnBeforeHandIn } from "./lab-hand-in.js";
import { followRelay } from "./lab-relay.js";
import { remindOfTask } from "./lab-reminder.js";
import { showRun } from "./lab-run.js";
import { shortenStory } from "./lab-story.js";
import { keepTasks } from "./lab-tasks.js";
import { askForNotes, showNotes } from "./staff-notes.js";
import { stayWhileOffline } from "./stay-offline.js";
import { openWorkspace } from "./workspace.js";

const { events, status } = openWorkspace({ isGraded: true });
keepTasks(events, status);
if (events) showRun(/** @type {any} */ (events), status);
const editor = document.getElementById("editor");
if (editor) import("./program.js").then(({ openProgram }) => openProgram(editor, status));
followRelay(events);
keepIncidentPanels();
warnBeforeHandIn();
stepThroughGuide();
shortenStory();
remindOfTask();
stayWhileOffline();

const clock = /** @type {HTMLElement | null} */ (document.querySelector("[data-clock]"));
if (clock) startClock(clock, { tell: showNotes });
else askForNotes();

const endedExam = /** @type {HTMLElement | null} */ (document.querySelector("[data-exam-time-url]"));
if (endedExam) watchForReopening(endedExam);

// Parts that change their size while the page loads can push the field out of sight that the browser has focused.
const refused = document.querySelector("#answers [aria-invalid=true]");
if (refused) {
  const show = () => refused.scrollIntoView({ block: "center" });
  show();
  addEventListener("load", show, { once: true });
}
