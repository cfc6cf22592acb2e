// The part of a TCP socket that KafkaJS uses. The page decides whether to connect, and carries the bytes (js/program-tunnel.js).
const { EventEmitter } = require("events");
const { page } = require("../page.js");

const sockets = new Map();
let lastId = 0;

class Socket extends EventEmitter {
  #id = ++lastId;

  constructor(host, port) {
    super();
    sockets.set(this.#id, this);
    page.send({ type: "connect", id: this.#id, host, port });
  }

  write(bytes) {
    // A view would be sent with the whole buffer behind it.
    page.send({ type: "data", id: this.#id, bytes: new Uint8Array(bytes) });
  }

  end() {
    if (sockets.delete(this.#id)) page.send({ type: "end", id: this.#id });
  }

  setKeepAlive() {}

  unref() {}
}

page.on("connect", ({ id }) => sockets.get(id)?.emit("connect"));
page.on("data", ({ id, bytes }) => sockets.get(id)?.emit("data", Buffer.from(bytes)));
page.on("end", ({ id, refusal }) => {
  const socket = sockets.get(id);
  sockets.delete(id);
  if (refusal) socket?.emit("error", Object.assign(new Error(refusal), { code: "ECONNREFUSED", stack: "" }));
  else socket?.emit("end");
});

module.exports = {
  connect: ({ host, port }, onConnect) => new Socket(host, port).once("connect", onConnect),
  hasOpenSockets: () => sockets.size > 0,
};
