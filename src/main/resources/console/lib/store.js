// An observable value for components.
import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';

export class Store {
  #value;
  #watchers = new Set();

  constructor(value) {
    this.#value = value;
  }

  get value() {
    return this.#value;
  }

  set(value) {
    if (value === this.#value) return;
    this.#value = value;
    for (const watcher of [...this.#watchers]) watcher(value);
  }

  update(change) {
    this.set(change(this.#value));
  }

  /** Calls `watcher` on each change. Returns a function that unsubscribes. */
  watch(watcher) {
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }
}

/** The result of `select` on a store's value. The component re-renders only when that result changes. */
export function useStore(store, select = (value) => value) {
  const [, redraw] = useState(0);
  const drawn = useRef(null);
  drawn.current = { select, selected: select(store.value) };
  useEffect(() => {
    const look = (value) => drawn.current.select(value) !== drawn.current.selected && redraw((count) => count + 1);
    look(store.value); // The value may have changed since the render.
    return store.watch(look);
  }, [store]);
  return drawn.current.selected;
}
