import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post, remove } from '../lib/api.js';
import { useLoad, usePages } from '../lib/load.js';
import { useQuery } from '../lib/router.js';
import { duration, exactTime, plural } from '../lib/format.js';
import { SESSION } from '../lib/session.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { Icon } from '../components/Icon.js';
import { LongList } from '../components/LongList.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { SearchBox } from '../components/SearchBox.js';
import { Badge, ChangeButton, CopyButton } from '../components/parts.js';
import { Empty } from '../components/states.js';

const PAGE_SIZE = 100;
const OPERATIONS = [['write', 'Produce'], ['read', 'Consume'], ['read,write', 'Produce and consume']];
const NO_LOGIN = 'Requests need no token, because authentication is disabled. To use tokens, set http.login=true.';

const split = (text) => text.split(',').map((name) => name.trim()).filter(Boolean);
const operationsOf = ({ operations }) => OPERATIONS.find(([value]) => value === [...operations].sort().join())?.[1] ?? operations.join(', ');
const patterns = (names) => names.map((name) => (name === '*' ? 'all' : name)).join(', ') || '–';

const Expiry = ({ ms }) => (ms > Date.now() ? html`<span title=${exactTime(ms)}>in ${duration(ms - Date.now())}</span>` : html`<${Badge} tone="warn" title=${exactTime(ms)}>expired<//>`);

const columns = (revoke) => [
  { key: 'name', title: 'Name', least: 120, cell: ({ name, id }) => html`<strong title="ID ${id}">${name}</strong>` },
  { key: 'owner', title: 'Owner', width: '120px', cell: ({ owner }) => owner.replace(/^User:/, '') },
  { key: 'operations', title: 'Allows', spare: true, width: '180px', cell: operationsOf },
  { key: 'topics', title: 'Topics', least: 130, cell: ({ topics }) => html`<span title=${patterns(topics)}>${patterns(topics)}</span>` },
  { key: 'groups', title: 'Groups', spare: true, least: 110, cell: ({ groups }) => html`<span title=${patterns(groups)}>${patterns(groups)}</span>` },
  { key: 'expires', title: 'Expires', number: true, width: '130px', cell: ({ expires_ms: ms }) => html`<${Expiry} ms=${ms} />` },
  { key: 'change', title: 'Actions', hidden: true, stays: true, width: '110px',
    cell: (token) => html`<${ChangeButton} aria-label="Revoke ${token.name}" onClick=${() => revoke(token)}>Revoke<//>` },
];

/** The tokens of the application API. */
export function Tokens({ head }) {
  const [{ search = '' }, setQuery] = useQuery();
  const [{ what, token }, setDialog] = useState({});
  const noLogin = useLoad((signal) => get(SESSION, {}, signal), []).value?.login === false;
  const ask = async (page, signal) => {
    const { total, tokens } = await get('/admin/tokens', { search, page, page_size: PAGE_SIZE }, signal);
    return { total, rows: tokens };
  };
  const pages = usePages(ask, [search], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  const close = () => setDialog({});
  const showSecret = (created) => {
    pages.reload();
    setTimeout(() => setDialog({ what: 'secret', token: created })); // After the current dialog has closed.
  };
  const about = pages.total === undefined ? ' ' : plural(pages.total, 'API token') + (search ? ` matching “${search}”` : '');
  return html`
    ${head(about, html`<${ChangeButton} class="primary" reason=${noLogin ? NO_LOGIN : ''} onClick=${() => setDialog({ what: 'create' })}><${Icon} name="plus" />Create token<//>`)}
    <div class="bar"><${SearchBox} label="Search tokens" value=${search} onSearch=${(text) => setQuery({ search: text })} /></div>
    <${LongList} label="API tokens" what="Loading tokens" pages=${pages} columns=${columns((chosen) => setDialog({ what: 'revoke', token: chosen }))} rowKey=${({ id }) => id}
      empty=${search
        ? html`<${Empty} title="No tokens match “${search}”">The search matches any part of a name, an ID or an owner.<//>`
        : html`<${Empty} title="No API tokens">${noLogin ? NO_LOGIN : html`A token lets an application use some topics through <code>/api/v1</code>.`}<//>`} />
    ${what === 'create' && html`<${CreateDialog} onClose=${close} onDone=${showSecret} />`}
    ${what === 'secret' && html`<${SecretDialog} token=${token} onClose=${close} />`}
    ${what === 'revoke' && html`<${RevokeDialog} token=${token} onClose=${close} onDone=${pages.reload} />`}`;
}

function CreateDialog({ onDone, onClose }) {
  const [form, setForm] = useState({ name: '', operations: 'write', topics: '', groups: '', lifetime: '', owner: '' });
  const field = (name) => ({ name, value: form[name], onInput: (text) => setForm((before) => ({ ...before, [name]: text })) });
  const reads = form.operations.includes('read');
  const body = {
    name: form.name.trim(),
    operations: split(form.operations),
    topics: split(form.topics),
    groups: reads ? split(form.groups) : undefined,
    expires_in: form.lifetime.trim() || undefined,
    owner: form.owner.trim() || undefined,
  };
  return html`<${PlanDialog} title="Create API token" action="Create token" inputs=${body} ready=${body.name !== '' && body.topics.length > 0}
      run=${(dryRun) => post('/admin/tokens', body, { dry_run: dryRun })} done="Token ${body.name} created." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>The token acts as <strong>${plan.owner}</strong>, never has more permissions, and expires at ${exactTime(plan.expires_ms)}.</p>
        ${plan.warnings?.map((warning) => html`<p key=${warning} class="loss"><${Icon} name="warning" /><span>${warning}</span></p>`)}`}>
    <div class="fields">
      <${Field} label="Name" ...${field('name')} autofocus required />
      <${Field} label="Allows" kind="select" options=${OPERATIONS} ...${field('operations')} />
    </div>
    <${Field} label="Topics" ...${field('topics')} required hint="Separate names with commas. A name that ends with * is a prefix." />
    ${reads && html`<${Field} label="Groups" ...${field('groups')} placeholder="None" hint="The queues and consumer groups whose offsets the token can move. Enter * for all." />`}
    <div class="fields">
      <${Field} label="Expires in" ...${field('lifetime')} placeholder="30d" />
      <${Field} label="Owner" ...${field('owner')} placeholder="You" />
    </div>
  <//>`;
}

function SecretDialog({ token, onClose }) {
  return html`<${Dialog} title="Token ${token.name}" onClose=${onClose} footer=${html`<button type="button" class="primary" onClick=${onClose}>Done</button>`}>
    <p>This token is shown only once. The application sends it in the header <code>Authorization: Bearer</code>.</p>
    <div class="secret"><code>${token.token}</code><${CopyButton} text=${token.token} what="The token" label="Copy token" /></div>
  <//>`;
}

function RevokeDialog({ token, onDone, onClose }) {
  return html`<${PlanDialog} title="Revoke token ${token.name}" action="Revoke token" danger done="Token ${token.name} revoked." onDone=${onDone} onClose=${onClose}
    run=${(dryRun) => remove(path`/admin/tokens/${token.id}`, { dry_run: dryRun })}
    plan=${(plan) => html`<p>Requests with the token <code>${plan.id}</code> of <strong>${plan.owner}</strong> will be rejected, and its streams will end.</p>`} />`;
}
