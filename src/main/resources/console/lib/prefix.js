// The path prefix under which a reverse proxy serves the broker. All other modules use paths without it.

/** Empty, or a path such as /millrace. This file is at PREFIX/console/assets/VERSION/lib/prefix.js. */
const PREFIX = new URL('../../../..', import.meta.url).pathname.slice(0, -1);

/** The URL that the browser needs for a path of the broker. Other URLs stay as they are. */
export const prefixed = (target) => (target.startsWith('/') ? PREFIX + target : target);

/** The path of the current page on the broker. */
export const currentPath = () => location.pathname.slice(PREFIX.length) || '/';
