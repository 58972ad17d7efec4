import { expect, test } from 'vitest';
import { shortHash } from '../../src/core/news/findings.ts';
import { memoryIn, memoryText, NO_MEMORY } from '../../src/forge/issue-memory.ts';

const memoryOf = (length: number) => ({
  ...NO_MEMORY,
  findings: Array.from({ length }, (_, at) => ({ hash: shortHash(at), name: `--> ${at}`, reads: ['topics'] })),
});

test('the memory survives an edit in the browser, and a damaged one is none', () => {
  const { text } = memoryText(memoryOf(3));
  expect(memoryIn(`Report${text}\nMine.`.replaceAll('\n', '\r\n'))).toEqual(memoryOf(3));
  expect(memoryIn(text.replace(/: .{8}/, ': '))).toBeNull();
});

test.each([
  [4000, false],
  [6000, true],
])('%i findings fit into an issue, or those that do not are counted', (length, isCut) => {
  const { text, forgotten } = memoryText(memoryOf(length));
  expect(text.length).toBeLessThan(60_000);
  expect(forgotten > 0).toBe(isCut);
  expect(memoryIn(text)?.findings).toHaveLength(length - forgotten);
});

test('without room for all authors, the newest stay', () => {
  const findings = memoryOf(1000).findings.map((one, at) => {
    const time = new Date(at * 31_415_927).toISOString();
    return { ...one, authors: [{ who: shortHash('who', at), via: null, time, method: 'insert', tool: null }] };
  });
  const kept = memoryIn(memoryText({ ...NO_MEMORY, findings }).text)?.findings.map(({ authors }) => authors);
  expect(kept?.[0]).toBeUndefined();
  expect(kept?.slice(700)).toEqual(findings.slice(700).map(({ authors }) => authors));
});
