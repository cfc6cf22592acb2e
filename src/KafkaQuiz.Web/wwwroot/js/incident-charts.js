// One time cursor over all charts of an incident. Without it, each chart shows its latest values, and a table has the earlier ones.

export function startTimeCursor() {
  // The server replaces the charts with every sample, so the listeners are on the element around them.
  const panel = document.querySelector(".metrics")?.parentElement;
  if (!panel) return;

  /** @type {number | null} Seconds since the epoch; null shows the latest values. */
  let cursor = null;

  const draw = () => panel.querySelectorAll(".metric").forEach((chart) => drawCursor(chart, cursor));

  /** @param {number | null} time */
  const moveTo = (time) => {
    cursor = time;
    draw();
  };

  panel.addEventListener("pointermove", (event) => {
    const slider = sliderOf(event);
    if (!slider) return;
    const times = timesOf(slider);
    const box = slider.getBoundingClientRect();
    moveTo(times[0] + ((event.clientX - box.left) / box.width) * (times[times.length - 1] - times[0]));
  });
  panel.addEventListener("input", (event) => {
    const slider = sliderOf(event);
    if (slider) moveTo(timesOf(slider)[slider.valueAsNumber]);
  });
  panel.addEventListener("focusin", (event) => {
    const slider = sliderOf(event);
    if (slider) moveTo(cursor ?? timesOf(slider)[slider.valueAsNumber]);
  });
  panel.addEventListener("pointerout", (event) => {
    if (event.pointerType === "mouse" && sliderOf(event) && !panel.querySelector("input:focus-visible")) moveTo(null);
  });
  // Checked afterwards, because the focus also leaves for a moment while the charts are replaced.
  panel.addEventListener("focusout", () => setTimeout(() => {
    if (!panel.querySelector("input:focus, input:hover")) moveTo(null);
  }));
  panel.addEventListener("patched", draw);
}

/** @param {Event} event */
function sliderOf(event) {
  return event.target instanceof HTMLInputElement && event.target.type === "range" ? event.target : null;
}

/** @param {Element} element A chart, or a part of one. */
function timesOf(element) {
  return (element.closest(".metric")?.getAttribute("data-times") ?? "").split(" ").map(Number);
}

/**
 * @param {Element} chart
 * @param {number | null} time
 */
function drawCursor(chart, time) {
  const times = timesOf(chart);
  const distances = times.map((other) => Math.abs(other - (time ?? other)));
  const index = distances.lastIndexOf(Math.min(...distances));
  const clock = new Date(times[index] * 1000).toISOString().slice(11, 19);

  for (const value of chart.querySelectorAll("[data-values]")) {
    const shown = time === null ? value.getAttribute("data-now") : value.getAttribute("data-values")?.split(" ")[index];
    value.textContent = Number(shown).toLocaleString("en");
  }
  const x = chart.querySelector("polyline")?.points.getItem(index).x;
  chart.querySelector(".metric-cursor")?.setAttribute("d", time === null ? "" : `M${x} 0v1000`);
  chart.querySelector("[data-cursor-time]")?.replaceChildren(time === null ? "" : clock);

  const slider = chart.querySelector("input");
  if (!slider) return;
  const values = [...chart.querySelectorAll("li")].map((line) => line.textContent?.trim().replace(/\s+/g, " "));
  slider.valueAsNumber = index;
  slider.setAttribute("aria-valuetext", [clock, ...values].join(", "));
}
