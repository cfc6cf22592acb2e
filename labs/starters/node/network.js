// 프록시와 TLS를 거쳐 실습 서버에 접속합니다. 고칠 필요가 없습니다.
// Reaches the lab's server through a proxy and TLS. You need not change it.
const http = require("node:http");
const net = require("node:net");
const tls = require("node:tls");

const CONNECT_MS = 8_000;
const USER_AGENT = "kafkaquiz-starter (Node.js)";
const LOOPBACK = ["localhost", "127.0.0.1", "::1"];

// Trusting another CA helps only with these errors.
const UNKNOWN_ISSUER = /SELF_SIGNED|UNABLE_TO_GET_ISSUER|UNABLE_TO_VERIFY_LEAF/;

/** The reason is an HTTP status or a name such as "filter". It selects a message in tunnel.properties. */
function connectError(reason, detail) {
  return Object.assign(new Error(detail), { reason });
}

function variable(name) {
  return process.env[name] || process.env[name.toUpperCase()] || "";
}

function endpoint(url) {
  return { host: url.hostname.replace(/^\[|\]$/g, ""), port: Number(url.port) || (url.protocol === "https:" ? 443 : 80) };
}

function bypassesProxy({ host, port }) {
  const entries = variable("no_proxy").toLowerCase().split(",").map((entry) => entry.trim().replace(/^\./, ""));
  const matches = (entry) => entry === "*" || [`.${host}`, `.${host}:${port}`].some((name) => name.endsWith(`.${entry}`));
  return LOOPBACK.includes(host) || entries.some(matches);
}

/** HTTPS_PROXY for an https address, or else HTTP_PROXY; then ALL_PROXY. NO_PROXY lists the exceptions. */
function findProxy(url) {
  const value = variable(url.protocol.replace(":", "_proxy")) || variable("all_proxy");
  if (!value || bypassesProxy(endpoint(url))) return undefined;
  try {
    const proxy = new URL(value.includes("://") ? value : `http://${value}`);
    const login = proxy.username && decodeURIComponent(`${proxy.username}:${proxy.password}`);
    if (proxy.protocol === "http:") return { ...endpoint(proxy), login };
  } catch {
    // Reported below, without the value, which may hold a password.
  }
  throw connectError("proxy.invalid", "");
}

/** Resolves to the response's head and the socket that it came on. */
function send(options) {
  return new Promise((resolve, reject) => {
    const request = http.request(options);
    const timer = setTimeout(() => request.destroy(new Error("timed out")), CONNECT_MS);
    for (const event of ["connect", "upgrade", "response"]) {
      request.on(event, (response, socket = response.socket, head = undefined) => {
        clearTimeout(timer);
        resolve({ response, socket, head });
      });
    }
    request.on("error", (error) => {
      clearTimeout(timer);
      reject(error);
    });
    request.end();
  });
}

async function openProxyTunnel({ host, port, login }, url) {
  const server = `${url.hostname}:${endpoint(url).port}`;
  const headers = { Host: server, "User-Agent": USER_AGENT };
  if (login) headers["Proxy-Authorization"] = `Basic ${Buffer.from(login).toString("base64")}`;
  const createConnection = () => net.connect({ host, port });
  const { response, socket } = await send({ method: "CONNECT", path: server, headers, createConnection }).catch((error) => {
    throw connectError("proxy.unreachable", error.message || error.code);
  });
  if (response.statusCode === 200) return socket;
  socket.destroy();
  throw connectError({ 403: "filter", 407: "407" }[response.statusCode] ?? "proxy.refused", `HTTP ${response.statusCode}`);
}

async function openSocket(url) {
  const { host, port } = endpoint(url);
  const proxy = findProxy(url);
  const tunnel = proxy && await openProxyTunnel(proxy, url);
  if (url.protocol !== "https:") return tunnel ?? net.connect({ host, port });
  return tls.connect({ host, port, socket: tunnel, servername: net.isIP(host) ? undefined : host });
}

/** Sends a WebSocket's opening handshake. Resolves to its socket, and the bytes that were already read from it. */
async function upgrade(url, handshake) {
  const socket = await openSocket(url);
  const headers = { Host: url.host, "User-Agent": USER_AGENT, ...handshake };
  const { response, head } = await send({ path: url.pathname + url.search, headers, createConnection: () => socket }).catch((error) => {
    if (!socket.authorizationError) throw error;
    throw connectError(UNKNOWN_ISSUER.test(error.code) ? "certificate.node" : "certificate.invalid", error.message);
  });
  if (response.statusCode === 101) return { socket, head };
  socket.destroy();

  // Only the lab's server sends this header, so a 403 without it is somebody else's.
  const isFiltered = response.statusCode === 403 && !response.headers["kafkaquiz-tunnel"];
  throw connectError(isFiltered ? "filter" : response.statusCode, `HTTP ${response.statusCode}`);
}

module.exports = { upgrade };
