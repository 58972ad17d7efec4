import { describe, expect, it } from 'vitest';
import { hintText } from '../../../src/core/command-hints.ts';
import { type EditEffect, effectTraits, effectWarnings } from '../../../src/providers/kit/edit-effects.ts';

const EFFECTS: readonly EditEffect[] = [
  { sort: 'restart', fields: ['tier', 'pools.disk'], consequence: 'ends all connections' },
  { sort: 'irreversible', fields: ['version'], holdsFor: ({ desired }) => desired === 2 },
  { sort: 'revision', fields: ['image'] },
];

function warningsOf(desired: number, ...paths: string[]): string[] {
  const edits = paths.map((path) => ({ path, desired, actual: 0 }));
  return effectWarnings(EFFECTS, edits, { before: {}, after: {} }).map(
    ({ code, detail }) => `${code}: ${hintText(detail)}`,
  );
}

describe('the effects of edits', () => {
  it('names all causes of one effect in one warning', () => {
    expect(warningsOf(1, 'tier', 'pools[a.b].disk.size')).toEqual([
      'INTERRUPTS: The change of tier, pools[a.b].disk.size ends all connections.',
    ]);
  });

  it('is silent on a similar name, a new element, a revision and a value that the rule excepts', () => {
    expect(warningsOf(1, 'tiers', 'pools[new]', 'image', 'version')).toEqual([]);
    expect(warningsOf(2, 'version')).toEqual(["IRREVERSIBLE: The change of version can't be undone."]);
  });

  it('words them for explain', () => {
    expect(['pools.disk.size', 'version', 'pools'].map((path) => effectTraits(EFFECTS, path))).toEqual([
      ['a change restarts it'],
      ["a change can't be undone in some cases"],
      [],
    ]);
  });
});
