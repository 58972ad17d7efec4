import { expect, it } from 'vitest';
import { expectExit, parsed } from '../../support/cloud/google.ts';
import { driftSchema } from '../../support/cloud/ownership.ts';
import { copying } from '../../support/cloud/shared-set-up.ts';
import { ADDRESSES, everywhere, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';

const converged = copying(async () => {
  const cloud = await openYcCloudInside();
  await cloud.applied();
  return cloud;
});

/** Discards the log. */
function forgetAll(cloud: YcCloud): void {
  cloud.writeText('.infra/eventlog.jsonl', '');
}

async function driftByName(cloud: YcCloud, ...flags: readonly string[]) {
  cloud.fake.clearCommands();
  const ended = await cloud.run(['drift', 'playbook.yaml', '--format', 'json', ...flags]);
  const { resources } = parsed(ended, driftSchema);
  const entries = new Map(resources.map((entry) => [entry.urn.replace(/.*\//, '').replaceAll('-', '_'), entry]));
  const verdicts = Object.fromEntries([...entries].map(([name, entry]) => [name, entry.drift]));
  return { ...ended, entries, verdicts };
}

/** The commands that were sent more than once, which is never necessary. */
function repeated(cloud: YcCloud): readonly string[] {
  return cloud.commands.filter((words, index, all) => all.indexOf(words) !== index);
}

it("a live, unowned resource is untracked, even if it refers to other steps' results", async () => {
  const cloud = await converged();
  forgetAll(cloud);
  const found = await driftByName(cloud);
  expectExit(found, 2);
  expect(found.verdicts).toEqual(everywhere('untracked'));
  expect(repeated(cloud)).toEqual([]);
  expect(cloud.writes).toEqual([]);
}, 60_000);

it.each(['ERROR', 'CRASHED'])('a machine in the status %s drifts, and blocks its step', async (status) => {
  const cloud = await converged();
  cloud.fake.change((state) => {
    for (const machine of Object.values(state.resources.instance)) Object.assign(machine, { status });
  });
  const found = await driftByName(cloud);
  expectExit(found, 2);
  expect(found.entries.get('instance')).toMatchObject({ drift: 'modified', why: expect.stringContaining(status) });
  const { plan } = await cloud.plan();
  const blocked = plan.steps.filter(({ change }) => change === 'blocked');
  expect(blocked).toMatchObject([{ diagnostics: [{ code: 'FAILED_STATE' }] }]);
  expect((await cloud.plan('--replace', blocked[0]?.address ?? '')).plan.summary).toMatchObject({ replace: 1 });
});

it('an unowned machine is untracked when all its dependencies are owned', async () => {
  const cloud = await converged();
  const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
  cloud.writeText('.infra/eventlog.jsonl', rows.filter((row) => !row.includes('compute:instance')).join('\n'));
  // Known by its id alone, as the log has it.
  const [network] = Object.keys(cloud.fake.state().resources.network);
  await cloud.yc('vpc', 'network', 'update', network ?? '', '--new-name', 'theirs');
  const found = await driftByName(cloud);
  expect(found.verdicts).toEqual({ ...everywhere('in_sync'), network: 'modified', instance: 'untracked' });
  expect(repeated(cloud)).toEqual([]);
}, 60_000);

it('an absent resource is not managed, whether or not its dependencies exist', async () => {
  const cloud = await openYcCloudInside();
  expect((await driftByName(cloud)).verdicts).toEqual(everywhere('not_managed'));
  const { plan } = await cloud.plan('--target', 'network');
  expectExit(await cloud.apply(plan.digest, '--target', 'network'), 0);
  forgetAll(cloud);
  expect((await driftByName(cloud)).verdicts).toEqual({ ...everywhere('not_managed'), network: 'untracked' });
}, 60_000);

it('an unreadable resource is unchecked, with the reason', async () => {
  const cloud = await converged();
  forgetAll(cloud);
  cloud.fake.addFaults({ match: 'vpc network list', action: { kind: 'exit', when: 'before' } });
  const found = await driftByName(cloud);
  expectExit(found, 2);
  const rest = { address: 'untracked', boot_disk: 'untracked' };
  expect(found.verdicts).toEqual({ ...everywhere('unchecked'), ...rest });
  for (const address of ADDRESSES.filter((each) => !(each in rest)))
    expect(found.entries.get(address)?.why).toContain('list of networks');
}, 60_000);
