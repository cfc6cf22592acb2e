// The playground of a study note. Without this script every Run loads the page again.
import { reveal } from "./lab-panels.js";
import { words } from "./words.js";
import { openWorkspace } from "./workspace.js";

const { status } = openWorkspace();
let lastExample = location.hash.startsWith("#example-") ? document.getElementById(location.hash.slice(1)) : null;
if (lastExample) showOutput();

document.querySelector(".note")?.addEventListener("sent", (event) => {
  lastExample = /** @type {Element} */ (event.target).closest(".note-example");
  status.textContent = words("터미널에서 실행합니다.", "Running in the terminal.");
  showOutput();
});

// On a narrow screen the note and the terminal are tabs: going back to the note leads to where the reader left it.
document.querySelector(".workspace-views > a")?.addEventListener("click", () => lastExample?.scrollIntoView());

function showOutput() {
  reveal(document.getElementById("terminal"));
  const isNoteHidden = !document.getElementById("guide")?.offsetParent;
  if (isNoteHidden) /** @type {HTMLElement | null} */ (document.querySelector(".workspace-views > [aria-current]"))?.focus();
}
