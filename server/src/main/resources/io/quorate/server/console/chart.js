// Line charts over time. Lines differ in their dashes, too.

import { h } from './dom.js';
import { clock } from './format.js';
import uPlot from './uplot.js';

/** @typedef {{label: string, values: (number | null)[], colour: number}} Line */

const DASHES = [[], [7, 4], [2, 3], [10, 3, 2, 3]];
const COLOURS = 6;

/** @type {Map<string, {plot: uPlot, look: string, range: [number, number]}>} */
const charts = new Map();

/** The room for a chart. @param {string} id @param {string} words for those who do not see it */
export const chart = (id, words) => h('div.chart', { 'data-chart': id, role: 'img', 'aria-label': words });

/**
 * @param {string} id that of a room
 * @param {number[]} times seconds since 1970
 * @param {Line[]} lines
 * @param {{range: [number, number], format: (n: number | null) => string, isFromZero: boolean}} scale
 */
export function draw(id, times, lines, scale) {
  const room = document.querySelector(`[data-chart="${id}"]`);
  if (!(room instanceof HTMLElement)) return;
  const look = [room.clientWidth, getComputedStyle(room).color, ...lines.map(line => line.label)].join();
  let known = charts.get(id);
  if (!known || known.look !== look || known.plot.root.parentNode !== room) {
    known?.plot.destroy();
    const range = () => charts.get(id)?.range ?? scale.range;
    known = { plot: new uPlot(options(room, lines, { ...scale, range }), [[]], room), look, range: scale.range };
    charts.set(id, known);
  }
  known.range = scale.range;
  known.plot.setData([times, ...lines.map(line => line.values)]);
}

/**
 * @param {HTMLElement} room
 * @param {Line[]} lines
 * @param {{range: () => [number, number], format: (n: number | null) => string, isFromZero: boolean}} scale
 * @returns {uPlot.Options}
 */
function options(room, lines, { range, format, isFromZero }) {
  // The canvas knows no variables, so an element resolves each to the colour of the present theme.
  const colour = (/** @type {string} */ name) => {
    const probe = room.appendChild(h(`span.${name}`));
    const found = getComputedStyle(probe).color;
    probe.remove();
    return found;
  };
  const axis = { stroke: colour('quiet'), font: '11px system-ui, sans-serif', ticks: { show: false } };
  return {
    width: room.clientWidth,
    height: 140,
    padding: [8, 16, 0, 0],
    cursor: { drag: { x: false, y: false }, y: false },
    scales: {
      x: { range },
      y: isFromZero ? { range: (_, __, max) => [0, max > 0 ? max * 1.15 : 1] } : {},
    },
    axes: [
      { ...axis, grid: { show: false }, size: 24, space: 52,
        values: (_, ticks, __, ___, step) => ticks.map(t => clock(1000 * t).slice(0, step < 60 ? 8 : 5)) },
      { ...axis, grid: { stroke: colour('rule'), width: 1 }, size: 54, space: 28, values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      { label: 'time', value: (_, t) => (t ? clock(1000 * t) : '') },
      ...lines.map((line, i) => {
        const stroke = colour(`line-${line.colour % COLOURS}`);
        return {
          label: line.label, stroke, width: 2, dash: DASHES[i % DASHES.length], points: { size: 3, space: 5, fill: stroke },
          fill: lines.length === 1 ? stroke.replace(')', ', 0.12)') : undefined,
          value: (/** @type {uPlot} */ _, /** @type {number | null} */ n) => (n === null ? '' : format(n)),
        };
      }),
    ],
  };
}
