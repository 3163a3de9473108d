// Figures for people. A figure that is not known is a dash.

/** @typedef {number | null | undefined} Figure */

const UNKNOWN = '–';
const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat('en', { maximumSignificantDigits: 3, notation: 'compact' });
const ROUGH = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });

/** @param {Figure} n */
export const count = n => (typeof n === 'number' ? WHOLE.format(n) : UNKNOWN);

/** @param {Figure} n */
export const short = n => (typeof n === 'number' ? SHORT.format(n) : UNKNOWN);

/** @param {Figure} share from 0 to 1 */
export const percent = share => (typeof share === 'number' ? `${ROUGH.format(100 * share)} %` : UNKNOWN);

/** @param {number} n @param {string} one @param {string} [many] */
export const counted = (n, one, many = `${one}s`) => `${count(n)} ${n === 1 ? one : many}`;

/** @param {Figure} n */
export function bytes(n) {
  if (typeof n !== 'number') return UNKNOWN;
  const power = Math.min(5, Math.floor(Math.log2(Math.max(1, n)) / 10));
  const size = n / 1024 ** power;
  return `${size.toFixed(power > 0 && size < 10 ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][power]}`;
}

/** A latency. @param {Figure} ms */
export function millis(ms) {
  if (typeof ms !== 'number') return UNKNOWN;
  return Math.abs(ms) < 1000 ? `${ROUGH.format(ms)} ms` : `${ROUGH.format(ms / 1000)} s`;
}

/** A time of seconds or more. @param {Figure} ms */
export function span(ms) {
  if (typeof ms !== 'number') return UNKNOWN;
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} days`;
}

/** A time of day, in the reader's zone. @param {number} ms since 1970 */
export const clock = ms => new Date(ms).toLocaleTimeString('en-GB');

/** Some names, and the number of the others. @param {string[]} all */
export const names = all => all.slice(0, 6).join(', ') + (all.length > 6 ? ` and ${all.length - 6} more` : '');

/** Orders n2 before n10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;
