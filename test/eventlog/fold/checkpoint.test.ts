import { appendFile, readdir, readFile, writeFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RowBody } from '../../../src/eventlog/event-log.ts';
import { casesOf } from '../../support/soak.ts';
import { forgePrefix, freshCase, keptCase, seenBy, stacksOf } from '../support/checkpoints.ts';
import { context, DIGEST, factOf, factRow, intentRow, outcomeRow } from '../support/facts.ts';
import { facts } from '../support/histories.ts';
import { openLog } from '../support/log.ts';

const rows: fc.Arbitrary<RowBody> = fc.oneof(
  { weight: 4, arbitrary: facts.map((fact) => ({ type: 'provider.fact' as const, provider_fact: fact })) },
  { weight: 1, arbitrary: fc.constantFrom('a', 'b').map((project) => intentRow(project)) },
  {
    weight: 1,
    arbitrary: fc
      .record({ sequence: fc.integer({ min: 1, max: 12 }), status: fc.constantFrom('done', 'pending', 'uncertain') })
      .map(({ sequence, status }) => outcomeRow(sequence, status as 'done', 'operations/1')),
  },
);

test('a read from a checkpoint matches a read from the start', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.array(rows, { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 5 }),
      async (runs) => {
        const { log, cold } = await freshCase();
        for (const run of runs) {
          await log.append(context(), run);
          const warm = await log.read('cloud');
          const fresh = await cold();
          expect(seenBy(warm)).toEqual(seenBy(fresh));
          expect(await warm.factsOf(DIGEST)).toEqual(await fresh.factsOf(DIGEST));
          expect(seenBy(await log.read('cloud'))).toEqual(seenBy(fresh));
        }
      },
    ),
    { numRuns: casesOf(40) },
  );
});

test('a valid checkpoint saves re-reading the prefix of a long sealed log', async () => {
  const made = await freshCase({ wholeBytes: 0 });
  await made.log.append(context(), [factRow('a'), factRow('b')]);
  // A rewrite goes unnoticed only if the log has grown and the edit precedes the hashed bytes.
  const filler = { desired: { filler: 'x'.repeat(70_000) } };
  await made.log.append(context(), [factRow('c', filler)]);
  await made.log.read('cloud');
  await forgePrefix(made);
  await made.log.append(context(), [factRow('d')]);
  const warm = await made.log.read('cloud');
  expect(stacksOf(warm)).toEqual(['prod', 'prod', 'prod', 'prod']);
  expect(stacksOf(await made.cold())).toContain('fake');
  // The verification before every apply still catches it.
  await expect(made.log.verify()).rejects.toThrow('CHAIN_BROKEN');
});

test.each([
  ['a log with an unsealed row', { wholeBytes: 0 }, `${JSON.stringify({ provider_fact: factOf('x') })}\n`],
  ['a sealed log that is soon read', {}, ''],
] as const)('detects a prefix of %s that was rewritten in place', async (_, cache, foreign) => {
  const made = await freshCase(cache);
  await made.log.append(context(), [factRow('a'), factRow('b')]);
  await appendFile(made.path, foreign);
  await made.log.append(context(), [factRow('c', { desired: { filler: 'x'.repeat(70_000) } })]);
  await made.log.read('cloud');
  await forgePrefix(made);
  await made.log.append(context(), [factRow('d')]);
  const warm = await made.log.read('cloud');
  expect(stacksOf(warm)).toContain('fake');
  expect(seenBy(warm)).toEqual(seenBy(await made.cold()));
});

test('a broken line after a checkpoint is reported with its line number in the whole file', async () => {
  const { log, path } = await keptCase();
  await writeFile(path, 'hello\n', { flag: 'a' });
  await expect(log.read('cloud')).rejects.toThrow(/LOG_INVALID: Line 3 /);
});

test('out-of-order rows after a checkpoint are sorted', async () => {
  const made = await keptCase();
  const lines = (await readFile(made.path, 'utf8')).split('\n');
  await made.log.append(context(), [factRow('a', { verb: 'delete', outcome: 'deleted' })]);
  await writeFile(made.path, `${lines[0]}\n`, { flag: 'a' });
  expect([...(await made.log.read('cloud')).model.owned.keys()]).toEqual([factOf('b').urn]);
  expect(seenBy(await made.log.read('cloud'))).toEqual(seenBy(await made.cold()));
});

test('an unterminated last row is folded but not checkpointed', async () => {
  const { log, path, cache } = await freshCase();
  await writeFile(path, JSON.stringify({ provider_fact: factOf('a') }));
  expect((await log.read('cloud')).model.owned.size).toBe(1);
  await expect(readdir(cache.folder)).rejects.toThrow('ENOENT');
});

test.each([
  ['is short', { minBytes: 1 << 20 }, {}],
  ['is read with broken lines passed over', { minBytes: 1 }, { skipInvalid: true }],
])('no checkpoint is written for a log that %s', async (_, change, options) => {
  const { log, path, cache } = await freshCase();
  await log.append(context(), [factRow('a')]);
  await openLog(path, { cache: { ...cache, ...change }, ...options }).read('cloud');
  await expect(readdir(cache.folder)).rejects.toThrow('ENOENT');
});
