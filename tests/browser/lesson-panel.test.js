import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser } from "./support/browser.js";
import { requirePackage } from "./support/packages.js";

const { JSDOM } = requirePackage("jsdom");

function renderPanel(phase, text = "", poll = "first") {
  return `<div data-key="message"></div>
    <div data-key="${poll} ${phase}">
      <input type="hidden" name="poll" value="${poll}">
      <fieldset class="lesson-question" ${phase === "Open" ? "" : "disabled"}><input name="q0.text" value="${text}"></fieldset>
    </div>`;
}

async function openPoll() {
  const page = `<html lang="en"><form action="/lesson"><div class="lesson-panel">${renderPanel("Open")}</div></form></html>`;
  const { document, Element, Event, FormData } = new JSDOM(page).window;
  const saved = [];
  let html = "";
  const browser = new Browser((url, request) => {
    if (request.method !== "POST") return new Response(html);
    saved.push(request.body.get("q0.text"));
    return new Response(null, { status: 204 });
  });
  const { LessonPanel } = (await browser.openTab("lesson-panel.js", { document, Element, FormData, URLSearchParams })).exports;
  const panel = new LessonPanel(document.querySelector("form"), () => {});
  const field = () => document.querySelector("[name='q0.text']");
  return {
    browser,
    saved,
    field,
    note: () => document.querySelector(".alert")?.textContent ?? "",
    type(text) {
      field().value = text;
      field().dispatchEvent(new Event("input", { bubbles: true }));
    },
    async show(...state) {
      html = renderPanel(...state);
      await Promise.all([panel.refresh(), browser.wait(browser.latency)]);
    },
  };
}

test("typed text is saved once after a pause, without the button", async () => {
  const poll = await openPoll();
  poll.type("page");
  await poll.browser.wait(500);
  poll.type("page cache");
  await poll.browser.wait(2_000);
  await poll.show("Closed", "page cache");
  assert.deepEqual(poll.saved, ["page cache"]);
  assert.equal(poll.note(), "");
});

test("a change that comes too late stays in view, marked as not counted, until the next question", async () => {
  const poll = await openPoll();
  poll.type("page cache");
  for (const phase of ["Closed", "Distribution"]) {
    await poll.show(phase);
    assert.equal(poll.field().value, "page cache");
    assert.ok(poll.field().closest("fieldset").disabled);
    assert.match(poll.note(), /not counted/);
  }

  await poll.show("Open", "", "second");
  await poll.browser.wait(2_000);
  assert.deepEqual([poll.field().value, poll.note(), poll.saved], ["", "", []]);
});

test("an answer that was stored although its reply was lost is not marked", async () => {
  const poll = await openPoll();
  poll.browser.network = "losing-responses";
  poll.type("page cache");
  await poll.browser.wait(1_100);
  poll.browser.network = "online";
  await poll.show("Closed", "page cache");
  assert.equal(poll.note(), "");
});
