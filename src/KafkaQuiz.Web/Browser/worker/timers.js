// Counts the program's timers. Node.js exits when nothing is left to wait for, and so does a program in the page.
const native = { setTimeout: setTimeout.bind(self), setInterval: setInterval.bind(self), clear: clearTimeout.bind(self) };
const pending = new Set();

/** Has the methods of Node.js's timer object. */
class Timer {
  #id;
  #isActive = true;

  constructor(repeats, callback, delay, values) {
    this.#id = (repeats ? native.setInterval : native.setTimeout)(() => {
      if (!repeats) this.close();
      callback(...values);
    }, delay);
    pending.add(this);
  }

  close() {
    native.clear(this.#id);
    this.#isActive = false;
    pending.delete(this);
  }

  ref() {
    if (this.#isActive) pending.add(this);
    return this;
  }

  unref() {
    pending.delete(this);
    return this;
  }
}

const clear = (timer) => timer?.close?.();

Object.assign(globalThis, {
  setTimeout: (callback, delay, ...values) => new Timer(false, callback, delay, values),
  setInterval: (callback, delay, ...values) => new Timer(true, callback, delay, values),
  setImmediate: (callback, ...values) => new Timer(false, callback, 0, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
});

export const hasPendingTimers = () => pending.size > 0;

export const startUncountedInterval = native.setInterval;
