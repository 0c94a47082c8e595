// Distinguishes search text from expressions, and splits expressions into conditions.

const NAMES = 'key|value|key_text|value_text|headers|partition|offset|timestamp|size';
/** A record variable followed by an operator or a field access, or a call of has(). */
const EXPRESSION = new RegExp(`(^|[^\\w."'])((${NAMES})\\s*(\\.\\s*[A-Za-z_]|\\[|[=!<>]=|[<>]|in\\b)|has\\s*\\()|\\bin\\s+(${NAMES})\\b`);

/** Any comparison or logical operator, so that a misspelled variable is reported instead of being searched for as text. */
const COMPARISON = /[\w\])"']\s*(==|!=|>=|<=|&&|\|\|)\s*[\w"'(!-]/;

/** Whether the input looks like an expression. The user can override the result. */
export const isExpression = (text) => EXPRESSION.test(text) || COMPARISON.test(text);

/** Splits an expression at each && that is outside brackets and strings. */
export function conditions(filter = '') {
  const parts = [];
  let depth = 0;
  let quote = '';
  let from = 0;
  let single = false; // An || or ? outside of brackets makes it one condition.
  for (let at = 0; at < filter.length; at++) {
    const each = filter[at];
    if (quote) {
      if (each === '\\') at++;
      else if (each === quote) quote = '';
    } else if (each === '"' || each === "'") quote = each;
    else if ('([{'.includes(each)) depth++;
    else if (')]}'.includes(each)) depth--;
    else if (depth === 0 && (each === '?' || filter.startsWith('||', at))) single = true;
    else if (depth === 0 && filter.startsWith('&&', at)) {
      parts.push(filter.slice(from, at));
      from = ++at + 1;
    }
  }
  parts.push(filter.slice(from));
  const all = (single ? [filter] : parts).map((part) => part.trim()).filter(Boolean);
  return all;
}

const LOOSE = /\|\||\?/;

/** Joins conditions with &&. */
export const allOf = (parts) => parts.filter(Boolean).map((part) => (parts.length > 1 && LOOSE.test(part) && !/^\(.*\)$/.test(part) ? `(${part})` : part)).join(' && ');
