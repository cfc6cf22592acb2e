import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser, seededRandom, seeds } from "./support/browser.js";
import { requirePackage } from "./support/packages.js";

const { JSDOM } = requirePackage("jsdom");
const { document, Element, Text, Event } = new JSDOM().window;
const { body } = document;
const { patch } = (await new Browser().openTab("patch.js", { document, Element, Text, Event })).exports;

test("the focus stays when a row is added above it, and only the new row is marked", () => {
  body.innerHTML = '<button data-key="b">B</button>';
  const button = body.firstChild;
  button.focus();
  patch(body, '<button data-key="a">A</button> <button data-key="b" title="changed">B2</button>');
  assert.equal(document.activeElement, button);
  assert.equal(body.innerHTML, '<button data-key="a" data-new="">A</button> <button data-key="b" title="changed">B2</button>');
});

test("details that the reader opened stay open", () => {
  body.innerHTML = "<details open hidden>old</details>";
  patch(body, "<details>new</details>");
  assert.equal(body.innerHTML, '<details open="">new</details>');
});

test("any tree is patched into any other", () => {
  for (const seed of seeds) {
    const { pick } = seededRandom(seed);
    const children = (depth) => Array.from({ length: pick([0, 1, 2, 4]) }, () => node(depth)).join("");
    const node = (depth) => {
      const tag = depth === 0 ? null : pick(["div", "span", null]);
      if (!tag) return pick(["text", " ", "&lt;b&gt;", "<!-- comment -->"]);
      return `<${tag}${pick(["", ' data-key="1"', ' data-key="2"', ' class="row"', ' class="row done"'])}>${children(depth - 1)}</${tag}>`;
    };
    for (let step = 0; step < 5; step++) {
      const html = children(3);
      patch(body, html);
      assert.equal(body.innerHTML.replaceAll(' data-new=""', ""), html, `seed ${seed}`);
    }
  }
});
