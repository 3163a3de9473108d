// Parts that several pages have. A state always has a sign and a word beside its colour.

import { h } from './dom.js';
import { span } from './format.js';

/** @import {Child} from './dom.js' */
/** @import {Feed, Section} from './api.js' */
/** @typedef {'good' | 'warning' | 'critical' | 'notice'} Tone */

const SIGNS = { good: '✓', warning: '!', critical: '✕', notice: 'i' };

/** @param {Tone} tone */
export const sign = tone => h(`span.sign.${tone}`, { 'aria-hidden': 'true' }, SIGNS[tone]);

/** @param {Tone} tone @param {string} words */
export const badge = (tone, words) => h(`span.badge.${tone}`, {}, sign(tone), words);

/** @param {Child} words */
export const quiet = words => h('p.quiet', {}, words);

/** A key or another text of a user. @param {string | null} text */
export const literal = text => h('code', {}, text);

/** @param {string} title @param {Child} beside stands at the other end of the title's line @param {...Child} content */
export function card(title, beside, ...content) {
  return h('section.card', { 'data-key': title, 'aria-label': title },
    h('div.head', {}, h('h2', {}, title), h('div.beside', {}, beside)), ...content);
}

/** @param {string} label @param {Child} value @param {Child} [note] */
export const figure = (label, value, note) =>
  h('div.figure', {}, h('dt', {}, label), h('dd', {}, value), note ? h('dd.note', {}, note) : null);

/**
 * @param {string[]} heads one that begins with `#` is that of numbers
 * @param {Child[][]} rows
 * @param {(row: number) => string} [classOf]
 */
export function table(heads, rows, classOf = () => '') {
  const kind = (/** @type {number} */ column) => (heads[column]?.startsWith('#') ? '.number' : '');
  return h('div.scroll', {}, h('table', {},
    h('thead', {}, h('tr', {}, heads.map((head, i) => h(`th${kind(i)}`, { scope: 'col' }, head.replace(/^#/, ''))))),
    h('tbody', {}, rows.map((cells, row) =>
      h(`tr.${classOf(row)}`, {}, cells.map((cell, i) => h(`td${kind(i)}`, {}, cell)))))));
}

/** Buttons of which one is chosen. @param {string} action @param {string} label @param {string[]} all @param {string} chosen */
export function choice(action, label, all, chosen) {
  return h('div.choice', { role: 'group', 'aria-label': label }, all.map(value =>
    h('button', { 'data-action': action, value, 'aria-pressed': `${value === chosen}` }, value)));
}

/** Stands for the data of a feed that has none. @param {Feed<unknown>} feed */
export const missing = feed => quiet(feed.error ? `Not shown: ${feed.error}.` : 'Loading…');

/**
 * The content of a section, with a word about its age if it is old.
 * @template T
 * @param {Feed<unknown>} feed
 * @param {Section<T> | undefined} part
 * @param {(value: T) => Child} render
 * @returns {Child}
 */
export function section(feed, part, render) {
  if (!part) return missing(feed);
  if (part.value === null) return quiet(`Not shown: ${part.error}.`);
  const why = feed.error ?? part.error;
  const note = why && h('p.stale', {}, badge('warning', 'Stale'), ` ${span(part['age-ms'] + feed.ageMs)} old: ${why}.`);
  return h('div', {}, note, h('div', { 'data-key': 'content' }, render(part.value)));
}
