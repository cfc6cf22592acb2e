// When a whole class signs in at once, the server checks their passwords in turn. This says so while the browser waits for its answer.

/** An ordinary sign-in is over before this. */
const queueNoticeDelay = 1_500;

for (const form of /** @type {NodeListOf<HTMLFormElement>} */ (document.querySelectorAll("form[data-queued]"))) {
  const status = /** @type {HTMLElement} */ (form.querySelector("[role=status]"));
  let timer = 0;
  form.addEventListener("submit", () => {
    clearTimeout(timer);
    timer = setTimeout(() => { status.textContent = form.dataset.queued ?? ""; }, queueNoticeDelay);
  });
  addEventListener("pageshow", (event) => {
    if (!event.persisted) return;
    clearTimeout(timer);
    status.textContent = "";
  });
}
