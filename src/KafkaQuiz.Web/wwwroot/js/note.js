// Adds Copy to the code of a study note, but not to what its examples print.
import { createCopyButton } from "./copy-code.js";

const status = document.createElement("p");
status.className = "visually-hidden";
status.setAttribute("role", "status");
document.querySelector(".note")?.append(status);

for (const block of document.querySelectorAll(".note pre:not(:has(.language-text))")) {
  const button = createCopyButton(block, status);
  const run = block.closest(".note-example")?.querySelector("form");
  (run ?? block).after(button);
}
