// The browser's session. Its cookie is HttpOnly, so scripts cannot read it.
import { currentPath, prefixed } from './prefix.js';

/** The sign-in page. */
export const LOGIN = '/console/login';
/** Redirects to the identity provider for single sign-on. */
export const ISSUER = '/console/login/issuer';
/** The session resource: GET returns its user, POST signs in, DELETE signs out. */
export const SESSION = '/console/session';

/** Redirects to the sign-in page, which returns to the current page. `ended`: whether a session has just ended. */
export function askForLogin(ended) {
  if (currentPath() === LOGIN) return;
  location.replace(`${prefixed(LOGIN)}?to=${encodeURIComponent(currentPath() + location.search)}${ended ? '&problem=ended' : ''}`);
}

/** The page to return to after sign-in. Never another origin. */
export function wanted() {
  const to = new URLSearchParams(location.search).get('to') ?? '/';
  const target = new URL(prefixed(to), location.origin);
  return target.origin === location.origin && target.pathname !== prefixed(LOGIN) ? target.href : prefixed('/');
}
