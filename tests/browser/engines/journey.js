// One short journey through the scripts that matter most: saving an answer, the terminal and live grading.
// usage: node journey.js firefox|webkit PROGRAM SITE EMPTY-FOLDER FREE-PORT
import { until } from "../support/until.js";

const [engine, program, site, home, port] = process.argv.slice(2);
const browser = await (await import(`./${engine}.js`)).launch(program, home, Number(port));

const element = (selector) => `document.querySelector(${JSON.stringify(selector)})`;
const waitFor = (expression) => until(expression, () => browser.evaluate(`document.readyState === "complete" && ${expression}`));

async function click(target) {
  await waitFor(`Boolean(${target})`);
  await browser.evaluate(`void setTimeout(() => ${target}.click())`);
}

async function answerAndReload() {
  const choice = element(".choices input[type=radio]");
  await browser.open(`${site}chapters/4`);
  await click(`[...document.querySelectorAll("button")].find((button) => button.textContent.includes("퀴즈 시작"))`);
  await click(choice);
  await waitFor(`${choice}.checked && ${element("[data-save-state]")}.textContent === "저장됨"`);
  const attempt = await browser.evaluate("location.href");
  await browser.open(site);
  await browser.open(attempt);
  await waitFor(`${choice}.defaultChecked`);
}

async function solveLab() {
  await browser.open(`${site}labs/six-partitions`);
  await click(element("button[value=practice]"));
  await waitFor(`Boolean(${element("[data-live-state=live]")})`);
  const topic = await browser.evaluate(`${element("[data-task] code")}.textContent`);
  const command = `kafka-topics.sh --bootstrap-server localhost:9092 --create --topic ${topic} --partitions 6 --replication-factor 3`;
  await browser.evaluate(`${element("#line")}.focus()`);
  await browser.evaluate(`document.execCommand("insertText", false, ${JSON.stringify(command)})`);
  await browser.pressEnter();
  await waitFor(`${element("#transcript")}.textContent.includes("Created topic ${topic}")`);
  await waitFor(`${element("[data-task]")}.dataset.state === "done"`);
}

try {
  await answerAndReload();
  await solveLab();
  console.log("The journey is complete.");
} finally {
  await browser.close();
}
