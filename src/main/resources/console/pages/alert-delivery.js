import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { patch } from '../lib/api.js';
import { listed } from '../lib/rules.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';

const KEYS = { url: 'alert.webhook.url', server: 'alert.mail.server', from: 'alert.mail.from', to: 'alert.mail.to' };

/** Configures alert notifications. Existing values can contain passwords, so only their hosts are shown, and an empty field keeps its value. */
export function DeliveryDialog({ receivers = [], onDone, onClose }) {
  const [form, setForm] = useState({ url: '', server: '', from: '', to: '' });
  const [off, setOff] = useState(false);
  const set = (name) => (text) => setForm((before) => ({ ...before, [name]: text }));
  const configs = off
    ? Object.fromEntries(Object.values(KEYS).map((key) => [key, null]))
    : Object.fromEntries(Object.entries(form).filter(([, text]) => text.trim()).map(([name, text]) => [KEYS[name], text.trim()]));
  const names = Object.keys(configs);
  return html`<${PlanDialog} title="Alert notifications" action="Save" inputs=${[configs]} ready=${names.length > 0} run=${(dryRun) => patch('/admin/cluster/configs', { configs }, { dry_run: dryRun })}
      done=${off ? 'Notifications disabled.' : 'Saved. Send a test to verify delivery.'} onDone=${onDone} onClose=${onClose}
      plan=${() => html`<p>${off ? 'These configs will be removed for all brokers: ' : 'These configs will be set for all brokers: '}${names.map((name, index) => html`${index > 0 && ', '}<code>${name}</code>`)}.</p>`}>
    <p class="note">A notification is sent when an alert is raised and when it is resolved. ${receivers.length > 0 && `Current receivers: ${listed(receivers)}. `}Leave a field empty to keep its current value.</p>
    ${!off && html`<div class="fields">
      <${Field} class="wide" label="Webhook URL" name="url" value=${form.url} onInput=${set('url')} autofocus placeholder="https://hooks.example.org/…" hint="A chat webhook, or any receiver of Prometheus Alertmanager webhooks." />
      <${Field} class="wide" label="SMTP server" name="server" value=${form.server} onInput=${set('server')} placeholder="smtp://user:password@mail.example.org:587" />
      <${Field} label="Recipients" name="to" value=${form.to} onInput=${set('to')} placeholder="ops@example.org" hint="Separate multiple addresses with commas." />
      <${Field} label="Sender" name="from" value=${form.from} onInput=${set('from')} placeholder="Defaults to the first recipient" />
    </div>`}
    <label class="check"><input type="checkbox" checked=${off} onChange=${(event) => setOff(event.currentTarget.checked)} />Disable all notifications</label>
  <//>`;
}
