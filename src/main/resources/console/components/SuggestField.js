import { useEffect, useId, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useLoad } from '../lib/load.js';
import { namesWith } from '../lib/names.js';
import { Field } from './Field.js';

const PAUSE_MS = 200;

/** A text field that suggests existing names, for the last item of a comma-separated list. It accepts any other text too. */
export function SuggestField({ list, value, ...rest }) {
  const id = useId();
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  const before = settled.slice(0, settled.lastIndexOf(',') + 1);
  const names = useLoad((signal) => namesWith(list, settled.slice(before.length).replace(/\*$/, '').trim(), signal), [list, settled]);
  return html`<${Field} value=${value} list=${id} ...${rest} />
    <datalist id=${id}>${(names.value ?? []).map((name) => html`<option key=${name} value=${before + name} />`)}</datalist>`;
}
