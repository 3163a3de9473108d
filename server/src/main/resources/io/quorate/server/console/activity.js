// What waits and what is slow: transactions, locks and requests.

import { Feed } from './api.js';
import { h } from './dom.js';
import { clock, count, millis, span } from './format.js';
import { badge, card, literal, quiet, section, table } from './parts.js';

/** @import {Section} from './api.js' */
/**
 * @typedef {{id: string, partition: string, state: string, 'age-ms': number, 'waits-for': string, keys: string[]}} Transaction
 * @typedef {{name: string, token: number, 'remaining-ms': number, waiting: number}} Lock
 * @typedef {{node: string, 'time-ms': number, 'duration-ms': number, request: string, client: string}} Slow
 */

const ROWS_MAX = 10;

/** @type {Feed<{transactions: Section<Transaction[]>, locks: Section<Lock[]>, 'slow-requests': Section<Slow[]>}>} */
export const activity = new Feed('activity', 4500);

/**
 * @template T
 * @param {string} none @param {string[]} heads @param {(entry: T) => import('./dom.js').Child[]} row @param {string} command
 * @returns {(all: T[]) => import('./dom.js').Child}
 */
const listing = (none, heads, row, command) => all => (all.length === 0 ? quiet(none) : [
  table(heads, all.slice(0, ROWS_MAX).map(row)), all.length > ROWS_MAX && quiet([literal(command), ' lists more.'])]);

const transactions = listing('No transaction waits.', ['State', '#Age', 'Keys', 'Waits for'], (/** @type {Transaction} */ each) => [
  [badge(each.state === 'in-doubt' ? 'critical' : 'warning', each.state), h('small', {}, ` ${each.id} in ${each.partition}`)],
  millis(each['age-ms']), literal(each.keys.join(' ')), h('span.words', {}, each['waits-for'])], 'TRANSACTIONS');

const locks = listing('No lock is held.', ['Lock', '#Token', '#Lease left', '#Waiting'], (/** @type {Lock} */ each) => [
  literal(each.name), `${each.token}`, span(each['remaining-ms']), count(each.waiting)], 'LOCKS');

const slow = listing('No request was slow.', ['Time', 'Node', '#Ran for', 'Request', 'Client'], (/** @type {Slow} */ each) => [
  clock(each['time-ms']), each.node, millis(each['duration-ms']), literal(each.request), each.client || 'forwarded'], 'SLOWLOG GET');

export function activityCards() {
  return [
    h('div.columns.even', { 'data-key': 'waits' },
      card('Waiting transactions', null, section(activity, activity.value?.transactions, transactions)),
      card('Locks', 'database 0', section(activity, activity.value?.locks, locks))),
    card('Slow requests', 'of all nodes', section(activity, activity.value?.['slow-requests'], slow)),
  ];
}
