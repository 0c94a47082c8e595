import { html } from '../lib/html.js';
import { useLoad } from '../lib/load.js';
import { nearestName } from '../lib/names.js';
import { Link } from '../lib/router.js';
import { Icon } from './Icon.js';

/** For each resource type: its name, and the URL and label of its list page. */
const KINDS = {
  topics: ['Topic', '/console/topics', 'All topics'],
  groups: ['Group', '/console/groups', 'All groups'],
  subjects: ['Subject', '/console/subjects', 'All schemas'],
};

/** Shown for a resource that does not exist. Suggests the closest name, whose URL `href` builds. */
export function Missing({ list, name, href }) {
  const [word, all, label] = KINDS[list];
  const near = useLoad((signal) => nearestName(list, name, signal), [list, name]);
  return html`<div class="state wrong" role="alert">
    <${Icon} name="warning" size="28" /><strong>${word} “${name}” not found</strong>
    <p>${near.value ? html`Did you mean <${Link} href=${href(near.value)}>${near.value}<//>?` : 'It does not exist or has been deleted.'}</p>
    <${Link} class="button" href=${all}>${label}<//>
  </div>`;
}
