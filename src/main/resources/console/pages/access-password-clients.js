// The clients that use a user's passwords, and what a change of the password means for them.
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { exactTime, plural } from '../lib/format.js';
import { Dialog } from '../components/Dialog.js';
import { Icon } from '../components/Icon.js';
import { Loading, Problem } from '../components/states.js';

const Warning = ({ children }) => html`<p class="loss"><${Icon} name="warning" /><span>${children}</span></p>`;

const activity = ({ connections, idle_ms: idleMs }) => (connections > 0 ? plural(connections, 'connection') : `last request ${plural(Math.round(idleMs / 1000), 'second')} ago`);

const Clients = ({ title, clients }) => clients.length > 0 && html`<h3>${title}</h3>
  <ul>${clients.map((client) => html`<li><strong>${client.client_id || 'No client ID'}</strong> at ${client.host} (${client.mechanism}, ${activity(client)})</li>`)}</ul>`;

const Gaps = ({ of: { truncated, unresponsive_brokers: silent } }) => html`
  ${silent.length > 0 && html`<${Warning}>The clients of these brokers are unknown, because they did not respond: ${silent.join(', ')}.<//>`}
  ${truncated && html`<${Warning}>There are too many clients to list all of them.<//>`}`;

const OldPassword = ({ untilMs }) => html`<p>${untilMs ? `The old password stays valid until ${exactTime(untilMs)}.` : 'No old password stays valid.'}</p>`;

export const PasswordPlan = ({ plan }) => html`<${OldPassword} untilMs=${plan.old_password_until_ms} />
  <${Clients} title="Cut off then, unless they have the new password" clients=${plan.cut_off_later} />
  <${Clients} title="Cut off at once" clients=${plan.cut_off_now} />
  ${plan.cut_off_now.length + plan.cut_off_later.length === 0 && html`<p>No active client is cut off.</p>`}
  <${Gaps} of=${plan} />`;

export function PasswordClientsDialog({ user, onClose }) {
  const { value: found, error } = useLoad(() => get(path`/admin/users/${user}/clients`), [user]);
  return html`<${Dialog} title="Clients of ${user}" onClose=${onClose} footer=${html`<button type="button" class="primary" onClick=${onClose}>Close</button>`}>
    ${error ? html`<${Problem} error=${error} />` : !found ? html`<${Loading} what="Loading clients" />` : html`
      ${found.old_password_until_ms && html`<${OldPassword} untilMs=${found.old_password_until_ms} />`}
      <${Clients} title="With the old password" clients=${found.clients.filter((client) => client.uses_old_password)} />
      <${Clients} title="With the current password" clients=${found.clients.filter((client) => !client.uses_old_password)} />
      ${found.clients.length === 0 && html`<p>No active client uses a password of this user.</p>`}
      <${Gaps} of=${found} />`}
  <//>`;
}
