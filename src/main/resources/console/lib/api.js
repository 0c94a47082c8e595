// Requests to the broker that serves the console. A failure is an ApiError with the broker's error message.

import { prefixed } from './prefix.js';
import { askForLogin, SESSION } from './session.js';

const PATIENCE_MS = 30_000;
const GATEWAY_ERRORS = [502, 503, 504];
const OUTCOME_UNKNOWN = 'The outcome is unknown: the change may still take effect. Reload the page once the cluster is healthy to find out.';

/** Whether a request of this page has succeeded, which means that the user had access. */
let served = false;

export class ApiError extends Error {
  /** @param status the HTTP status; 0 if the broker was unreachable */
  constructor(message, status, code, details) {
    super(message);
    this.status = status;
    this.code = code;
    this.details = details;
  }
}

/**
 * Like `fetch`, also through a reverse proxy. The proxy's error page for a broker that it cannot reach is a network error. The broker needs the
 * page's host to recognize a same-origin request: a proxy may replace Host, and browsers send no Sec-Fetch-Site over plain HTTP.
 */
export async function fetchFromBroker(target, options) {
  const response = await fetch(prefixed(target), { ...options, headers: { ...options.headers, 'X-Forwarded-Host': location.host } });
  if (GATEWAY_ERRORS.includes(response.status) && !response.headers.get('Content-Type')?.includes('json')) {
    throw new TypeError(`The proxy returned HTTP ${response.status}.`);
  }
  return response;
}

/** `/path?a=1` with the parameters that have a value. */
export function url(path, query = {}) {
  const parameters = new URLSearchParams();
  for (const [name, values] of Object.entries(query)) {
    for (const value of [values].flat()) if (value !== undefined && value !== null && value !== '' && value !== false) parameters.append(name, value);
  }
  const text = parameters.toString();
  return text ? `${path}?${text}` : path;
}

/** A path with its parameters encoded: path`/admin/topics/${name}`. */
export function path(strings, ...values) {
  return strings.reduce((made, piece, index) => made + encodeURIComponent(values[index - 1]) + piece);
}

export const get = (target, query, signal) => request('GET', url(target, query), undefined, signal);
export const post = (target, body, query) => request('POST', url(target, query), body);
export const patch = (target, body, query) => request('PATCH', url(target, query), body);
export const put = (target, body, query) => request('PUT', url(target, query), body);
/** Posts JSON with a specific media type, such as that of records. Pass a string to preserve the precision of numbers. */
export const postAs = (mediaType, target, body) => request('POST', target, body, undefined, mediaType);
export const remove = (target, query) => request('DELETE', url(target, query));

async function request(method, target, body, signal, mediaType = 'application/json') {
  const deadline = AbortSignal.timeout(PATIENCE_MS);
  const options = { method, headers: { Accept: 'application/json' }, signal: signal ? AbortSignal.any([signal, deadline]) : deadline };
  if (body !== undefined) {
    options.headers['Content-Type'] = mediaType;
    options.body = typeof body === 'string' ? body : JSON.stringify(body);
  }
  let response;
  let text;
  try {
    response = await fetchFromBroker(target, options);
    text = await response.text();
  } catch (failure) {
    if (signal?.aborted) throw failure;
    const why = deadline.aborted ? `did not respond within ${PATIENCE_MS / 1000} s` : 'is unreachable';
    const changes = method !== 'GET' && target !== SESSION && !target.includes('dry_run=true');
    throw new ApiError(`The broker ${why}. Check that it is running.${changes ? ` ${OUTCOME_UNKNOWN}` : ''}`, 0, 0);
  }
  let json;
  try {
    json = text ? JSON.parse(text) : null;
  } catch {
    throw new ApiError(`The broker returned HTTP ${response.status} with a body that is not valid JSON.`, response.status, 0);
  }
  if (response.status === 401 && target !== SESSION) askForLogin(served);
  served ||= response.ok && target !== SESSION;
  if (!response.ok) {
    throw new ApiError(json?.detail ?? json?.message ?? `The broker returned HTTP ${response.status}.`, response.status, json?.error_code ?? 0, json);
  }
  return json;
}
