import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser, seededRandom, seeds } from "./support/browser.js";

/** A page that follows numbered lines, as a terminal does. */
async function openFeed({ isBuffered = false } = {}) {
  const server = { isBuffered, lines: [], streams: new Set() };
  const encode = (text) => new TextEncoder().encode(text);
  const eventOf = (line, index) => `event: line\nid: ${index + 1}\ndata: ${line}\n\n`;
  server.write = (bytes) => server.streams.forEach((stream) => stream.enqueue(bytes));
  server.publish = (line) => server.write(encode(eventOf(line, server.lines.push(line) - 1)));
  server.restart = () => {
    server.streams.forEach((stream) => stream.close());
    server.streams.clear();
  };

  const browser = new Browser(({ searchParams }, { signal }) => {
    const headers = { "Content-Type": "text/event-stream" };
    const missed = ": heartbeat\n\n" + server.lines.map(eventOf).slice(Number(searchParams.get("from"))).join("");
    if (searchParams.has("poll")) return new Response(missed, { headers });
    const start = (stream) => {
      if (server.isBuffered) return;
      stream.enqueue(encode(missed));
      server.streams.add(stream);
      signal.addEventListener("abort", () => server.streams.delete(stream));
    };
    return new Response(new ReadableStream({ start }), { headers });
  });

  const tab = await browser.openTab("live.js");
  const feed = new tab.exports.LiveFeed("/stream");
  const received = [];
  feed.addEventListener("line", ({ data }) => received.push(data));
  await browser.wait(100);
  return { server, browser, tab, feed, received };
}

test("an event of several lines that arrives byte by byte is dispatched whole", async () => {
  const { server, browser, feed, received } = await openFeed();
  for (const byte of new TextEncoder().encode("event: line\ndata: 토픽\ndata: 파티션\n\n")) server.write(Uint8Array.of(byte));
  await browser.wait(0);
  assert.deepEqual([feed.state, received], ["live", ["토픽\n파티션"]]);
});

test("behind a proxy that buffers, the page polls until a stream works", async () => {
  const { server, browser, feed, received } = await openFeed({ isBuffered: true });
  server.publish("one");
  await browser.wait(5_000);
  assert.deepEqual([feed.state, received], ["polling", ["one"]]);
  server.isBuffered = false;
  await browser.wait(15_000);
  assert.deepEqual([feed.state, received], ["live", ["one"]]);
});

test("a hidden tab holds no connection and catches up when it is shown", async () => {
  const { server, browser, tab, received } = await openFeed();
  tab.setHidden(true);
  server.publish("one");
  await browser.wait(60_000);
  assert.deepEqual([server.streams.size, received], [0, []]);
  tab.setHidden(false);
  await browser.wait(100);
  assert.deepEqual(received, ["one"]);
});

test("the connection is reported as lost only after six seconds", async () => {
  const { server, browser, feed } = await openFeed();
  browser.network = "offline";
  server.restart();
  await browser.wait(5_900);
  assert.equal(feed.state, "live");
  await browser.wait(200);
  assert.equal(feed.state, "lost");
});

test("a missing echo reveals a dead stream long before the heartbeat would", async () => {
  const { server, browser, feed, received } = await openFeed();
  server.streams.clear();
  feed.expectEvent();
  server.publish("echo");
  await browser.wait(4_000);
  assert.deepEqual(received, ["echo"]);
});

test("through outages, restarts and hidden tabs, every line arrives once and in order", async () => {
  for (const seed of seeds) {
    const { pick } = seededRandom(seed);
    const { server, browser, tab, received } = await openFeed();
    const disruptions = [
      server.restart,
      () => server.streams.clear(),
      () => tab.setHidden(pick([true, false])),
      () => { server.isBuffered = !server.isBuffered; },
      () => { browser.latency = pick([20, 2_500]); },
      () => tab.dispatch(browser.network = pick(["online", "offline"])),
    ];
    for (let step = 0; step < 15; step++) {
      server.publish(`line ${step}`);
      pick(disruptions)();
      await browser.wait(pick([10, 1_000, 7_000]));
    }
    browser.network = "online";
    tab.setHidden(false);
    await browser.wait(10_000);
    assert.deepEqual(received, server.lines, `seed ${seed}`);
  }
});
