// The partitions of a table as a heat map: a ring of slots, or ranges in the order of their keys.

import { h } from './dom.js';

/**
 * @typedef {object} Cell
 * @property {string} name
 * @property {number} firstSlot
 * @property {number} endSlot
 * @property {number | null} heat from 0 to 1; null if it is not known
 * @property {boolean} isTroubled
 * @property {boolean} isChosen
 * @property {boolean} isKin whether it has the leader of the chosen one
 * @property {string} words
 */

const SLOTS = 16_384;
const SHADES = 8;
const SIZE = 400;

/** @param {Cell} cell */
function classesOf(cell) {
  const shade = cell.heat === null ? 'unknown' : `heat-${Math.min(SHADES - 1, Math.ceil(cell.heat * (SHADES - 1)))}`;
  return `cell.${cell.isTroubled ? 'troubled' : shade}`;
}

/** @param {Cell} cell @param {string} path */
const shape = (cell, path) =>
  h(`path.${classesOf(cell)}`, { d: path, 'data-action': 'choose', 'data-value': cell.name }, h('title', {}, cell.words));

/** @param {number} slot @param {number} radius */
function point(slot, radius) {
  const angle = (2 * Math.PI * slot) / SLOTS;
  return `${(SIZE / 2 + radius * Math.sin(angle)).toFixed(2)} ${(SIZE / 2 - radius * Math.cos(angle)).toFixed(2)}`;
}

/** In two halves, because one arc cannot be a whole circle. @param {Cell} cell @param {number} inner @param {number} outer */
function arc({ firstSlot: from, endSlot: to }, inner, outer) {
  const middle = (from + to) / 2;
  const bow = (/** @type {number} */ r, /** @type {number} */ way, /** @type {number} */ slot) => `A${r} ${r} 0 0 ${way} ${point(slot, r)}`;
  return `M${point(from, outer)}${bow(outer, 1, middle)}${bow(outer, 1, to)}L${point(to, inner)}${bow(inner, 0, middle)}${bow(inner, 0, from)}Z`;
}

/** @param {string} kind @param {Cell[]} cells @param {number} height @param {import('./dom.js').Child[]} content */
function picture(kind, cells, height, ...content) {
  return h(`svg.map.${kind}.${cells.length > 256 ? 'dense' : ''}`,
    { viewBox: `0 0 ${SIZE} ${height}`, tabindex: 0, role: 'application', 'data-arrows': 'step', 'data-key': 'map',
      'aria-label': 'Heat map of the partitions. The arrow keys choose one.' },
    h('defs', {}, h('pattern', { id: 'hatch', width: 6, height: 6, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
      h('rect.hatch', { width: 3, height: 6 }))),
    ...content);
}

/** @param {Cell[]} cells @param {string} total @param {string} unit */
export function ring(cells, total, unit) {
  return picture('ring', cells, SIZE,
    h('g', {}, cells.map(cell => shape(cell, arc(cell, 128, 192)))),
    h('g', {}, cells.filter(cell => cell.isKin).map(cell => h('path.kin', { d: arc(cell, 117, 123) }))),
    h('g', {}, cells.filter(cell => cell.isChosen).map(cell => h('path.chosen', { d: arc(cell, 128, 192) }))),
    h('text.total', { x: SIZE / 2, y: SIZE / 2 }, total),
    h('text.unit', { x: SIZE / 2, y: SIZE / 2 + 24 }, unit));
}

/** @param {Cell[]} cells in the order of their keys */
export function ranges(cells) {
  const columns = Math.min(cells.length, Math.max(8, Math.ceil(Math.sqrt(1.5 * cells.length))));
  const width = (SIZE - 4) / columns;
  const height = Math.min(width, 64);
  const box = (/** @type {number} */ i, /** @type {number} */ top, /** @type {number} */ bottom) =>
    `M${2 + (i % columns) * width} ${2 + (Math.floor(i / columns) + top) * height}h${width}v${(bottom - top) * height}h${-width}Z`;
  return picture('ranges', cells, Math.ceil(cells.length / columns) * height + 4,
    h('g', {}, cells.map((cell, i) => shape(cell, box(i, 0, 0.82)))),
    h('g', {}, cells.map((cell, i) => cell.isKin && h('path.kin', { d: box(i, 0.86, 0.93) }))),
    h('g', {}, cells.map((cell, i) => cell.isChosen && h('path.chosen', { d: box(i, 0, 0.82) }))));
}

/** @param {string} highest @param {boolean} hasLeaders */
export function legend(highest, hasLeaders) {
  return h('p.legend', {},
    hasLeaders && h('span', {}, '0 ', Array.from({ length: SHADES }, (_, i) => h(`i.heat-${i}`)), ` ${highest}`),
    h('span', {}, h('i.troubled'), hasLeaders ? ' no leader answers' : ' a replica is down'),
    hasLeaders && h('span', {}, h('i.kin'), ' same leader'));
}
