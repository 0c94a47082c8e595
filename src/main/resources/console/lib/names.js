// Looks up existing names, for autocompletion and "Did you mean" suggestions.
import { get } from './api.js';

const MOST = 20;
/** Shorter substrings are too unspecific to search for. */
const LEAST_PART = 2;

/** For each kind of name: the route, and how to extract the names from its response. */
const LISTS = {
  users: ['/admin/users', ({ users }) => users.map(({ name }) => name)],
  topics: ['/admin/topics', ({ topics }) => topics.map(({ name }) => name)],
  targets: ['/admin/topics', ({ topics }) => topics.filter(({ view_of: viewOf }) => !viewOf).map(({ name }) => name)],
  groups: ['/admin/groups', ({ groups }) => groups.map(({ group_id: id }) => id)],
  subjects: ['/admin/subjects', ({ subjects }) => subjects.map(({ subject }) => subject)],
};

/** The names that contain a text, ignoring case. The broker returns only those that the user can describe. */
export async function namesWith(list, search, signal) {
  if (!list) return [];
  const [target, names] = LISTS[list];
  return names(await get(target, { search, page_size: MOST }, signal));
}

/** The Levenshtein distance between two texts. */
export function distance(from, to) {
  let row = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let line = 1; line <= from.length; line++) {
    const next = [line];
    for (let column = 1; column <= to.length; column++) {
      next.push(Math.min(row[column] + 1, next[column - 1] + 1, row[column - 1] + (from[line - 1] === to[column - 1] ? 0 : 1)));
    }
    row = next;
  }
  return row[to.length];
}

/** The existing name closest to an unknown one; null if none is close. */
export async function nearestName(list, name, signal) {
  const typed = name.trim().toLowerCase();
  const half = Math.ceil(typed.length / 2);
  // A single typo affects only one half of the name, so the other half still matches.
  const parts = [typed, typed.slice(0, half), typed.slice(half)].filter((part) => part.length >= LEAST_PART);
  const found = await Promise.all(parts.map((part) => namesWith(list, part, signal)));
  const most = Math.floor((typed.length + 1) / 4);
  const near = found.flat().map((each) => [distance(typed, each.toLowerCase()), each]).filter(([edits]) => edits <= most);
  return near.sort(([one], [other]) => one - other)[0]?.[1] ?? null;
}
