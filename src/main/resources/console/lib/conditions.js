// Distinguishes search text from expressions.

const NAMES = 'key|value|key_text|value_text|headers|partition|offset|timestamp|size';
/** A record variable followed by an operator or a field access, or a call of has(). */
const EXPRESSION = new RegExp(`(^|[^\\w."'])((${NAMES})\\s*(\\.\\s*[A-Za-z_]|\\[|[=!<>]=|[<>]|in\\b)|has\\s*\\()|\\bin\\s+(${NAMES})\\b`);

/** Any comparison or logical operator, so that a misspelled variable is reported instead of being searched for as text. */
const COMPARISON = /[\w\])"']\s*(==|!=|>=|<=|&&|\|\|)\s*[\w"'(!-]/;

/** Whether the input looks like an expression. The user can override the result. */
export const isExpression = (text) => EXPRESSION.test(text) || COMPARISON.test(text);
