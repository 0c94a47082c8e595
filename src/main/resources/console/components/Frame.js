import { Component } from '../vendor/preact.js';
import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { useCluster, useConnection, useNoQuorum } from '../lib/live.js';
import { useKey } from '../lib/keys.js';
import { plural } from '../lib/format.js';
import { Link, navigate, place } from '../lib/router.js';
import { useSeesCluster } from '../lib/rights.js';
import { useStore } from '../lib/store.js';
import { nextTheme, theme } from '../lib/theme.js';
import { zone } from '../lib/zone.js';
import { useAlertTally } from '../lib/alerts.js';
import { NAVIGATION, NAVIGATION_GROUPS, pageAt } from '../pages/index.js';
import { Account } from './Account.js';
import { HelpDialog } from './HelpDialog.js';
import { Icon } from './Icon.js';
import { Menu } from './Menu.js';
import { Page } from './Page.js';
import { PageHead } from './parts.js';
import { Empty } from './states.js';
import { Toasts } from './Toasts.js';
import { ZoneMenu } from './ZoneMenu.js';

/** The navigation and header around every page. */
export function Frame() {
  const pathname = useStore(place, (value) => value.pathname);
  const shown = pageAt(pathname);
  const section = NAVIGATION.find(({ name }) => name === shown?.section);
  const crumb = shown?.crumb?.(shown.parameters);
  const [help, setHelp] = useState(false);
  const [menu, setMenu] = useState(false); // The navigation is collapsed on a phone.
  useStore(zone); // Renders all timestamps again when the time zone changes.
  useKey('?', 'Show keyboard shortcuts', () => setHelp(true));
  // After navigation, move the focus to the new page for keyboard and screen reader users.
  const first = useRef(true);
  useEffect(() => {
    if (!first.current) document.getElementById('page')?.focus({ preventScroll: true });
    first.current = false;
    setMenu(false);
  }, [pathname]);
  useEffect(() => {
    document.title = [crumb, section?.label ?? 'Not found', 'Millrace'].filter(Boolean).join(' · ');
  }, [crumb, section]);

  return html`<div class="frame ${menu ? 'menu-open' : ''}">
    <a class="skip" href="#page">Skip to content</a>
    <${Side} current=${section} />
    ${menu && html`<div class="veil" onClick=${() => setMenu(false)} />`}
    <${Top} section=${section} crumb=${crumb} onHelp=${() => setHelp(true)} menu=${menu} onMenu=${() => setMenu(!menu)} />
    <${Guard} key=${pathname} pathname=${pathname}>
      ${shown ? html`<${shown.page} key=${pathname} params=${shown.parameters} />` : html`<${NotFound} pathname=${pathname} />`}
    <//>
    <${Toasts} />
    ${help && html`<${HelpDialog} onClose=${() => setHelp(false)} />`}
  </div>`;
}

/** Error boundary: if a page fails to render, the navigation keeps working. */
class Guard extends Component {
  state = { error: null };

  static getDerivedStateFromError(error) {
    return { error };
  }

  componentDidCatch(error) {
    console.error(error);
  }

  render() {
    if (!this.state.error) return this.props.children;
    return html`<${Page}><div class="state wrong" role="alert"><strong>This page failed to render</strong>
      <p>This is a bug in the console, not in the broker: ${String(this.state.error.message ?? this.state.error)}</p></div><//>`;
  }
}

function Side({ current }) {
  const version = useCluster((cluster) => cluster.version);
  const clusterId = useCluster((cluster) => cluster.cluster_id);
  const node = useCluster((cluster) => cluster.node.id);
  const alerts = useAlertTally();
  const seesCluster = useSeesCluster();
  return html`<nav class="side" aria-label="Main">
    <${Link} class="brand" href="/" aria-label="Millrace overview"><${Mark} /><span>Millrace</span><//>
    <${Clusters} />
    <div class="nav">
      ${NAVIGATION_GROUPS.map(({ heading, entries }) => {
        const shown = entries.filter((entry) => seesCluster || !entry.ofCluster || entry === current);
        return shown.length > 0 && html`<div key=${heading} role="group" aria-label=${heading || 'Status'}>
          ${heading && html`<p class="heading" aria-hidden="true">${heading}</p>`}
          ${shown.map((entry) => html`<${NavigationLink} key=${entry.name} entry=${entry} current=${entry === current} alerts=${entry.name === 'alerts' ? alerts : 0} />`)}
        </div>`;
      })}
    </div>
    ${node !== undefined && html`<footer>
      <span class="cut" title="The broker that serves this page">broker ${node}${version ? ` · ${version}` : ''}</span>
      <span class="cut" title=${clusterId}>cluster ${clusterId}</span>
    </footer>`}
  </nav>`;
}

/** Links to the consoles of other clusters, if any are configured. The button shows the current cluster. */
function Clusters() {
  const clusters = useCluster((cluster) => cluster.clusters) ?? [];
  if (!clusters.length) return null;
  const sameOrigin = clusters.filter(({ url }) => new URL(url).origin === location.origin);
  const here = sameOrigin.find(({ url }) => new URL(url).pathname.replace(/\/?$/, '/') === prefixed('/')) ?? sameOrigin[0];
  return html`<div class="clusters"><${Menu} label=${here?.name ?? 'Other clusters'} title="Switch cluster">${() =>
    clusters.map(({ name, url }) => html`<a key=${name} href=${url} aria-current=${url === here?.url ? 'true' : undefined}>${name}<small>${new URL(url).host}</small></a>`)}<//></div>`;
}

function NavigationLink({ entry, current, alerts }) {
  useKey(`g ${entry.key}`, `Go to ${entry.label}`, () => navigate(entry.href));
  return html`<${Link} href=${entry.href} aria-current=${current ? 'page' : undefined} title=${entry.label}>
    <${Icon} name=${entry.icon} /><span>${entry.label}</span>${alerts > 0 && html`<span class="tally" title=${plural(alerts, 'alert')}>${alerts}</span>`}
  <//>`;
}

function Mark() {
  return html`<svg viewBox="0 0 32 32" aria-hidden="true"><rect width="32" height="32" rx="7" fill="#0b6e6a" />
    <g fill="none" stroke="#fff" stroke-width="2.6" stroke-linecap="round">
      <path d="M5 12c3.7 0 3.7-3 7.3-3s3.7 3 7.4 3 3.6-3 7.3-3" /><path d="M5 17.5c3.7 0 3.7-3 7.3-3s3.7 3 7.4 3 3.6-3 7.3-3" opacity=".75" />
      <path d="M5 23c3.7 0 3.7-3 7.3-3s3.7 3 7.4 3 3.6-3 7.3-3" opacity=".5" /></g></svg>`;
}

const CONNECTION = { live: 'live', refused: 'no live metrics', connecting: 'connecting', lost: 'connection lost' };
const THEME = { system: 'system', light: 'light', dark: 'dark' };

function Top({ section, crumb, onHelp, menu, onMenu }) {
  const connection = useConnection();
  const chosen = useStore(theme);
  return html`<header class="top">
    <button type="button" class="plain square for-phones" aria-label="Menu" aria-expanded=${menu ? 'true' : 'false'} onClick=${onMenu}><${Icon} name="menu" /></button>
    <span class="section for-phones">${section?.label}</span>
    <nav aria-label="Breadcrumb" style=${{ flex: 1, minWidth: 0 }}><ol class="crumbs">
      ${section && crumb && html`<li><${Link} href=${section.href}>${section.label}<//></li><li><span class="cut" aria-current="page">${crumb}</span></li>`}
    </ol></nav>
    <${Attention} />
    <span class="connection ${connection}" role="status"><i />${CONNECTION[connection]}</span>
    <${ZoneMenu} />
    <${Account} />
    <button type="button" class="plain square" title="Theme: ${THEME[chosen]}" aria-label="Theme: ${THEME[chosen]}. Change theme" onClick=${nextTheme}><${Icon} name=${chosen} /></button>
    <button type="button" class="plain square spare" title="Keyboard shortcuts (?)" aria-label="Keyboard shortcuts" onClick=${onHelp}><${Icon} name="keyboard" /></button>
  </header>`;
}

/** Badges for quorum and partition problems, shown on every page. */
function Attention() {
  const offline = useCluster((cluster) => cluster.counts.leaderless);
  const under = useCluster((cluster) => cluster.counts.under_replicated);
  if (useNoQuorum()) return html`<${Link} class="badge bad" href="/console/brokers">no quorum<//>`;
  const badge = (number, tone, words, state) => number > 0 && html`<${Link} class="badge ${tone}" href="/console/partitions?state=${state}">${number} ${words}<//>`;
  return html`${badge(offline, 'bad', 'offline', 'leaderless')}${badge(under, 'warn', 'under-replicated', 'under_replicated')}`;
}

function NotFound({ pathname }) {
  return html`<${Page}><${PageHead} title="Not found" /><${Empty} title="Page not found">The console has no page at ${pathname}. <${Link} href="/">Go to Overview<//><//><//>`;
}
