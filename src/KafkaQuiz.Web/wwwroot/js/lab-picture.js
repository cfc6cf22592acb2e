// The live picture of a cluster.
import { prepareMotion } from "./diagram-motion.js";
import { offerRecords } from "./lab-record.js";
import { patch } from "./patch.js";
import { PictureHistory } from "./picture-history.js";
import { arrangePicture } from "./picture-layout.js";
import { words } from "./words.js";

/** Draws each picture that the server sends; what was open stays open, and the focus stays where it was. */
export function showPictures(events) {
  const picture = document.getElementById("picture");
  if (!picture) return;
  const history = new PictureHistory(picture.innerHTML);
  const arrange = arrangePicture(picture);
  let shown = history.html, pressed = false;
  history.showPosition(picture);
  arrange();

  function draw() {
    if (pressed) return;
    if (shown === history.html) return history.showPosition(picture);
    const focused = picture.contains(document.activeElement) ? document.activeElement : null;
    const owner = focused?.closest("[data-node], .picture-partition, .diagram-replica");
    const moveRecords = prepareMotion(picture);
    patch(picture, shown = history.html);
    history.showPosition(picture);
    arrange();
    moveRecords();
    if (!focused || focused === document.activeElement) return;
    // A button that is gone leaves the focus at its broker, and a record at the oldest one that its row still shows.
    (focused.isConnected ? focused : owner?.querySelector("button, a"))?.focus({ preventScroll: true });
  }

  events.addEventListener("picture", (event) => { history.add(event.data); draw(); });
  picture.addEventListener("click", (event) => {
    const button = event.target.closest(".picture-controls [data-step]");
    if (!button) return;
    history.step(Number(button.dataset.step));
    draw();
  });
  // Whoever runs a command or a step wants to see what it does.
  document.addEventListener("submit", () => { history.step(Infinity); draw(); });
  // What is pressed must not be replaced between the press and the click.
  picture.addEventListener("pointerdown", () => { pressed = true; });
  for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => { pressed = false; setTimeout(draw); });
  closeMenus(picture);
  offerRecords(picture, words("닫기", "Close"));
}

/** A broker's menu closes after a choice, with Escape, and when the pointer or the focus goes elsewhere. */
function closeMenus(picture) {
  const openMenu = () => picture.querySelector(".picture-menu[open]");
  function close(menu) {
    if (menu.contains(document.activeElement)) menu.querySelector("summary").focus();
    menu.open = false;
  }

  picture.addEventListener("submit", () => { if (openMenu()) close(openMenu()); });
  picture.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !openMenu()) return;
    event.stopPropagation();
    close(openMenu());
  });
  for (const kind of ["pointerdown", "keyup"]) {
    document.addEventListener(kind, (event) => { if (openMenu()?.contains(event.target) === false) openMenu().open = false; });
  }
}
