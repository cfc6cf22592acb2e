// Answers on their way to the server: one entry for each question, the newest. What is not acknowledged survives a closed browser.
//
// An answer that is left over from a closed page, or whose number another window was quicker to use, is compared with the answer in force
// before it is sent again: an older one never replaces a newer one.

const longestPause = 30_000;

/** A save that takes longer suggests that the connection is gone. */
const longestUsualSave = 2_000;

/**
 * @typedef {{ position: number, sequence: number, response: Record<string, string[]>, at?: number, held?: boolean, odd?: boolean }} Entry
 * sequence: number of the change; at: when it was made, by this browser's clock; held: another answer is in force, tell the reader when the question is shown; odd: refused as it is
 */

export class Outbox {
  #key; #attempt; #token; #show; #page;
  #sending = false; #again = 0; #pause = 1_000; #paused = false; #state = "saved"; #sentAt = 0;
  /** Positions whose entry was made in this page; those of others are left over. */
  #own = new Set();
  /** Positions whose number another window used. */
  #disputed = new Set();

  /**
   * @param {string} attempt id
   * @param {string} token anti-forgery token
   * @param {(state: "saved" | "saving" | "kept" | "busy" | "full" | "outside" | "refused" | "odd" | "closed") => void} show
   * @param {{
   *   acknowledged(saved: { position: number, sequence: number, result: string, problem?: string | null, reading?: string | null }): void,
   *   restored(entry: Entry): void,
   *   overtaken(entry: Entry, inForce: { response: Record<string, string[]>, sequence: number }): boolean,
   * }} page overtaken returns false where the question is not on the page
   */
  constructor(attempt, token, show, page) {
    this.#key = Outbox.#keyOf(attempt);
    this.#attempt = new URL(`../api/v1/attempts/${attempt}`, import.meta.url).href;
    this.#token = token;
    this.#show = (state) => {
      this.#state = state;
      show(state);
    };
    this.#page = page;
  }

  static #keyOf(attempt) { return `kafkaquiz.outbox.${attempt}`; }

  /** Nothing of a submitted attempt is kept. */
  static forget(attempt) { try { localStorage.removeItem(this.#keyOf(attempt)); } catch { /* storage is off */ } }

  /** @param {Entry} entry a change made in this page */
  put(entry) {
    this.#own.add(entry.position);
    this.#change((entries) => { entries[entry.position] = { ...entry, at: Date.now() }; });
    this.#show("saving");
  }

  /** The question is on this page: what was held back for it can be told now. */
  release(position) {
    const { held, odd } = this.#read()[position] ?? {};
    if (held || odd) this.#change((entries) => { delete entries[position].held; delete entries[position].odd; });
  }

  pause() { this.#paused = true; }

  /** Whether the last save got no answer, or has been waiting for one unusually long. */
  get isInDoubt() { return this.#sending ? Date.now() - this.#sentAt > longestUsualSave || this.#pause > 1_000 : this.#state === "kept"; }

  /** Sends what waits, one request at a time so that answers arrive in order. */
  async send() {
    clearTimeout(this.#again);
    if (this.#sending || this.#paused) return;
    if (this.#waiting().length === 0) {
      if (!["saved", "odd", "closed"].includes(this.#state)) await this.#checkOtherTab();
      return;
    }
    this.#sending = true;
    this.#sentAt = Date.now();
    try {
      const waiting = this.#waiting();
      const compared = waiting.some((entry) => this.#isDoubtful(entry)) ? await this.#call("", { method: "GET" }) : null;
      if (compared?.ok) {
        const { attempt, items } = await compared.json();
        if (attempt.submittedAt) return void this.#show("closed");
        this.#compare(items, Date.parse(compared.headers.get("Date")));
      }
      const sent = this.#waiting().filter((entry) => !this.#isDoubtful(entry));
      const answer = compared && !compared.ok ? compared : sent.length === 0 ? null : await this.#post(sent, false);
      if (!answer || answer.ok) {
        this.#pause = 1_000;
        if (answer) this.#settle(sent, (await answer.json()).responses);
      } else if (answer.status === 429 || answer.status >= 500) {
        this.#later({ 503: "busy", 507: "full" }[answer.status]);
      } else if (await isOutsideNetwork(answer)) {
        this.#later("outside");
      } else if (answer.status === 422) {
        await this.#sendApart(sent);
      } else {
        // Asking again would not help: the attempt is closed, or the session is another one. The answers stay here.
        this.#show(answer.status === 409 ? "closed" : "refused");
      }
    } catch {
      this.#later();
    } finally {
      this.#sending = false;
    }
    this.#showRest();
  }

  /** The page may be gone the next moment: one last request that outlives it. The entries stay until acknowledged; saving twice is harmless. */
  sendLeaving() {
    const sent = this.#waiting().filter((entry) => !this.#isDoubtful(entry));
    if (this.#paused || sent.length === 0) return;
    this.#post(sent, true).then(async (answer) => {
      if (answer.ok) this.#settle(sent, (await answer.json()).responses);
      this.#showRest();
    }).catch(() => {});
  }

  /** One of them cannot be saved as it is: the others are, and the reader is told at its question. It waits here until it is changed. */
  async #sendApart(entries) {
    for (const entry of entries) {
      const answer = await this.#post([entry], false);
      if (answer.ok) {
        this.#settle([entry], (await answer.json()).responses);
      } else if (answer.status === 422) {
        const { detail } = await answer.json();
        if (this.#isUnchanged(entry)) this.#change((kept) => { kept[entry.position].odd = true; });
        this.#page.acknowledged({ position: entry.position, sequence: entry.sequence, result: "refused", problem: detail });
      } else {
        return void this.#later();
      }
    }
    // What was typed meanwhile, once this sending is over.
    if (this.#waiting().length > 0) this.#again = setTimeout(() => this.send());
  }

  /** Another tab has emptied the outbox: either it sent these answers, or it submitted the attempt without them. */
  async #checkOtherTab() {
    const stored = await this.#call("", { method: "GET" }).then((answer) => answer.ok ? answer.json() : null).catch(() => null);
    if (stored?.attempt.submittedAt) this.#show("closed");
    else if (stored) this.#showRest();
    else this.#later(this.#state);
  }

  #showRest() {
    if (this.#waiting().length > 0) return;
    this.#show(Object.values(this.#read()).some((entry) => entry.odd) ? "odd" : "saved");
  }

  #waiting() { return Object.values(this.#read()).filter((entry) => !entry.held && !entry.odd); }

  #isDoubtful(entry) { return !this.#own.has(entry.position) || this.#disputed.has(entry.position); }

  #post(responses, keepalive) {
    const body = JSON.stringify({ responses: responses.map(({ position, sequence, response }) => ({ position, sequence, response })) });
    return this.#call("/responses", { method: "POST", keepalive, body });
  }

  #call(path, request) {
    return fetch(this.#attempt + path, {
      ...request,
      headers: { "Content-Type": "application/json", "Accept": "application/json", "RequestVerificationToken": this.#token },
    });
  }

  /** Decides about every doubtful entry. The server's clock and this one may differ; how long ago something was does not. */
  #compare(items, now) {
    for (const entry of this.#waiting().filter((one) => this.#isDoubtful(one))) {
      const { position } = entry;
      const inForce = items[position - 1];
      const isOlder = inForce?.givenAt && entry.at && Date.now() - entry.at > now - Date.parse(inForce.givenAt);
      // In one page the later change counts; what a closed page left behind must have a higher number too.
      const isNewer = !isOlder && (this.#disputed.has(position) || entry.sequence > inForce?.sequence);
      this.#disputed.delete(position);
      if (!inForce || inForce.outcome) {
        this.#drop(position);
      } else if (same(entry.response, inForce.response)) {
        this.#drop(position);
        if (!this.#own.has(position)) this.#showSaved(position, inForce);
      } else if (isNewer) {
        this.#own.add(position);
        const restored = { ...entry, sequence: Math.max(entry.sequence, inForce.sequence + 1) };
        this.#change((entries) => { entries[position] = restored; });
        this.#page.restored(restored);
      } else if (this.#page.overtaken(entry, inForce)) {
        this.#drop(position);
      } else {
        this.#change((entries) => { entries[position].held = true; });
      }
    }
  }

  /** The last request of a page that is reloaded can arrive after the server has rendered the new page, which then shows the answer before. */
  #showSaved(position, { sequence, response }) {
    this.#page.restored({ position, sequence, response });
    this.#page.acknowledged({ position, sequence, result: "saved" });
  }

  /** The number alone does not tell, because another tab may have stored a different answer under the same one. */
  #isUnchanged({ position, sequence, response }) {
    const stored = this.#read()[position];
    return stored?.sequence === sequence && same(stored.response, response);
  }

  #drop(position) { this.#change((entries) => { delete entries[position]; }); }

  #settle(sent, results) {
    for (const [at, result] of results.entries()) {
      const { position } = sent[at];
      if (!this.#isUnchanged(sent[at])) continue;
      if (result.result === "conflict" || result.result === "late") this.#disputed.add(position);
      else this.#drop(position);
    }
    for (const result of results) this.#page.acknowledged(result);
    if (this.#waiting().length > 0) queueMicrotask(() => this.send());
  }

  #later(state = "kept") {
    this.#show(state);
    this.#again = setTimeout(() => this.send(), this.#pause * (0.75 + Math.random() / 2));
    this.#pause = Math.min(this.#pause * 2, longestPause);
  }

  #memory = null;

  #read() {
    if (this.#memory) return this.#memory;
    try { return JSON.parse(localStorage.getItem(this.#key) ?? "{}"); } catch { return (this.#memory = {}); }
  }

  #change(change) {
    const entries = this.#read();
    change(entries);
    if (this.#memory) return;
    try {
      if (Object.keys(entries).length === 0) localStorage.removeItem(this.#key);
      else localStorage.setItem(this.#key, JSON.stringify(entries));
    } catch {
      this.#memory = entries;
    }
  }
}

/**
 * The learner may reconnect or be admitted at any moment, so such a refusal is retried.
 * @param {Response} answer
 */
async function isOutsideNetwork(answer) {
  if (answer.status !== 403) return false;
  const problem = await answer.json().catch(() => null);
  return problem?.examRestriction === "outside-network";
}

/** Whether two answers have the same values in the same fields. */
function same(one, other) {
  const text = (fields) => JSON.stringify(Object.keys(fields).sort().map((name) => [name, fields[name]]));
  return text(one) === text(other);
}
