// Markup in JavaScript without a build step: htm's tagged templates, bound to Preact.
//
//   html`<button class="primary" disabled=${busy} onClick=${go}>${label}</button>`
//   html`<${Badge} tone="bad" ...${rest}>late<//>`
//
// Beyond htm: a line break inside a text is one space, null and undefined are empty inside a quoted attribute,
// bidirectional control characters are escaped, and an unclosed element is an error.
import htm from '../vendor/htm.js';
import { h, Fragment } from '../vendor/preact.js';

const HOLE = '\u0000';
const QUOTED_HOLE = '\u0001';
/* eslint-disable no-control-regex -- The placeholders are control characters. */
const HOLES = /[\u0000\u0001]/g;
const LINE_BREAK_IN_TEXT = /(?<=[^\s>\u0000])\s*\n\s*(?=[^\s<\u0000])/g;
/* eslint-enable no-control-regex */

const templates = new WeakMap();
const evaluate = htm.bind(element);

/** Returns the elements of a template: one element, a fragment, or text. */
export function html(strings, ...values) {
  if (!templates.has(strings)) templates.set(strings, prepare(strings));
  const { parts, quoted } = templates.get(strings);
  const { roots } = evaluate(parts, ...values.map((value, index) => (quoted[index] ? value ?? '' : value)));
  if (!roots) throw new SyntaxError(`Unbalanced tags in the template: ${strings.join('${}').trim().slice(0, 120)}`);
  return roots.length === 1 ? roots[0] : h(Fragment, null, ...roots);
}

/** Encloses a template in a nameless element, which is the result only if all other elements are closed. */
function prepare(strings) {
  const source = `<>${strings.join(HOLE)}</>`
    .replace(LINE_BREAK_IN_TEXT, ' ')
    .replace(/="[^"]*"/g, (value) => value.replaceAll(HOLE, QUOTED_HOLE));
  return { parts: source.split(HOLES), quoted: (source.match(HOLES) ?? []).map((hole) => hole === QUOTED_HOLE) };
}

function element(tag, props, ...children) {
  this[0] = 3; // Turns off htm's cache of static elements, so that every render creates its own.
  const escaped = children.map(escapeBidi);
  return tag === '' ? { roots: escaped } : h(tag, props, ...escaped);
}

/** Escapes bidirectional control characters, which could make a value look like a different one. */
function escapeBidi(value) {
  return typeof value === 'string'
    ? value.replace(/[\u202a-\u202e\u2066-\u2069]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16)}`)
    : value;
}
