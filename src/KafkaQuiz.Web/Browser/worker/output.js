// Sends the program's console to the page: limited, so that a flood cannot block the page, and with stack traces that name app.js.
import { format } from "node-inspect-extracted";
import { page } from "./page.js";

const MAX_TEXT_LENGTH = 2_000;
const BURST = 500;
const MESSAGES_PER_SECOND = 100;

let allowance = BURST;
let refilledAt = performance.now();
let omitted = 0;
let programLines = 0;

/** @param {number} lines Of app.js, which begins in the second line of the worker's script. */
export function captureConsole(lines) {
  programLines = lines;
  for (const level of ["log", "info", "debug", "dir", "table", "warn", "error"]) {
    const isError = level === "warn" || level === "error";
    console[level] = (...values) => {
      if (takeAllowance()) print(format(...values.map(makeReadable)), isError);
    };
  }
}

export function reportOmitted() {
  if (omitted > 0) page.send({ type: "omitted", count: omitted });
  omitted = 0;
}

export function printUncaught(error) {
  print(format("Uncaught", makeReadable(error)), true);
}

function takeAllowance() {
  const now = performance.now();
  // Once a second, so that a flood is shown in runs of lines, and not as every other line.
  if (now - refilledAt >= 1000) {
    allowance = Math.min(BURST, allowance + MESSAGES_PER_SECOND * Math.floor((now - refilledAt) / 1000));
    refilledAt = now;
  }
  if (allowance > 0) return allowance-- > 0;
  omitted++;
  return false;
}

function print(text, isError) {
  reportOmitted();
  const located = locate(text);
  page.send({ type: "output", text: located.length > MAX_TEXT_LENGTH ? `${located.slice(0, MAX_TEXT_LENGTH)}…` : located, isError });
}

function makeReadable(value) {
  if (value instanceof Error) return [`${value.name}: ${value.message}`, ...framesOf(value.stack)].join("\n");
  return typeof value === "string" && value.startsWith('{"level":') ? describeLogEntry(value) : value;
}

/** KafkaJS logs JSON, in which a stack trace is one long line. */
function describeLogEntry(json) {
  try {
    const { level, logger, message, error, stack } = JSON.parse(json);
    if (logger !== "kafkajs") return json;
    const reason = typeof error === "string" ? error : stack?.split("\n", 1).find((line) => !isFrame(line));
    const summary = reason && !message.includes(reason.replace(/^\w+: /, "")) ? `${message}: ${reason}` : message;
    return [`${level} ${summary}`, ...framesOf(stack)].join("\n");
  } catch {
    return json;
  }
}

const isFrame = (line) => line.includes(location.href);

const framesOf = (stack) => String(stack ?? "").split("\n").filter(isFrame).map((frame) => `    ${frame.trim()}`);

/** Gives the frames of app.js their name and line, and removes those of the libraries. */
function locate(text) {
  const lines = text.split("\n").map((line) => {
    const [before, after] = line.split(`${location.href}:`);
    if (after === undefined) return line;
    const number = parseInt(after, 10) - 1;
    return number <= programLines ? `${before}app.js:${after.replace(/^\d+/, number)}` : null;
  });
  return lines.filter((line) => line !== null).join("\n");
}
