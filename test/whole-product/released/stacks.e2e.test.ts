import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { differences, searchedMetadata } from './compare.ts';
import { built, json, leftFolder, released } from './left-folder.ts';
import {
  ACCESS,
  commandsNamed,
  expectAppliedAndClean,
  JOINED,
  PENDING,
  PRICED,
  STACKS,
  STAGED,
} from './pending-plans.ts';

describe.each(PENDING)('$fixture', ({ fixture, plans }) => {
  test.each(plans)('the pending plan "%s" is applied alike, and the next is clean', async (plan) => {
    await expectAppliedAndClean(built, fixture, plan);
  });
});

test.each(STACKS)('the baselines of %s still show the fields that somebody changed', async (fixture) => {
  const { code, document } = await built(leftFolder(fixture), 'drift', '--stack', 'prod', '--emulator');
  expect([code, document.summary.no_baseline]).toEqual([2, 0]);
  expect(document.resources.flatMap((entry: { unmanaged_fields: unknown[] }) => entry.unmanaged_fields)).toMatchObject([
    { path: 'priority', actual: 900 },
    { path: 'disabled', actual: true },
  ]);
});

test.each(ACCESS)('the creation marks of %s still tell its own bucket from a namesake', async (fixture) => {
  const { document } = await built(
    leftFolder(fixture),
    'destroy',
    '--stack',
    'data',
    '--target',
    'buckets',
    '--emulator',
  );
  expect(document.steps.filter(({ step }: { step: string }) => step === 'buckets')).toMatchObject([
    { address: 'buckets[exports]', change: 'delete' },
    { address: 'buckets[scratch]', change: 'none', diagnostics: [{ code: 'NAMESAKE' }] },
  ]);
});

test('a stack that is planned alone reads the outputs that 0.6.0 published, until newer ones follow', async () => {
  const cwd = leftFolder(JOINED);
  const planApp = () => built(cwd, 'plan', '--stack', 'app', '--emulator', '--detailed-exitcode');
  expect((await planApp()).code).toBe(0);
  const { digest } = (await json(cwd, 'plan', '--stack', 'net', '--emulator')).document;
  expect((await json(cwd, 'apply', '--emulator', '--confirm', digest)).code).toBe(0);
  expect(await planApp()).toMatchObject({ code: 2, document: { summary: { update: 1 } } });
});

test('the claim that 0.7.0 moved, and the one that it offered, end in the new stack', async () => {
  const cwd = leftFolder(STAGED);
  const topicsOf = async (stack: string) => {
    const { document } = await built(cwd, 'log', 'owned', '--stack', stack, '--emulator');
    return document.owned.map(({ urn }: { urn: string }) => urn.split('/').at(-1));
  };
  expect(await topicsOf('new')).toEqual(['events', 'orders']);
  await built(cwd, 'apply', '--emulator', '--confirm', released(STAGED, 'plan-offered').digest);
  expect([await topicsOf('old'), await topicsOf('new')]).toEqual([['audit'], ['events', 'mails', 'orders']]);
});

test('the orphans that 0.12.0 named get the same report and the same deletes, and its file keeps its digest', async () => {
  const cwd = leftFolder(PRICED);
  const again = async (name: string) => {
    const [{ code, argv } = expect.unreachable()] = commandsNamed(PRICED, name);
    const now = await built(cwd, ...argv);
    expect(now.code).toBe(code);
    return now.document;
  };
  const [report, plan] = [released(PRICED, 'named-deletes'), released(PRICED, 'plan-clean-up')];
  expect(differences(plan, await again('plan-clean-up'))).toEqual([]);

  rmSync(join(cwd, 'clean-up.yaml'));
  expect(differences(report, await again('named-deletes'))).toEqual(searchedMetadata(1));
  // A new file has shorter names for its steps, and a digest covers those.
  const deletes = ({ steps }: typeof plan) =>
    steps.map(({ urn, change, requests }: Record<string, unknown>) => ({ urn, change, requests }));
  expect(deletes(await again('plan-clean-up'))).toEqual(deletes(plan));
});
