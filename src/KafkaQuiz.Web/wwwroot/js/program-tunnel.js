// Carries the Kafka connections of a sandboxed program to its own practice cluster, and nowhere else. Only the page has the password.

/** As in the starter's client.properties. The brokers follow on the next ports. */
const FIRST_PORT = 9092;
const PORTS = 6;
const HOSTS = ["localhost", "127.0.0.1"];
const MAX_CONNECTIONS = 50;
const MAX_UNSENT_BYTES = 16 * 1024 * 1024;

/**
 * @param {string} address Of this site.
 * @param {string} password
 */
export function openSocket(address, password) {
  const url = new URL(address, location.href);
  url.protocol = url.protocol.replace("http", "ws");
  const socket = new WebSocket(url, ["kafkaquiz", `password.${password}`]);
  socket.binaryType = "arraybuffer";
  return socket;
}

export class Tunnel {
  #open;
  #send;
  #status;
  /** Bit n is set while the broker behind port index n is stopped. */
  #stopped = 0;
  /** @type {Map<unknown, Connection>} */
  #connections = new Map();

  /**
   * @param {string} address
   * @param {string} password
   * @param {(message: object) => void} send To the program.
   */
  constructor(address, password, send) {
    this.#open = (/** @type {number} */ index) => openSocket(`${address}?bootstrap=${HOSTS[0]}:${FIRST_PORT}&index=${index}`, password);
    this.#send = send;
    // KafkaJS must be refused by a stopped broker at once, and browsers delay new WebSockets after failed ones.
    this.#status = this.#open(PORTS);
    this.#status.onmessage = ({ data }) => { this.#stopped = new Uint8Array(data).at(-1) ?? 0; };
    this.#status.onclose = () => { this.#stopped = 0; };
  }

  /** @param {{ type: string, id: unknown, host?: unknown, port?: unknown, bytes?: unknown }} message From the program, so not trusted. */
  handle({ type, id, host, port, bytes }) {
    if (type === "connect" && !this.#connections.has(id)) this.#connect(id, String(host), Number(port));
    else if (type === "data" && bytes instanceof Uint8Array) this.#connections.get(id)?.write(new Uint8Array(bytes));
    else if (type === "end") this.#connections.get(id)?.end();
  }

  close() {
    this.#status.close();
    for (const connection of this.#connections.values()) connection.end();
  }

  /**
   * @param {unknown} id
   * @param {string} host
   * @param {number} port
   */
  #connect(id, host, port) {
    const index = port - FIRST_PORT;
    const refusal = this.#findRefusal(host, index);
    if (refusal) {
      this.#send({ type: "end", id, refusal: `connect ECONNREFUSED ${host}:${port} (${refusal})` });
      return;
    }

    const socket = this.#open(index);
    this.#connections.set(id, new Connection(socket));
    socket.onmessage = ({ data }) => this.#send({ type: "data", id, bytes: data });
    socket.onclose = () => {
      this.#connections.delete(id);
      this.#send({ type: "end", id });
    };
    // At once, as a downloaded starter's local port does: KafkaJS waits only one second, which a slow network needs for a WebSocket.
    this.#send({ type: "connect", id });
  }

  /**
   * @param {string} host
   * @param {number} index
   */
  #findRefusal(host, index) {
    if (!HOSTS.includes(host) || !Number.isInteger(index) || index < 0 || index >= PORTS) {
      return `a program in the page can reach only its own cluster, at ${HOSTS[0]}:${FIRST_PORT}`;
    }
    if ((this.#stopped >> index) & 1) return "the broker is stopped";
    return this.#connections.size >= MAX_CONNECTIONS ? `more than ${MAX_CONNECTIONS} connections` : null;
  }
}

/** A WebSocket that takes bytes before it is open. */
class Connection {
  #socket;
  /** @type {Uint8Array<ArrayBuffer>[]} */
  #early = [];
  #earlyBytes = 0;
  #hasEnded = false;

  /** @param {WebSocket} socket */
  constructor(socket) {
    this.#socket = socket;
    socket.onopen = () => {
      for (const bytes of this.#early.splice(0)) socket.send(bytes);
      this.#earlyBytes = 0;
      if (this.#hasEnded) socket.close();
    };
  }

  /** @param {Uint8Array<ArrayBuffer>} bytes */
  write(bytes) {
    if (this.#socket.bufferedAmount + this.#earlyBytes > MAX_UNSENT_BYTES) {
      this.#socket.close();
    } else if (this.#socket.readyState === WebSocket.CONNECTING) {
      this.#early.push(bytes);
      this.#earlyBytes += bytes.length;
    } else if (this.#socket.readyState === WebSocket.OPEN) {
      this.#socket.send(bytes);
    }
  }

  end() {
    this.#hasEnded = true;
    if (this.#early.length === 0) this.#socket.close();
  }
}
