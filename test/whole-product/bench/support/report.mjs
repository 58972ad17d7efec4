/**
 * A suite returns one figure for each thing that it measures.
 *
 * @typedef {object} Figure
 * @property {string} name
 * @property {number} value
 * @property {string} unit
 * @property {number} [ratio] The value divided by that of `against`.
 * @property {string} [against] What the suite compared it with, such as `node -e 0`.
 * @property {number} [memory] The peak resident set in MB.
 * @property {string} [note]
 * @property {{ value?: number, ratio?: number, memory?: number, ofOther?: number }} [atMost] The targets.
 *   `ofOther` bounds the value divided by that of the `--against` checkout.
 */
import { round } from './measure.mjs';

/** The bound of a plan without policies. Smaller differences are noise. */
export const NO_SLOWER = { ofOther: 1.05 };

/** Adds the other checkout's figure, and a verdict for each target. */
export function judge({ atMost = {}, ...figure }, other) {
  const measured = { ...figure, ofOther: other && figure.value / other.value };
  const units = { value: figure.unit, ratio: `x ${figure.against}`, memory: 'MB', ofOther: 'x the other checkout' };
  const targets = Object.entries(atMost).map(([key, limit]) => {
    const target = `at most ${round(limit)} ${units[key]}`;
    const value = measured[key] ?? null;
    if (value === null) return { target, verdict: 'not measured' };
    return { target, value: round(value), verdict: value <= limit ? 'met' : 'missed' };
  });
  return { ...figure, other, targets };
}

export function linesOf({ suite, name, value, other, targets, ...rest }) {
  return [
    `${suite}: ${name}: ${textOf({ value, ...rest })}`,
    ...(other === undefined ? [] : [`  ${(value / other.value).toFixed(2)} x the other checkout's ${textOf(other)}`]),
    ...targets.map((one) => `  ${one.verdict}: ${one.target}${one.value === undefined ? '' : ` (${one.value})`}`),
  ];
}

export function summaryOf(figures) {
  const verdicts = figures.flatMap(({ targets }) => targets.map(({ verdict }) => verdict));
  const count = (verdict) => `${verdicts.filter((one) => one === verdict).length} ${verdict}`;
  return `targets: ${['met', 'missed', 'not measured'].map(count).join(', ')}`;
}

function textOf({ value, unit, ratio, against, memory, note }) {
  const parts = [`${value} ${unit}`, ratio && `${ratio} x ${against}`, memory && `${memory} MB`];
  return [parts.filter(Boolean).join(', '), note].filter(Boolean).join('; ');
}
