import { expect, test } from 'vitest';
import { DEFAULT_POLL } from '../../../../src/core/steps/step.ts';
import { LOOKS_MS, looksWithin } from '../../../../src/providers/google/reads/observing.ts';

test.each([
  [{}, LOOKS_MS],
  [{ maxWaitSecs: 2 }, [0, 1_000]],
  [{ maxWaitSecs: 0 }, [0]],
  [{ maxAttempts: 3 }, [0, 1_000, 3_000]],
  [{ maxAttempts: 2, maxWaitSecs: 30 }, [0, 1_000]],
])("a step's reads stop at its limit of %j", (bound, looks) => {
  expect(looksWithin(LOOKS_MS, { ...DEFAULT_POLL, ...bound })).toEqual(looks);
});
