// Copies of messages to another topic. A copy runs for as long as the console is open, on any of its pages. The browser stores it until it is
// done or discarded, so that it can be resumed after a reload.
import { path, url } from './api.js';
import { readEvents } from './events.js';
import { prefixed } from './prefix.js';
import { Store } from './store.js';

const KEY = `millrace.copy.${prefixed('/')}`;

/** A dry run plans the copy, and its event ID runs it. After an interruption, another dry run counts what the target has. */
export class Copy {
  /** status: planning | planned | rejected | sending | counting | stopped | done. `stored` is a lower bound unless it is `exact`. */
  state = new Store({ status: 'planning', plan: null, stored: 0, exact: false, rate: '', error: null });
  #abort = null;
  #lastId = '';

  /** @param request {topic, what, target, keep_time, keep_partition}, where `what` has the parameters that select the messages */
  constructor(request, key = `${KEY}${Date.now()}.${Math.random()}`) {
    this.request = request;
    this.key = key;
  }

  static restored(key, { request, lastId, plan, stored, rate }) {
    const copy = new Copy(request, key);
    copy.#lastId = lastId;
    copy.#update({ status: 'stopped', plan, stored, rate });
    return copy;
  }

  async plan() {
    const result = await this.#run({ dry_run: true }, (plan) => this.#update({ plan }));
    if (result) this.#update({ status: result.failure ? 'rejected' : 'planned', error: result.failure });
  }

  /** Starts or resumes the copy. Resolves when it ends or is interrupted. */
  async send(rate) {
    this.#update({ status: 'sending', error: null, exact: false, rate });
    if (!unfinished.value.includes(this)) unfinished.update((all) => [...all, this]);
    this.#save();
    const result = await this.#run({ rate }, (event) => this.#progress(event));
    if (result?.failure) {
      await this.stop(result.failure);
    } else if (result) {
      this.#update({ status: 'done', stored: result.last.stored, exact: true });
      this.discard();
    }
  }

  /** Stops sending, and counts what the target has. */
  async stop(cause = null) {
    this.#update({ status: 'counting', error: cause });
    const result = await this.#run({ dry_run: true }, (event) => this.#progress(event));
    if (result) this.#update({ status: 'stopped', error: cause ?? result.failure, ...(result.last && { stored: result.last.stored, exact: true }) });
  }

  /** Ends the broker's work, and forgets the copy. What it has sent stays in the target. */
  discard() {
    this.#abort?.abort();
    if (!unfinished.value.includes(this)) return;
    unfinished.update((all) => all.filter((each) => each !== this));
    withStorage(() => localStorage.removeItem(this.key));
  }

  #update(changes) {
    this.state.update((state) => ({ ...state, ...changes }));
  }

  #progress({ stored }) {
    this.#update({ stored: Math.max(stored, this.state.value.stored) });
    this.#save();
  }

  #save() {
    const { plan, stored, rate } = this.state.value;
    const saved = { request: this.request, lastId: this.#lastId, plan: { sent: plan.sent, warnings: plan.warnings }, stored, rate };
    withStorage(() => localStorage.setItem(this.key, JSON.stringify(saved)));
  }

  /** Returns {last} or {failure}, or null if another request has ended this one, which also stops the broker's work. */
  async #run(more, onEvent) {
    this.#abort?.abort();
    const own = new AbortController();
    this.#abort = own;
    const { topic, what, ...placement } = this.request;
    let last = null;
    try {
      await readEvents(url(path`/topics/${topic}/send`, { ...what, ...placement, ...more }), {
        method: 'POST',
        signal: own.signal,
        lastId: this.#lastId,
        take: ({ id, data }) => {
          if (own.signal.aborted) return;
          this.#lastId = id || this.#lastId;
          onEvent((last = JSON.parse(data)));
        },
      });
      if (last?.reason !== 'end') throw new Error(last?.message ?? 'The connection to the broker was lost.');
      return own.signal.aborted ? null : { last };
    } catch (failure) {
      return own.signal.aborted ? null : { failure };
    }
  }
}

function withStorage(action) {
  try {
    return action();
  } catch {
    return null; // Storage is unavailable, so a copy lasts until the page is closed.
  }
}

/** The stored copies, which other tabs also change. One that this tab is working on keeps its state. */
function reloaded(known) {
  const active = known.filter(({ state }) => state.value.status !== 'stopped');
  const keys = withStorage(() => Object.keys(localStorage)) ?? [];
  const others = keys.filter((key) => key.startsWith(KEY) && !key.includes('/', KEY.length) && !active.some((copy) => copy.key === key));
  return [...active, ...others.sort().flatMap((key) => withStorage(() => Copy.restored(key, JSON.parse(localStorage.getItem(key)))) ?? [])];
}

/** The copies that have started and are not done. */
export const unfinished = new Store(reloaded([]));

addEventListener('storage', ({ key }) => key?.startsWith(KEY) && unfinished.update(reloaded));
addEventListener('beforeunload', (event) => {
  if (unfinished.value.some(({ state }) => state.value.status === 'sending')) event.preventDefault();
});
