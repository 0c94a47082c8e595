// Dialogs that create users, change their passwords and delete them.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { path, post, remove } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { clientSettings } from '../lib/client-settings.js';
import { listed } from '../lib/rules.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { Icon } from '../components/Icon.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { copy } from '../components/clipboard.js';
import { CopyButton } from '../components/parts.js';
import { RuleList } from './access-effects.js';
import { PasswordPlan } from './access-password-clients.js';

const given = (password) => (password ? { password } : {});

const PasswordField = ({ value, onInput, ...rest }) => html`<${Field} label="Password" kind="password" name="new-password" autocomplete="new-password"
  value=${value} onInput=${onInput} placeholder="Generated automatically" hint="Leave empty to generate a strong password, which is shown only once." ...${rest} />`;

export function CreateUserDialog({ onDone, onClose }) {
  const [typed, setTyped] = useState('');
  const [password, setPassword] = useState('');
  const name = typed.trim();
  return html`<${PlanDialog} title="Create user" action="Create user" inputs=${[name]} ready=${name !== ''}
      run=${(dryRun) => post('/admin/users', { name, ...given(password) }, { dry_run: dryRun })}
      plan=${(plan) => html`<p><strong>${name}</strong> will be able to authenticate. ${plan.warning ?? "ACLs determine the user's permissions."}</p>`}
      done="User ${name} created." onDone=${onDone} onClose=${onClose}>
    <${Field} label="Username" name="user" value=${typed} onInput=${setTyped} autofocus required />
    <${PasswordField} value=${password} onInput=${setPassword} />
  <//>`;
}

/** Users who change their own password are signed out and would not see a generated one, so they must enter it. */
export function PasswordDialog({ user, isCaller, onDone, onClose }) {
  const [password, setPassword] = useState('');
  const [keepOld, setKeepOld] = useState('');
  const body = { ...given(password), keep_old: keepOld.trim() || undefined };
  const own = isCaller && { placeholder: '', required: true, hint: 'You must sign in again with the new password.' };
  return html`<${PlanDialog} title="Change password for ${user}" action="Change password" danger ready=${!isCaller || password !== ''} inputs=${body}
      run=${(dryRun, shown) => post(path`/admin/users/${user}/password`, body, planned(dryRun, shown))}
      plan=${(plan) => html`<${PasswordPlan} plan=${plan} />`}
      done="Password for ${user} changed." onDone=${onDone} onClose=${onClose}>
    <${PasswordField} value=${password} onInput=${setPassword} autofocus ...${own} />
    <${Field} label="Keep the old one for" name="keep-old" value=${keepOld} onInput=${setKeepOld} placeholder="It ends at once" hint="A duration such as 1h or 7d, in which clients can use either password." />
  <//>`;
}

/** The only time that a password is shown. */
export function PasswordNews({ user, password, protocol, onRights, onClose }) {
  const settings = clientSettings(user, password, protocol ?? 'SASL_SSL');
  const footer = html`<button type="button" onClick=${onRights}>Grant permissions</button><button type="button" class="primary" onClick=${onClose}>Done</button>`;
  return html`<${Dialog} title="Password for ${user}" onClose=${onClose} footer=${footer}>
    <p>This password is shown only once. Save it now, or give it to the user.</p>
    <div class="secret"><code>${password}</code><${CopyButton} text=${password} what="The password" label="Copy password" /></div>
    <details><summary>Java client configuration</summary><pre class="settings">${settings}</pre>
      <button type="button" onClick=${() => copy(settings, 'The configuration')}><${Icon} name="copy" />Copy configuration</button></details>
  <//>`;
}

export function DeleteUserDialog({ user, onDone, onClose }) {
  const [rules, setRules] = useState(true);
  return html`<${PlanDialog} title="Delete user ${user}" action="Delete user" danger inputs=${[rules]}
      run=${(dryRun, shown) => remove(path`/admin/users/${user}`, { ...planned(dryRun, shown), acls: rules })}
      confirm=${(plan) => (plan.is_caller || plan.no_admin_remains ? user : '')} done="User ${user} deleted." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>Clients authenticated as <strong>${user}</strong> will be disconnected immediately. The user's API tokens and delegation tokens will be revoked.</p>
        ${plan.is_caller && html`<p class="loss"><${Icon} name="warning" /><span>This is your own user. You will be signed out.</span></p>`}
        ${plan.no_admin_remains && html`<p class="loss"><${Icon} name="warning" /><span>No other user can manage users or ACLs. To recover, you would have to set <code>super.users</code> and restart the brokers.</span></p>`}
        ${plan.roles?.length > 0 && html`<p>${rules ? 'The user will lose' : 'A new user with the same name would inherit'} the ${plan.roles.length === 1 ? 'role' : 'roles'} ${listed(plan.roles)}.</p>`}
        ${plan.acls.length > 0 && html`<h3>${plural(plan.acls.length, 'ACL')} will be ${rules ? 'deleted' : 'kept'}</h3><${RuleList} rules=${plan.acls} />`}`}>
    <label class="check"><input type="checkbox" checked=${rules} onChange=${(event) => setRules(event.currentTarget.checked)} />Also delete this user's ACLs and role memberships</label>
  <//>`;
}
