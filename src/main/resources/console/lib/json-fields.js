// Finds the fields in JSON text, which may be truncated, and their paths in filter syntax.

const TOKEN = /\s+|("(?:[^"\\]|\\.)*")|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)(?=[\s,\]}]|$)|(true|false|null)|([{}[\],:])/y;
const PLAIN_NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;
const RESERVED = new Set(['in', 'as', 'break', 'const', 'continue', 'else', 'false', 'for', 'function', 'if', 'import', 'let', 'loop', 'null', 'package', 'namespace', 'return', 'true', 'var', 'void', 'while']);

/** A path in filter syntax: value.customer["first name"][0]. */
export function pathText(root, path) {
  return path.reduce((text, part) => {
    if (typeof part === 'number') return `${text}[${part}]`;
    return PLAIN_NAME.test(part) && !RESERVED.has(part) ? `${text}.${part}` : `${text}[${JSON.stringify(part)}]`;
  }, root);
}

/** A JSON value as a filter literal. Integers beyond 64 bits become doubles. */
export function literal(raw) {
  if (raw.startsWith('"')) return JSON.stringify(JSON.parse(raw));
  if (!/^-?\d+$/.test(raw)) return raw;
  return BigInt.asIntN(64, BigInt(raw)) === BigInt(raw) ? raw : `${raw}.0`;
}

/** Calls `take(path, raw)` for each scalar value in document order, until the text ends, even if it is truncated. */
export function eachValue(text, take) {
  const open = []; // Objects as {name}, arrays as {index}.
  const path = () => open.map((each) => each.index ?? each.name);
  let name = null; // A string that may turn out to be the name of a field.
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < text.length) {
    const found = TOKEN.exec(text);
    if (!found) return;
    const [, string, number, word, mark] = found;
    const within = open.at(-1);
    const raw = string ?? number ?? word;
    if (raw !== undefined) {
      if (within && within.index === undefined && within.name === undefined) name = raw;
      else take(path(), raw);
    } else if (mark === ':') {
      if (!within || name === null) return;
      within.name = JSON.parse(name);
      name = null;
    } else if (mark === ',') {
      if (within?.index !== undefined) within.index += 1;
      else if (within) within.name = undefined;
    } else if (mark === '{') {
      open.push({ name: undefined });
    } else if (mark === '[') {
      open.push({ index: 0 });
    } else if (mark) {
      open.pop();
    }
  }
}

/** The most frequent fields of some JSON texts, in filter syntax. Fields inside arrays are omitted. */
export function commonFields(texts, root, most = 60) {
  const counts = new Map();
  for (const text of texts) {
    eachValue(text, (path) => {
      if (!path.length || path.some((part) => typeof part === 'number')) return;
      const field = pathText(root, path);
      counts.set(field, (counts.get(field) ?? 0) + 1);
    });
  }
  return [...counts].sort(([, one], [, other]) => other - one).slice(0, most).map(([field]) => field);
}
