// Named searches for each topic, saved in the browser.
import { Store } from './store.js';

const key = (topic) => `millrace.searches.${topic}`;
const MOST = 50;
const lists = new Map();

function read(topic) {
  try {
    const kept = JSON.parse(localStorage.getItem(key(topic)) ?? '[]');
    return Array.isArray(kept) ? kept.filter(({ name, search }) => typeof name === 'string' && typeof search === 'string') : [];
  } catch {
    return [];
  }
}

/** A store of [{name, search}], search being a URL query string. */
export function savedSearches(topic) {
  if (!lists.has(topic)) lists.set(topic, new Store(read(topic)));
  return lists.get(topic);
}

function write(topic, searches) {
  try {
    localStorage.setItem(key(topic), JSON.stringify(searches));
  } catch {
    // Storage is unavailable, so the searches last until the page is closed.
  }
  savedSearches(topic).set(searches);
}

export const saveSearch = (topic, name, search) =>
  write(topic, [{ name, search }, ...savedSearches(topic).value.filter((each) => each.name !== name)].slice(0, MOST));
export const forgetSearch = (topic, name) => write(topic, savedSearches(topic).value.filter((each) => each.name !== name));
