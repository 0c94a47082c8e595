// Entry point of the console: renders the page for the current URL inside the frame.
import { render } from './vendor/preact.js';
import { html } from './lib/html.js';
import { startKeys } from './lib/keys.js';
import { startLive } from './lib/live.js';
import { currentPath } from './lib/prefix.js';
import { LOGIN } from './lib/session.js';
import { Frame } from './components/Frame.js';
import { Login } from './components/Login.js';

const app = document.getElementById('app');
if (currentPath() === LOGIN) {
  render(html`<${Login} />`, app);
} else {
  startKeys();
  startLive();
  render(html`<${Frame} />`, app);
}
