// Formats and highlights JSON token by token. Numbers are never parsed, so 64-bit integers keep their precision.

const TOKEN = /\s+|("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)|(true|false|null)|([{}[\],])/y;
const INDENT = '  ';

/**
 * The indented text as a list of [kind, text], where kind is key, string, number, word, or '' for anything else. Null for invalid JSON, such as a
 * truncated value.
 */
export function layOut(text) {
  const pieces = [];
  let depth = 0;
  let opened = false; // whether an object or array has just been opened
  TOKEN.lastIndex = 0;
  const line = () => pieces.push(['', '\n' + INDENT.repeat(Math.max(0, depth))]);
  while (TOKEN.lastIndex < text.length) {
    const found = TOKEN.exec(text);
    if (!found) return null;
    const [whole, string, colon, number, word, mark] = found;
    if (!string && !number && !word && !mark) continue;
    if (mark === '}' || mark === ']') {
      depth--;
      if (!opened) line();
      pieces.push(['', whole]);
      opened = false;
      continue;
    }
    if (opened) line();
    opened = false;
    if (string) {
      pieces.push([colon ? 'key' : 'string', string]);
      if (colon) pieces.push(['', ': ']);
    } else if (number) {
      pieces.push(['number', number]);
    } else if (word) {
      pieces.push(['word', word]);
    } else {
      pieces.push(['', mark]);
      if (mark === ',') {
        line();
      } else {
        depth++;
        opened = true;
      }
    }
  }
  return depth === 0 ? pieces : null;
}

/** The parse error of a JSON text; empty if it is valid. */
export function jsonComplaint(text) {
  try {
    JSON.parse(text);
    return '';
  } catch (failure) {
    return failure.message;
  }
}
