// Runs a learner's app.js in a Web Worker. The page puts it in front of this bundle, as the function "app" (js/program-sandbox.js).
// Nothing here is a security boundary: the program can change all of it. The sandbox and the page are.
import "./globals.js";
import { files } from "./node/fs.cjs";
import { hasOpenSockets } from "./node/net.cjs";
import { captureConsole, printUncaught, reportOmitted } from "./output.js";
import { page } from "./page.js";
import { hasPendingTimers, startUncountedInterval } from "./timers.js";

const IDLE_CHECK_INTERVAL = 250;

const modules = new Map(Object.entries({
  "./lab": () => require("../../../../labs/starters/node/lab.js"),
  "buffer": () => require("buffer"),
  "events": () => require("events"),
  "kafkajs": () => require("kafkajs"),
  "timers/promises": () => require("./node/timers-promises.cjs"),
  "util": () => require("./node/util.cjs"),
}));

function requireModule(name) {
  const load = modules.get(String(name).replace(/^node:|\.js$/g, ""));
  if (!load) throw new Error(`Cannot find module '${name}'. The page has: ${[...modules.keys()].join(", ")}`);
  return load();
}

function crash(error) {
  printUncaught(error);
  finish();
}

function finish() {
  page.send({ type: "exit" });
  close();
}

function exitWhenIdle() {
  let wasIdle = false;
  startUncountedInterval(() => {
    reportOmitted();
    // Twice, because the program may be waiting for one of the browser's own promises.
    const isIdle = !hasPendingTimers() && !hasOpenSockets();
    if (isIdle && wasIdle) finish();
    wasIdle = isIdle;
  }, IDLE_CHECK_INTERVAL);
}

addEventListener("message", ({ data, ports }) => {
  page.connect(ports[0]);
  for (const [name, text] of Object.entries(data.files)) files.set(name, text);
  captureConsole(data.lines);
  addEventListener("error", (event) => crash(event.error ?? event.message));
  addEventListener("unhandledrejection", (event) => crash(event.reason));
  exitWhenIdle();

  const module = { exports: {} };
  requireModule.main = module;
  try {
    const { app } = self;
    app(requireModule, module, module.exports);
  } catch (error) {
    crash(error);
  }
}, { once: true });
