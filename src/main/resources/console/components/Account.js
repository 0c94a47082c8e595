import { useEffect, useState } from '../vendor/preact-hooks.js';
import { get, remove } from '../lib/api.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { LOGIN, SESSION } from '../lib/session.js';
import { toast } from './Toasts.js';

/** The signed-in user and the sign-out button. Renders nothing if authentication is disabled. */
export function Account() {
  const [user, setUser] = useState(null);
  useEffect(() => {
    get(SESSION).then((session) => setUser(session.user), () => setUser(null)); // The page reports an unreachable broker.
  }, []);
  if (!user) return null;
  const leave = () => remove(SESSION).then(() => location.assign(prefixed(LOGIN)), (failure) => toast(failure.message, { bad: true }));
  return html`<span class="account cut" title="Signed in as ${user}">${user}</span>
    <button type="button" class="plain" onClick=${leave}>Sign out</button>`;
}
