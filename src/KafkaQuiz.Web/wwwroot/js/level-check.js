// A question of the level check: lets a list be put in order as in a quiz.
import { makeOrderable } from "./ordering.js";

for (const list of document.querySelectorAll("[data-order]")) makeOrderable(list);
