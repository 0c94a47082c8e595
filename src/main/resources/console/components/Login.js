import { useEffect, useState } from '../vendor/preact-hooks.js';
import { get, post } from '../lib/api.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { ISSUER, SESSION, wanted } from '../lib/session.js';
import { Field } from './Field.js';
import { Icon } from './Icon.js';

const enter = () => location.replace(wanted());

/** Why the user was redirected here: the session ended, or single sign-on failed. */
const PROBLEMS = {
  ended: 'Your session has ended. Sign in again to return to the page you were on.',
  away: 'The identity provider is unreachable or returned an unexpected response. See the broker log for details.',
  groups: 'You belong to too many groups to fit in a browser session. Ask the administrator of the identity provider to send only the relevant groups.',
  late: 'The sign-in timed out or was started in another browser. Try again.',
  refused: 'The identity provider denied the sign-in, or the broker rejected its token. See the broker log for details.',
};

/** The sign-in page. */
export function Login() {
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const [error, setError] = useState(PROBLEMS[new URLSearchParams(location.search).get('problem')] ?? '');
  const [issuer, setIssuer] = useState('');
  const [busy, setBusy] = useState(false);

  useEffect(() => {
    document.title = 'Sign in · Millrace';
    // A link from another site arrives without the session cookie. The browser does send it with this request.
    get(SESSION).then((session) => {
      if (session.user || !session.login) enter();
      else setIssuer(session.issuer ?? '');
    }, (failure) => setError(failure.message));
  }, []);

  const submit = async (event) => {
    event.preventDefault();
    setBusy(true);
    setError('');
    try {
      await post(SESSION, { user, password });
      enter();
    } catch (failure) {
      setError(failure.message);
      setPassword('');
      setBusy(false);
    }
  };

  return html`<main id="page" class="login">
    <form class="panel" onSubmit=${submit}>
      <h1>Sign in to Millrace</h1>
      ${error && html`<div class="problem" role="alert"><${Icon} name="warning" /><span>${error}</span></div>`}
      <${Field} label="Username" name="username" autocomplete="username" autofocus required value=${user} onInput=${setUser} />
      <${Field} label="Password" kind="password" name="password" autocomplete="current-password" required value=${password} onInput=${setPassword} />
      <button class="primary" disabled=${busy}>${busy ? 'Signing in …' : 'Sign in'}</button>
      ${issuer && html`<a class="button" href=${`${prefixed(ISSUER)}?to=${encodeURIComponent(wanted())}`}>Sign in with ${issuer}</a>`}
      <small>An administrator can create users with <code>millrace user create NAME</code>.</small>
    </form>
  </main>`;
}
