// Takes the pictures of the user guides, in both languages, into docs/guides/LANGUAGE/images.
// It needs a Release build of the server, and Python 3 and Chromium or Chrome on the PATH.
//
//   npm ci --prefix eng/screenshots
//   node eng/screenshots/take.mjs             all pictures
//   node eng/screenshots/take.mjs lab live    only these
import { existsSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { SampleClass, timeZone } from "./sample-class.mjs";
import { SampleTerm, signUpLearners } from "./sample-term.mjs";
import { startServer } from "./server.mjs";
import { User } from "./user.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const locales = { en: "en-GB", ko: "ko-KR" };
const width = 1280;
const laptop = { width: 1366, height: 768 };
let termLearners;

// Each stage changes the class and then takes its pictures. The grades come first, because a running exam would leave blanks in them.
// A picture is the viewport of a page, or the element that `open` returns.
const stages = [
  {
    prepare: sample => sample.addGrades(),
    pictures: [
      { name: "home", height: 540, open: page => visit(page, "/") },
      { name: "lab", height: 768, user: sample => sample.learners[0], open: openLab },
      { name: "incident", height: 768, user: sample => sample.learners[1], open: openIncident },
      { name: "final-grades", height: 1060, user: instructor, open: (page, sample) => visit(page, `${sample.path}/final-grades`) },
      { name: "users", height: 760, user: sample => sample.administrator, open: openUsers },
    ],
  },
  {
    prepare: sample => sample.startExam(),
    pictures: [
      { name: "exam", height: 700, user: sample => sample.learners[0], open: openExam },
      { name: "solution", height: 1000, user: instructor, open: openSolution },
    ],
  },
  {
    prepare: async (sample, server, language) => {
      termLearners ??= await signUpLearners(server.url);
      sample.term = await SampleTerm.create(server, sample.instructor, termLearners, language);
    },
    pictures: [
      { name: "class", ...laptop, user: instructor, open: (page, { term }) => visit(page, term.path) },
      { name: "gradebook", ...laptop, user: instructor, open: (page, { term }) => visit(page, `${term.path}/grades`) },
    ],
  },
  {
    prepare: ({ term }) => term.startExam(),
    pictures: [{ name: "live", ...laptop, user: instructor, open: (page, { term }) => visit(page, `${term.examPath}/live`) }],
  },
];

function instructor(sample) {
  return sample.instructor;
}

async function visit(page, path) {
  const response = await page.goto(path);
  if (!response.ok()) throw new Error(`GET ${path}: ${response.status()}`);
  // A font that arrives late is not swapped in. The second load has it from the cache.
  await page.evaluate(() => document.fonts.ready);
  await page.reload();
}

async function openLab(page) {
  await visit(page, "/labs/six-partitions");
  await page.locator("button[name=cluster][value=practice]").click();
  const topic = await page.locator(".lab-task .prose code").first().innerText();
  const [broker] = (await page.locator("#prompt").getAttribute("data-servers")).split(",");
  await page.waitForLoadState();
  const commandLine = page.locator("#line");
  await commandLine.fill(`kafka-topics.sh --bootstrap-server ${broker} --create --topic ${topic} --partitions 6 --replication-factor 3`);
  await commandLine.press("Enter");
  await page.locator("#transcript", { hasText: "Created topic" }).waitFor();
  await page.locator(".lab-task[data-state=done]").nth(1).waitFor();
  await page.locator(".picture-partition").first().waitFor();
  const keyed = "--reader-property parse.key=true --reader-property key.separator=:";
  const orders = ["kim", "lee", "park", "choi", "jung", "kang", "yoon", "kim", "park", "lee", "han", "kim"].map(key => `${key}:1\\n`).join("");
  await commandLine.fill(`printf '${orders}' | kafka-console-producer.sh --bootstrap-server ${broker} --topic ${topic} ${keyed}`);
  await commandLine.press("Enter");
  await page.locator("a.picture-record").nth(11).waitFor();
  await page.locator("#terminal-1:not([data-busy])").waitFor();
  await commandLine.fill(`kafka-topics.sh --bootstrap-server ${broker} --describe --topic ${topic}`);
  await commandLine.press("Enter");
  await page.locator("#transcript", { hasText: "Partition: 5" }).waitFor();
}

async function openIncident(page) {
  await visit(page, "/labs/late-payments");
  await page.locator("button[name=cluster][value=practice]").click();
  await page.locator(".lab-task .lab-now").first().waitFor();
  await page.waitForLoadState();
}

function openUsers(page, sample) {
  // The server also has the accounts of the other language's class.
  return visit(page, `/admin/users?search=${encodeURIComponent(sample.instructor.email)}`);
}

function openExam(page, sample) {
  return visit(page, `/attempts/${sample.examAttempt}`);
}

async function openSolution(page, sample) {
  const attempt = await sample.tryQuestion("3.1/daily-volume", { text: "12" });
  await visit(page, `/attempts/${attempt}`);
  return page.locator(".question", { has: page.locator(".solution") });
}

function findChromium() {
  const folders = process.env.PATH.split(delimiter);
  const candidates = ["chromium", "chromium-browser", "google-chrome"].flatMap(name => folders.map(folder => join(folder, name)));
  const found = candidates.find(existsSync);
  if (!found) throw new Error("Install Chromium: none of chromium, chromium-browser and google-chrome is on the PATH.");
  return found;
}

async function takePicture(browser, server, sample, language, picture) {
  const context = await browser.newContext({
    baseURL: server.url,
    locale: locales[language],
    timezoneId: timeZone,
    viewport: { width: picture.width ?? width, height: picture.height },
    reducedMotion: "reduce",
    storageState: await picture.user?.(sample).storageState(),
  });
  context.setDefaultTimeout(90_000);
  const path = join(root, "docs/guides", language, "images", `${picture.name}.png`);
  try {
    const page = await context.newPage();
    const element = await picture.open(page, sample);
    await page.evaluate(() => document.fonts.ready);
    await (element ?? page).screenshot({ path, animations: "disabled" });
    console.log(`ok   ${language}/${picture.name} (${Math.round(statSync(path).size / 1000)} KB)`);
  } catch (error) {
    console.error(`FAIL ${language}/${picture.name}: ${error.message}`);
    process.exitCode = 1;
  } finally {
    await context.close();
  }
}

async function takePictures(browser, server, names) {
  const administrator = await User.signUp(server.url, "Administrator", "administrator@example.com");
  await administrator.call("POST", "/administrator", { code: server.administratorCode });
  for (const language of Object.keys(locales)) {
    const sample = await SampleClass.create(server.url, administrator, language);
    const lastNeeded = stages.findLastIndex(stage => stage.pictures.some(({ name }) => names.includes(name)));
    for (const stage of stages.slice(0, lastNeeded + 1)) {
      await stage.prepare(sample, server, language);
      for (const picture of stage.pictures.filter(({ name }) => names.includes(name))) {
        await takePicture(browser, server, sample, language, picture);
      }
    }
  }
}

const allNames = stages.flatMap(stage => stage.pictures.map(picture => picture.name));
const requested = process.argv.slice(2);
const unknown = requested.filter(name => !allNames.includes(name));
if (unknown.length > 0) {
  console.error(`There is no picture named ${unknown.join(", ")}. The pictures are: ${allNames.join(", ")}.`);
  process.exit(2);
}

const executablePath = findChromium();
const server = await startServer(root);
let browser;
try {
  browser = await chromium.launch({ executablePath, args: ["--disable-lcd-text"] });
  await takePictures(browser, server, requested.length > 0 ? requested : allNames);
} finally {
  await browser?.close();
  await server.stop();
}
