import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';

const at = (line: number, file = 'p.yaml') => ({ file, line, column: 1 });
const error = (line: number, file?: string) => diagnostic('INVALID_VALUE', 'wrong', { source: at(line, file) });
const warning = (line: number) => ({ ...error(line), severity: 'warning' }) as const;
const linesOf = (findings: Findings) => findings.list().map(({ source }) => source?.line);

test('a repeated error is listed once but counted each time, and the list is in the order of the file', () => {
  const findings = new Findings();
  findings.push(warning(3));
  expect(findings.failed).toBe(false);
  for (const line of [2, 1, 2]) findings.push(error(line));
  findings.uncounted(() => findings.push(error(4)));
  expect([linesOf(findings), findings.reports, findings.failed]).toEqual([[1, 2, 3, 4], 3, true]);
});

test('a full list still takes the first error', () => {
  const findings = new Findings();
  for (let line = 1; line <= 1001; line++) findings.push(warning(line));
  for (const line of [2000, 2001]) findings.push(error(line));
  expect(linesOf(findings).slice(-3)).toEqual([999, 1000, 2000]);
});

test('tentative work leaves no trace, and gives null after an error', () => {
  const findings = new Findings();
  const tried = [warning(1), error(2)].map((found) =>
    findings.tentatively(() => {
      findings.push(found);
      return 'done';
    }),
  );
  expect([tried, findings.list(), findings.failed, findings.reports]).toEqual([['done', null], [], false, 0]);
});

test('a position in a module names the use that led there', () => {
  const findings = new Findings();
  const ofModule = findings.within(at(7), (file) => file === 'm.yaml');
  for (const file of ['m.yaml', 'p.yaml']) ofModule.push(error(1, file));
  const uses = findings.list().map(({ source }) => [source?.file, source?.usedAt]);
  expect(Object.fromEntries(uses)).toEqual({ 'm.yaml': at(7), 'p.yaml': undefined });
});

test('a copy has the findings so far, and keeps its later ones to itself', () => {
  const findings = new Findings();
  findings.push(error(1));
  const copy = findings.copy();
  copy.push(error(2));
  expect([linesOf(findings), linesOf(copy)]).toEqual([[1], [1, 2]]);
});
