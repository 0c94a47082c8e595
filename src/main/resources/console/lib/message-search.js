// One message search: a stream of matches and progress events.
//
// Memory is bounded. A search of existing records keeps the first KEPT matches and only counts the rest; a live tail keeps the latest. The state is
// updated at most once per animation frame.
import { readEvents } from './events.js';
import { path, url } from './api.js';
import { Store } from './store.js';

export const KEPT = 10_000;
const PREVIEW_BYTES = 512;
const RETRY_MS = [300, 1_000, 3_000];

/** The statuses of a starting broker, and of a proxy that cannot reach one. */
const UNAVAILABLE = [502, 503, 504];

const EMPTY = { status: 'idle', matches: [], total: 0, progress: null, places: new Map(), error: null, limit: 0 };

/** Counters that the broker restarts from zero on each connection of a search. */
const COUNTED = ['records', 'bytes', 'elapsed_ms', 'failed', 'unreadable_batches'];

const added = (before, progress) =>
  before ? { ...progress, ...Object.fromEntries(COUNTED.map((name) => [name, (before[name] ?? 0) + (progress[name] ?? 0)])) } : progress;

const running = (query) => (query.follow ? 'following' : 'searching');

/** The URL of a search; `query` has the parameters of the route. */
export const searchUrl = (topic, query) => url(path`/topics/${topic}/search`, query);

export class MessageSearch {
  /** status: idle | searching | following | end | limit | stopped | failed */
  state = new Store(EMPTY);
  #abort = null;
  #lastId = '';
  #asked = null;
  #waiting = [];
  #frame = 0;
  #before = null;

  /** Starts a new search. */
  start(topic, query) {
    this.stop();
    this.#asked = { topic, query };
    this.#lastId = '';
    this.state.set({ ...EMPTY, places: new Map(), status: running(query), limit: query.limit ?? 0 });
    this.#run();
  }

  /** Continues after the last match, for up to `count` more matches. */
  more(count) {
    if (!this.#asked || this.#abort) return;
    const limit = count ? this.state.value.total + count : '';
    this.#asked = { ...this.#asked, query: { ...this.#asked.query, limit } };
    this.state.update((state) => ({ ...state, status: running(this.#asked.query), limit, error: null }));
    this.#run();
  }

  /** Stops the search and keeps its matches. */
  stop() {
    if (!this.#abort) return;
    this.#abort.abort();
    this.#abort = null;
    this.#show();
    this.state.update((state) => ({ ...state, status: 'stopped' }));
  }

  async #run() {
    const abort = new AbortController();
    this.#abort = abort;
    const { topic, query } = this.#asked;
    const target = searchUrl(topic, { max_bytes: PREVIEW_BYTES, ...query });
    for (let attempt = 0; ; attempt++) {
      this.#before = this.state.value.progress;
      try {
        await readEvents(target, { signal: abort.signal, lastId: this.#lastId, take: (event) => { attempt = 0; this.#take(event, abort); } });
        if (this.#abort !== abort) return;
      } catch (error) {
        if (abort.signal.aborted) return;
        // A rejected request is not retried. A dropped connection resumes after the last event. A live tail waits for a restarting broker.
        const waits = query.follow && (!error.status || UNAVAILABLE.includes(error.status));
        if (!waits && (error.status || attempt >= RETRY_MS.length)) {
          this.#end(abort, 'failed', error);
          return;
        }
        this.state.update((state) => ({ ...state, error }));
      }
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS[Math.min(attempt, RETRY_MS.length - 1)]));
      if (abort.signal.aborted) return;
    }
  }

  #take({ event, id, data }, abort) {
    if (abort.signal.aborted) return;
    if (id) this.#lastId = id;
    if (event === 'match') {
      this.#waiting.push(data);
    } else if (event === 'progress' || event === 'done') {
      this.#waiting.push({ told: JSON.parse(data) });
    }
    if (event === 'done') {
      const { reason, message } = JSON.parse(data);
      this.#end(abort, reason, reason === 'failed' ? new Error(message) : null);
    } else if (!this.#frame) {
      // A hidden tab draws no frames.
      this.#frame = document.hidden ? setTimeout(() => this.#show(), 250) : requestAnimationFrame(() => this.#show());
    }
  }

  #end(abort, status, error) {
    if (this.#abort !== abort) return;
    this.#abort = null;
    this.#show();
    this.state.update((state) => ({ ...state, status, error }));
  }

  /** Applies the received events to the state. */
  #show() {
    this.#frame = 0;
    const waiting = this.#waiting;
    this.#waiting = [];
    if (!waiting.length) return;
    this.state.update((state) => {
      const next = { ...state, error: null };
      const follows = state.status === 'following';
      const found = waiting.filter((each) => typeof each === 'string');
      for (const { told } of waiting.filter((each) => typeof each !== 'string')) {
        next.progress = added(this.#before, told);
        for (const place of told.partitions) next.places.set(place.partition, place);
      }
      if (found.length) {
        // Text of matches that will not be kept is not even parsed.
        const wanted = follows ? found.slice(-KEPT) : found.slice(0, KEPT - state.matches.length);
        const rows = wanted.map((text) => JSON.parse(text));
        next.matches = follows ? [...rows.reverse(), ...state.matches].slice(0, KEPT) : [...state.matches, ...rows];
        next.total = state.total + found.length;
      }
      return next;
    });
  }
}
