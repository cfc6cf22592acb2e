import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser } from "./support/browser.js";
import { requirePackage } from "./support/packages.js";

const { JSDOM } = requirePackage("jsdom");

const leaving = `<a href="/">Home</a><a href="/page?q=2"><span>2</span></a><a href="/page">Again</a>
  <form action="/page" data-attempt><button name="action" value="go:2">Next</button></form>
  <form action="/language"><button>English</button></form>`;
const staying = `<a href="#q2">2</a><a href="/help" target="_blank">Help</a><a href="/starter.zip" download>Starter</a>`;

async function open(controls, { clock = "<div data-clock></div>", status = 200 } = {}) {
  const { window } = new JSDOM(`<html lang="en">${clock}${controls}</html>`, { url: "https://site.test/page" });
  const { document, HTMLAnchorElement } = window;
  window.HTMLElement.prototype.showPopover = () => {};
  const browser = new Browser(() => new Response(null, { status }));
  const globals = { document, HTMLAnchorElement, navigator: { onLine: true }, addEventListener: window.addEventListener.bind(window) };
  (await browser.openTab("stay-offline.js", globals)).exports.stayWhileOffline();

  // What the browser would have carried out.
  const followed = [];
  for (const type of ["click", "submit"]) {
    window.addEventListener(type, (event) => {
      const control = event.submitter ?? event.target.closest("a");
      if (!control) return;
      if (!event.defaultPrevented) followed.push(control.textContent);
      event.preventDefault();
    });
  }
  return {
    browser,
    followed,
    notice: () => document.querySelector("[role=alert]")?.textContent,
    async pressAll() {
      for (const control of document.querySelectorAll("a, button")) {
        (control.firstElementChild ?? control).click();
        await browser.wait(100);
      }
    },
  };
}

test("no link or button leaves an exam while the server is stopped, and each works once when it is back", async () => {
  const page = await open(leaving);
  page.browser.network = "offline";
  await page.pressAll();
  assert.deepEqual(page.followed, []);
  assert.match(page.notice(), /you stay on this page\. Your answers are kept/);

  page.browser.network = "online";
  await page.pressAll();
  assert.deepEqual(page.followed, ["Home", "2", "Again", "Next", "English"]);
  assert.equal(page.notice(), undefined);
});

test("a proxy's answer for a stopped server does not replace an exam", async () => {
  const page = await open(leaving, { status: 502 });
  await page.pressAll();
  assert.deepEqual(page.followed, []);
});

test("links that keep the page work without the server", async () => {
  const page = await open(staying, { status: 502 });
  await page.pressAll();
  assert.deepEqual(page.followed, ["2", "Help", "Starter"]);
});

test("a page that is no exam does not ask the server first while nothing has failed", async () => {
  const page = await open(leaving, { clock: "", status: 502 });
  await page.pressAll();
  assert.equal(page.followed.length, 5);
});
