import { expect, test } from 'vitest';
import { REMEDIES } from '../../../src/core/codes/remedies.ts';
import { RETIRED_CODES } from '../../../src/core/codes/retired.ts';
import { CODES } from '../../../src/core/diagnostics.ts';
import { runInfra } from '../../support/program/cli-host.ts';

test('every code has a remedy, and explain prints it', async () => {
  expect(Object.keys(REMEDIES).sort()).toEqual(Object.keys({ ...CODES, ...RETIRED_CODES }).sort());
  expect(Object.values(REMEDIES).filter((remedy) => !/^[A-Z].{10,}\.$/.test(remedy))).toEqual([]);
  expect((await runInfra(['explain', 'LOCK_STALE'])).stdout).toContain(`Remedy: ${REMEDIES.LOCK_STALE}`);
});
