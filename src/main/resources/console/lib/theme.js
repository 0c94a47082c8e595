// The light, dark or system theme. The browser stores the choice, and lib/first-paint.js applies it before the first paint.
import { Store } from './store.js';

const KEY = 'millrace.theme';
const CHOICES = ['system', 'light', 'dark'];

const root = document.documentElement;
export const theme = new Store(root.dataset.theme ?? 'system');

/** Incremented whenever colors may have changed, so that charts redraw their canvas. */
export const colours = new Store(0);
const changed = () => colours.update((count) => count + 1);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', changed);

export function nextTheme() {
  const next = CHOICES[(CHOICES.indexOf(theme.value) + 1) % CHOICES.length];
  if (next === 'system') delete root.dataset.theme;
  else root.dataset.theme = next;
  try {
    localStorage.setItem(KEY, next);
  } catch {
    // Storage is unavailable, so the choice lasts until the page is closed.
  }
  theme.set(next);
  changed();
}

const probe = document.createElement('span');

/** The color of a CSS custom property in the current theme. */
export function colour(name) {
  if (!probe.isConnected) document.body.append(probe);
  probe.hidden = true;
  probe.style.color = `var(${name})`;
  return getComputedStyle(probe).color;
}
