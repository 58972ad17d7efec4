import { expect, test } from 'vitest';
import { authorTexts } from '../../../src/views/model/authors.ts';
import { withAbsentAuthorsOnce, withSharedLinesOnce } from '../../../src/views/model/shared-sentences.ts';
import { type Entry, entry, list, view } from '../../../src/views/model/view.ts';

const findings = (length: number, parts: Partial<Entry>) =>
  Array.from({ length }, (_, at) => entry(`finding-${at}`, { author: '', ...parts }));
const reportOf = (...entries: readonly Entry[]) => view({ sections: [list('Findings', 'bold', entries)] });
const UNLOGGED = { details: authorTexts({ changed_by: [] }, 0, 'month') };
const UNREAD = { details: authorTexts({ changed_by: null }, 0, 'month') };

test('the commoner cause of absent authors is counted, and the other stays with its findings', () => {
  const { sections, closing } = withAbsentAuthorsOnce(reportOf(...findings(40, UNLOGGED), ...findings(5, UNREAD)));
  expect(sections[0]?.entries.filter(({ details }) => details.length > 0)).toMatchObject(Array(5).fill(UNREAD));
  expect(closing).toEqual([expect.stringMatching(/40 findings .* in the last 30 days\.$/)]);
});

test('a few findings keep their lines', () => {
  const report = reportOf(...findings(3, { ...UNLOGGED, remarks: ['Locked.'] }));
  expect(withSharedLinesOnce(withAbsentAuthorsOnce(report))).toEqual(report);
});

test('a shared line covers only the neighbours that have it', () => {
  const ofAnn = { details: ['by ann'], remarks: ['Locked.'] };
  const report = reportOf(...findings(10, ofAnn), ...findings(1, { remarks: ['Locked.'] }), ...findings(1, ofAnn));
  const [section] = withSharedLinesOnce(report).sections;
  expect(section?.entries.map(({ details, remarks }) => [...details, ...remarks])).toEqual([
    ['this and the next 9: by ann', 'this and the next 11: Locked.'],
    ...Array(10).fill([]),
    ['by ann'],
  ]);
});
