// Routing. The state of a page is in its URL, so that it can be bookmarked, shared and restored from the browser history.
import { html } from './html.js';
import { currentPath, prefixed } from './prefix.js';
import { Store, useStore } from './store.js';

const here = () => ({ pathname: currentPath(), search: location.search });
export const place = new Store(here());

addEventListener('popstate', () => place.set(here()));

/** Navigates to a console URL. With `replace`, no history entry is added. */
export function navigate(target, { replace = false } = {}) {
  history[replace ? 'replaceState' : 'pushState'](null, '', prefixed(target));
  place.set(here());
}

/** A link that navigates without a page load, unless a modifier key is pressed. */
export function Link({ href, children, ...rest }) {
  const follow = (event) => {
    if (event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey || rest.target) return;
    event.preventDefault();
    navigate(href);
  };
  return html`<a href=${prefixed(href)} onClick=${follow} ...${rest}>${children}</a>`;
}

/** The query string as an object, and a function that changes some of its entries ('' or null removes one). */
export function useQuery() {
  const search = useStore(place, (value) => value.search);
  return [Object.fromEntries(new URLSearchParams(search)), setQuery];
}

export function setQuery(changes, { replace = true } = {}) {
  const parameters = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(changes)) {
    if (Array.isArray(value)) {
      parameters.delete(name);
      value.forEach((each) => parameters.append(name, each));
    } else if (value === '' || value === null || value === undefined || value === false) parameters.delete(name);
    else parameters.set(name, value);
  }
  const text = parameters.toString();
  navigate(currentPath() + (text ? `?${text}` : ''), { replace });
}

/** The tab that the URL names, ignoring case. Defaults to the first tab. */
export const partOf = (asked, parts) => parts.find((part) => part === asked?.toLowerCase()) ?? parts[0];

/**
 * The parameters of a path that matches a pattern such as `/console/topics/:topic`, otherwise null. Names can contain percent-encoded characters,
 * so each segment is decoded separately.
 */
export function match(pattern, pathname) {
  const wanted = pattern.split('/');
  const given = pathname.replace(/\/+$/, '').split('/');
  if (wanted.length !== given.length) return null;
  const parameters = {};
  for (let index = 0; index < wanted.length; index++) {
    if (wanted[index].startsWith(':')) {
      try {
        parameters[wanted[index].slice(1)] = decodeURIComponent(given[index]);
      } catch {
        return null;
      }
    } else if (wanted[index] !== given[index].toLowerCase()) {
      return null;
    }
  }
  return parameters;
}
