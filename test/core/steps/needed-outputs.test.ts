import { expect, test } from 'vitest';
import type { OutputsRow } from '../../../src/core/log/stack-rows.ts';
import {
  isUnreadAddress,
  neededFromPlan,
  outputsReadBy,
  publishedSources,
  uncheckedIn,
  unreadAddress,
} from '../../../src/core/steps/needed-outputs.ts';
import { NO_SOURCES, placedAt } from '../../../src/core/steps/result-sources.ts';
import { combinePlaybooks } from '../../../src/core/steps/step.ts';
import { outputNamed, playbookNamed } from '../support/playbooks.ts';

test('a stack of the same plan hands on its values, but no secret and no output of a skipped step', () => {
  const { outputs } = neededFromPlan([
    outputNamed('id', { value: 7, after: ['project'] }),
    outputNamed('key', { isSecret: true }),
    outputNamed('url', { needsSkipped: true }),
  ]);
  expect(Object.fromEntries(outputs)).toEqual({
    id: { kind: 'value', value: 7, after: ['project'], sources: NO_SOURCES },
    key: { kind: 'secret' },
    url: { kind: 'skipped' },
  });
});

test("a published output comes from its parts' resources, or else from those of the whole", () => {
  const row: Partial<OutputsRow> = {
    resources: { id: ['urn:a'], map: ['urn:stale'] },
    parts: [{ path: ['map', 'key'], resources: ['urn:b'] }],
  };
  const sourcesOf = (name: string) => publishedSources(row as OutputsRow, name);
  expect(sourcesOf('id')).toEqual({ steps: [], urns: ['urn:a'] });
  expect(sourcesOf('map')).toEqual(placedAt(['key'], { steps: [], urns: ['urn:b'] }));
  expect(sourcesOf('literal')).toEqual(NO_SOURCES);
});

test('the address of an unread output is that of no step', () => {
  expect([unreadAddress('net'), 'stack', 'stack_net'].map(isUnreadAddress)).toEqual([true, false, false]);
});

test('unchecked steps are counted over all playbooks', () => {
  const parts = [playbookNamed('b', []), playbookNamed('c', [], { unchecked: 3 })];
  expect(uncheckedIn(combinePlaybooks(playbookNamed('a', [], { unchecked: 2 }), parts))).toBe(5);
});

test('only the outputs of stacks that are not selected are read from the log, each once', () => {
  const outputsRead = ['net', 'org'].map((stack) => ({ stack, name: 'id' }));
  const both = combinePlaybooks(playbookNamed('a', [], { outputsRead }), [playbookNamed('b', [], { outputsRead })]);
  expect(outputsReadBy({ ...both, selectedStacks: new Set(['net']) })).toEqual([{ stack: 'org', name: 'id' }]);
});
