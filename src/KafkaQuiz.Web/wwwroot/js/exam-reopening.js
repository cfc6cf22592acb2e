// The server needs a few seconds to notice an outage, so the time that it gives back can reopen a practical exam that has just ended.
const pollInterval = 4_000;
const maxPolls = 15;

/** @param {HTMLElement} notice says that the time is up (Features/Labs/Exams/ExamNotice.razor) */
export async function watchForReopening(notice) {
  for (let poll = 0; poll < maxPolls; poll++) {
    await new Promise((resolve) => { setTimeout(resolve, pollInterval); });
    if (await isRunning(/** @type {string} */ (notice.dataset.examTimeUrl))) {
      location.assign(/** @type {string} */ (notice.dataset.page));
      return;
    }
  }
}

/** @param {string} url */
async function isRunning(url) {
  try {
    const response = await fetch(url, { headers: { Accept: "application/json" }, cache: "no-store" });
    if (!response.ok) return false;
    const { now, closesAt, submittedAt } = await response.json();
    return !submittedAt && Date.parse(closesAt) > Date.parse(now);
  } catch {
    // The outage may not be over yet.
    return false;
  }
}
