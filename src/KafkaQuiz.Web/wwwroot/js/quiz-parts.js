// A composed quiz: finds questions among hundreds, and says how many the quiz has. Without this all of them are there to unfold, and the server counts.
const parts = /** @type {HTMLElement} */ (document.querySelector(".quiz-parts"));
const search = /** @type {HTMLInputElement} */ (document.getElementById("quiz-search"));
const count = /** @type {HTMLElement} */ (document.getElementById("quiz-count"));
const folds = [...parts.querySelectorAll("details")];
const questions = [...parts.querySelectorAll("li")].map((line) => ({ line, text: (line.textContent + " " + line.querySelector("input")?.value).toLowerCase() }));

/**
 * Which of them were open before the search began; null while there is none.
 * @type {boolean[] | null}
 */
let opened = null;

function find() {
  const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length > 0) opened ??= folds.map((fold) => fold.open);
  parts.toggleAttribute("data-searching", words.length > 0);
  for (const { line, text } of questions) line.hidden = !words.every((word) => text.includes(word));
  for (const [at, fold] of folds.entries()) {
    const found = words.length === 0 || fold.querySelector("li:not([hidden])") !== null;
    fold.hidden = !found;
    if (words.length > 0) fold.open = found;
    else if (opened) fold.open = opened[at];
  }
  if (words.length === 0) opened = null;
}

/** @param {Element} scope */
function countQuestions(scope) {
  const draws = /** @type {HTMLInputElement[]} */ ([...scope.querySelectorAll(".quiz-part input")]);
  const drawn = draws.reduce((sum, field) => sum + (Number.parseInt(field.value, 10) || 0), 0);
  return drawn + scope.querySelectorAll("input[name=pick]:checked").length;
}

function tell() {
  for (const badge of parts.querySelectorAll("[data-chosen]")) {
    const chosen = countQuestions(badge.closest("details") ?? parts);
    badge.textContent = chosen > 0 ? `+${chosen}` : "";
  }
  const asked = countQuestions(parts);
  const said = (count.dataset.words ?? "").replace("{n}", `${asked}`);
  // What has not changed is not read out again.
  if (count.textContent !== said) count.textContent = said;
}

search.addEventListener("input", find);
// Enter looks, it does not send the form.
search.addEventListener("keydown", (event) => { if (event.key === "Enter" && !event.isComposing) event.preventDefault(); });
parts.addEventListener("input", tell);
tell();
