// The JSON API of the admin port: docs/reference/api.md.

/**
 * A part of an answer that may be old or withheld.
 * @template T
 * @typedef {{value: T | null, 'age-ms': number, error: string | null}} Section
 */

/**
 * @typedef {{'age-ms': number, version: string, console: string | null, ready: boolean, 'up-ms': number,
 *   'disk-free-bytes': number, 'data-bytes': number, 'memory-bytes': number, clients: number,
 *   'requests-per-second': number, 'cpu-ms': number | null, 'gc-pause-ms': number | null,
 *   errors: Record<string, number> | null}} Report
 * @typedef {{'time-ms': number, about: 'member' | 'alarm', tone: import('./parts.js').Tone, what: string}} Change
 * @typedef {{name: string, region: string, zone: string, state: string, condition: string, reach: 'up' | 'down',
 *   'since-ms': number | null, leads: number, 'lag-entries': number, 'clock-offset-ms': number | null,
 *   commit: string | null, report: Report | null}} Member
 * @typedef {{severity: 'critical' | 'warning' | 'notice', what: string, advice: string}} Finding
 * @typedef {{node: string, cluster: string | null, controller: string | null, 'hears-majority': boolean,
 *   status: 'healthy' | 'degraded' | 'unavailable', findings: Finding[], nodes: Member[], partitions: number,
 *   lab: boolean, 'time-ms': number, events: Change[]}} Overview
 * @typedef {{name: string, state: string, options: string[], leaderless: boolean, ranged: boolean}} Table
 */

/**
 * One of the console's pages.
 * @typedef {object} Page
 * @property {string} title
 * @property {number} everyMs the interval of `load`
 * @property {() => Promise<unknown>} load
 * @property {() => import('./dom.js').Child} render
 * @property {() => void} [draw] fills the charts that `render` has made room for
 * @property {(action: string, value: string) => unknown} [act] takes a click on, or a change of, a `data-action`
 */

/** Longer than a node takes to say that it is busy. */
const TIMEOUT_MS = 4000;

/** The node has answered, but not with data. */
export class Refusal extends Error {
  /** @param {number} status @param {string} why */
  constructor(status, why) {
    super(why);
    this.status = status;
  }
}

/**
 * @param {string} path behind api/v1/
 * @param {string} [body] makes the request a POST
 * @returns {Promise<unknown>}
 */
export async function ask(path, body) {
  // Not relative to the page's address, which may hold a login.
  const address = `${location.origin}${location.pathname}api/v1/${path}`;
  const response = await fetch(address, { method: body ? 'POST' : 'GET', body, signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (response.ok) return response.json();
  const isJson = response.headers.get('Content-Type') === 'application/json';
  throw new Refusal(response.status, isJson ? (await response.json()).error : await response.text());
}

/**
 * The last answer to a path, which stays while no newer one comes.
 * @template T
 */
export class Feed {
  /** @type {T | null} */
  value = null;

  /** Why the last request has failed. @type {string | null} */
  error = null;

  /** True if that is the node's word, and not its silence. */
  isRefused = false;

  /** True if the node has answered that it has met a bug. */
  isBug = false;

  #valueMs = 0;
  #askedMs = -Infinity;

  /** @param {string} path @param {number} [everyMs] the least time between two requests */
  constructor(path, everyMs = 0) {
    this.path = path;
    this.everyMs = everyMs;
  }

  get ageMs() {
    return performance.now() - this.#valueMs;
  }

  async load() {
    if (performance.now() - this.#askedMs < this.everyMs) return;
    this.#askedMs = performance.now();
    try {
      this.value = /** @type {T} */ (await ask(this.path));
      this.#valueMs = performance.now();
      this.error = null;
    } catch (failure) {
      this.isRefused = failure instanceof Refusal && failure.status < 500;
      this.isBug = failure instanceof Refusal && failure.status === 500;
      if (this.isRefused) this.value = null;
      this.error = failure instanceof Refusal ? failure.message : 'the node does not answer';
    }
  }
}

/** @type {Feed<Overview>} */
export const cluster = new Feed('overview');

/** @type {Feed<{tables: Table[]}>} */
export const catalog = new Feed('tables', 5000);

/** The tables, `default` first. */
export function tables() {
  return (catalog.value?.tables ?? []).toSorted((a, b) => Number(b.name === 'default') - Number(a.name === 'default'));
}
