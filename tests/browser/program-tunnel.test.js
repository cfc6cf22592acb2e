import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser } from "./support/browser.js";

async function openTunnel() {
  const sockets = [];
  class WebSocket {
    static CONNECTING = 0;
    static OPEN = 1;
    readyState = WebSocket.CONNECTING;
    bufferedAmount = 0;
    sent = [];
    isClosed = false;

    constructor(url) {
      this.url = url.href;
      sockets.push(this);
    }

    open() {
      this.readyState = WebSocket.OPEN;
      this.onopen();
    }

    send(bytes) { this.sent.push(...bytes); }

    close() {
      this.isClosed = true;
      this.onclose();
    }
  }

  const { Tunnel } = (await new Browser().openTab("program-tunnel.js", { WebSocket })).exports;
  const messages = [];
  const tunnel = new Tunnel("/tunnel", "secret", (message) => messages.push(message));
  const connect = (id, port = 9092, host = "localhost") => {
    tunnel.handle({ type: "connect", id, host, port });
    return messages.at(-1);
  };
  return { tunnel, connect, messages, status: sockets.shift(), sockets };
}

test("bytes that were written before the socket opened arrive in order, even after the program has ended the connection", async () => {
  const { tunnel, connect, sockets } = await openTunnel();
  connect(1, 9093);
  tunnel.handle({ type: "data", id: 1, bytes: Uint8Array.of(1, 2) });
  tunnel.handle({ type: "data", id: 1, bytes: Uint8Array.of(3) });
  tunnel.handle({ type: "end", id: 1 });
  assert.equal(sockets[0].isClosed, false);
  sockets[0].open();
  assert.deepEqual([sockets[0].sent, sockets[0].isClosed], [[1, 2, 3], true]);
  assert.equal(sockets[0].url, "wss://site.test/tunnel?bootstrap=localhost:9092&index=1");
});

test("a program reaches no other host or port", async () => {
  const { connect, sockets } = await openTunnel();
  for (const [port, host] of [[9092, "other.test"], [9091], [9098], [9092.5], ["9092&index=6"]]) {
    assert.match(connect(1, port, host).refusal, /only its own cluster/);
  }
  assert.equal(sockets.length, 0);
});

test("a stopped broker refuses at once, and the others do not", async () => {
  const { connect, status } = await openTunnel();
  status.onmessage({ data: Uint8Array.of(0b010).buffer });
  assert.match(connect(1, 9093).refusal, /the broker is stopped/);
  assert.equal(connect(2, 9094).type, "connect");
});

test("the 51st connection is refused until another one closes", async () => {
  const { connect, sockets } = await openTunnel();
  for (let id = 1; id <= 50; id++) connect(id);
  assert.match(connect(51).refusal, /more than 50/);
  sockets[0].close();
  assert.equal(connect(51).type, "connect");
});

test("a connection that cannot keep up is closed instead of filling the memory", async () => {
  const { tunnel, connect, sockets, messages } = await openTunnel();
  connect(1);
  sockets[0].bufferedAmount = 17 * 1024 * 1024;
  tunnel.handle({ type: "data", id: 1, bytes: Uint8Array.of(1) });
  assert.deepEqual([sockets[0].isClosed, messages.at(-1).type], [true, "end"]);
});
