// Keeps an exam page informed of its time and of the staff's messages (Features/Messages/ClockStreams.cs). The server pushes them, and
// the page polls only while the stream does not work. Over HTTP/1.1 all tabs share six connections, so a hidden tab closes its stream
// and catches up when it is shown again.

/** The first event comes at once, unless a proxy buffers the stream. */
const connectTimeout = 15_000;

/** The server sends an event at least every 30 seconds. */
const silenceTimeout = 75_000;

/** Pages that lose their streams together come back spread over this time, which doubles with each failure. */
const firstRetrySpread = 15_000;
const maxRetrySpread = 120_000;

const defaultPollInterval = 4_000;

/**
 * @typedef {object} ServerTime
 * @property {string} now
 * @property {string | null} [opensAt]
 * @property {string | null} [closesAt]
 * @property {string | null} [submittedAt]
 * @property {import("./staff-notes.js").Note[]} messages
 * @property {number} [pollAfterSeconds]
 */

/**
 * @param {object} feed
 * @param {string} feed.pollUrl
 * @param {string | undefined} feed.streamUrl without one, the page only polls
 * @param {(time: ServerTime, at: number) => void} feed.onTime `at` is `time.now` on the scale of `performance.now()`
 * @param {(status: number) => void} [feed.onRefused] the server answered a poll with this error
 * @returns {() => Promise<boolean>} polls at once, and tells whether the server answered
 */
export function followClock({ pollUrl, streamUrl, onTime, onRefused = () => {} }) {
  /** @type {EventSource | null} */
  let source = null;
  /** @type {ServerTime | null} */
  let latest = null;
  let failures = 0;
  let isPolling = false;
  let pollInterval = defaultPollInterval;
  let streamTimer = 0;
  let pollTimer = 0;

  document.addEventListener("visibilitychange", restart);
  addEventListener("pagehide", stop);
  addEventListener("pageshow", (event) => { if (event.persisted) restart(); });
  addEventListener("online", restart);
  restart();
  return poll;

  function restart() {
    stop();
    if (document.hidden) return;
    if (streamUrl) connect();
    else startPolling();
  }

  function stop() {
    disconnect();
    stopPolling();
  }

  function connect() {
    source = new EventSource(/** @type {string} */ (streamUrl));
    source.addEventListener("time", (event) => receive(JSON.parse(event.data)));
    source.addEventListener("now", (event) => { if (latest) receive({ ...latest, now: JSON.parse(event.data) }); });
    source.addEventListener("error", retry);
    streamTimer = setTimeout(retry, connectTimeout);
  }

  function disconnect() {
    clearTimeout(streamTimer);
    source?.close();
    source = null;
  }

  /** @param {ServerTime} time */
  function receive(time) {
    latest = time;
    failures = 0;
    stopPolling();
    clearTimeout(streamTimer);
    streamTimer = setTimeout(retry, silenceTimeout);
    onTime(time, performance.now());
  }

  /** EventSource would reconnect by itself, but all pages after the same delay. */
  function retry() {
    const wasWorking = latest !== null;
    latest = null;
    disconnect();
    const spread = Math.min(firstRetrySpread * 2 ** failures++, maxRetrySpread);
    streamTimer = setTimeout(connect, 1_000 + Math.random() * spread);
    // A stream that worked until now will probably work again, as after a node's restart.
    if (!wasWorking) startPolling();
  }

  function startPolling() {
    if (isPolling) return;
    isPolling = true;
    planPoll();
  }

  function stopPolling() {
    isPolling = false;
    clearTimeout(pollTimer);
  }

  function planPoll() {
    clearTimeout(pollTimer);
    if (isPolling) pollTimer = setTimeout(poll, pollInterval * (0.75 + Math.random() / 2));
  }

  async function poll() {
    const askedAt = performance.now();
    try {
      const answer = await fetch(pollUrl, { headers: { Accept: "application/json" }, cache: "no-store" });
      if (!answer.ok) {
        onRefused(answer.status);
        return false;
      }
      /** @type {ServerTime} */
      const time = await answer.json();
      // A busy server asks for a longer interval.
      pollInterval = time.pollAfterSeconds ? time.pollAfterSeconds * 1_000 : defaultPollInterval;
      // A heartbeat repeats the latest state, which must not be older than this one.
      if (latest) latest = time;
      onTime(time, (askedAt + performance.now()) / 2);
      return true;
    } catch {
      // Without a connection the countdown goes on by itself.
      return false;
    } finally {
      planPoll();
    }
  }
}
