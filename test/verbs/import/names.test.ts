import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { nameSteps } from '../../../src/verbs/import/names.ts';
import { awkwardText } from '../../support/awkward-text.ts';

it('names are unique, plain, and do not depend on the order', async () => {
  const draft = fc.record({
    key: fc.string(),
    names: fc.array(fc.oneof(awkwardText, fc.constantFrom('folder a', 'folder b')), { minLength: 1, maxLength: 3 }),
  });
  await fc.assert(
    fc.property(fc.uniqueArray(draft, { selector: ({ key }) => key, maxLength: 12 }), (drafts) => {
      const names = nameSteps(drafts);
      expect(new Set(names.values()).size).toBe(drafts.length);
      for (const name of names.values()) expect(name).toMatch(/^[a-z0-9_]{1,80}$/);
      expect(nameSteps(drafts.toReversed())).toEqual(names);
    }),
  );
});
