// Updates the total of a composed quiz while its points are typed. It is a range if drawn questions differ in their default points.
const total = /** @type {HTMLOutputElement} */ (document.getElementById("points-total"));
const fields = [.../** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll(".quiz-order input[data-count]"))];

/** @param {"min" | "max"} bound Which default counts for an empty field. */
function sum(bound) {
  let points = 0;
  for (const field of fields) {
    const typed = field.value.normalize("NFKC").trim();
    points += Number(field.dataset.count) * Number(typed || field.dataset[bound]);
  }
  return Math.round(points * 100) / 100;
}

function update() {
  const min = sum("min");
  const max = sum("max");
  if (Number.isNaN(min)) total.value = "?";
  else total.value = min === max ? `${min}` : `${min}–${max}`;
}

for (const field of fields) field.addEventListener("input", update);
