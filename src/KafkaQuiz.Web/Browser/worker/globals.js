// The globals of Node.js that KafkaJS and ordinary programs use.
import { Buffer } from "buffer";
import { page } from "./page.js";

function hrtime([startSeconds, startNanoseconds] = [0, 0]) {
  const elapsed = Math.round(performance.now() * 1e6) - startSeconds * 1e9 - startNanoseconds;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

function exit() {
  page.send({ type: "exit" });
  // In Node.js, nothing runs after this call. The page is about to end the worker.
  for (;;);
}

const process = {
  env: {},
  argv: ["node", "app.js"],
  hrtime,
  exit,
  nextTick: (callback, ...values) => queueMicrotask(() => callback(...values)),
  // No signal ever arrives, but programs register handlers for a graceful shutdown.
  on: () => process,
  once: () => process,
};

Object.assign(globalThis, { global: globalThis, __dirname: "", Buffer, process });

// KafkaJS's own frames would push the learner's out of the default ten.
Error.stackTraceLimit = 50;
