import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { Link, useQuery } from '../lib/router.js';
import { count, exactTime, plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { LongList } from '../components/LongList.js';
import { Menu } from '../components/Menu.js';
import { SearchBox } from '../components/SearchBox.js';
import { Badge, ChangeButton } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { PasswordClientsDialog } from './access-password-clients.js';
import { RecipeDialog } from './access-recipes.js';
import { CreateUserDialog, DeleteUserDialog, PasswordDialog, PasswordNews } from './access-user-changes.js';
import { accessHref } from './links.js';

const PAGE_SIZE = 100;

const rulesHref = (user) => accessHref('rules', { who: `User:${user}` });

const columns = (open, noPasswords) => [
  { key: 'name', title: 'User', least: 120, cell: ({ name, is_caller: isCaller, old_password_until_ms: untilMs }) => html`<${Link} href=${rulesHref(name)} title=${name}>${name}<//>${isCaller && html` <${Badge} tone="accent">you<//>`}
    ${untilMs && html` <span title="Valid until ${exactTime(untilMs)}"><${Badge}>old password<//></span>`}` },
  { key: 'mechanisms', title: 'SASL mechanisms', spare: true, width: '290px', cell: ({ mechanisms }) => mechanisms.join(', ') },
  { key: 'acls', title: 'ACLs', number: true, width: '78px', cell: ({ acls }) => count(acls) },
  { key: 'change', title: 'Actions', hidden: true, stays: true, width: '124px', cell: ({ name, is_caller: isCaller }) => html`<${Menu} label="Actions" aria-label="Actions for ${name}">${(close) => {
    const item = (what, label, reason = '') => html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="item" reason=${reason} onClick=${() => { close(); open({ what, name, isCaller }); }}>${label}<//>`;
    return html`<${Link} href=${accessHref('why', { who: `User:${name}` })}>Effective permissions<//><button type="button" class="item" onClick=${() => { close(); open({ what: 'clients', name }); }}>Show clients</button>${item('rights', 'Grant permissions')}${item('password', 'Change password', noPasswords)}${item('delete', 'Delete')}`;
  }}<//>` },
];

/** The users that authenticate with a password. */
export function Users({ head }) {
  const [{ search = '' }, setQuery] = useQuery();
  const [dialog, setDialog] = useState({});
  const [login, setLogin] = useState({ advice: null, no_passwords: null, protocol: null });
  const ask = async (page, signal) => {
    const { total, users, ...rest } = await get('/admin/users', { search, page, page_size: PAGE_SIZE }, signal);
    setLogin(rest);
    return { total, rows: users };
  };
  const pages = usePages(ask, [search], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  const { what, name, isCaller } = dialog;
  const close = () => setDialog({});
  const noPasswords = login.no_passwords ?? '';
  const shown = { onClose: close, onDone: pages.reload };
  const tell = (made) => {
    pages.reload();
    if (made.password) setTimeout(() => setDialog({ what: 'news', name: made.name, password: made.password })); // After the current dialog has closed.
  };
  const about = pages.total === undefined ? ' ' : plural(pages.total, 'user') + (search ? ` matching “${search}”` : '');
  return html`
    ${head(about, html`<${ChangeButton} needs=${{ cluster: 'ALTER' }} class="primary" reason=${noPasswords} onClick=${() => setDialog({ what: 'create' })}><${Icon} name="plus" />Create user<//>`)}
    ${login.advice && html`<div class="ribbon"><${Icon} name="warning" /><span>${login.advice}</span></div>`}
    <div class="bar"><${SearchBox} label="Search users" value=${search} onSearch=${(text) => setQuery({ search: text })} /></div>
    <${LongList} label="Users" what="Loading users" pages=${pages} columns=${columns(setDialog, noPasswords)} rowKey=${(user) => user.name}
      empty=${search
        ? html`<${Empty} title="No users match “${search}”">The search matches any part of a name and ignores case.<//>`
        : html`<${Empty} title="No users">The same credentials work for Kafka clients, the HTTP API and this console. Create a user here, or with <code>millrace user create NAME</code>.<//>`} />
    ${what === 'create' && html`<${CreateUserDialog} onClose=${close} onDone=${tell} />`}
    ${what === 'password' && html`<${PasswordDialog} user=${name} isCaller=${isCaller} onClose=${close} onDone=${tell} />`}
    ${what === 'clients' && html`<${PasswordClientsDialog} user=${name} onClose=${close} />`}
    ${what === 'news' && html`<${PasswordNews} user=${name} password=${dialog.password} protocol=${login.protocol} onClose=${close} onRights=${() => setDialog({ what: 'rights', name })} />`}
    ${what === 'rights' && html`<${RecipeDialog} who=${`User:${name}`} ...${shown} />`}
    ${what === 'delete' && html`<${DeleteUserDialog} user=${name} ...${shown} />`}`;
}
