import { expect, test } from 'vitest';
import { openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import { declareServices, type Steps } from '../../support/yandex-services/steps.ts';

const disk = (name: string, source: object = { blank: true }, keys = {}): Steps[string] => [
  'compute.disk',
  { name, zone_id: 'ru-central1-a', size_gib: 20, ...source },
  keys,
];

async function notesOf(cloud: YcCloud, ...flags: readonly string[]) {
  const { plan } = await cloud.plan(...flags);
  return plan.steps.flatMap(({ diagnostics }) => diagnostics).filter(({ code }) => code === 'UNPROTECTED_DATA');
}

test('only a blank or restored disk without protect gets the note', async () => {
  const cloud = await openYcCloudInside();
  declareServices(cloud, {
    blank: disk('blank'),
    restored: disk('restored', { snapshot_id: 'fd8snapshot000000000' }),
    boot: disk('boot', { image_family: 'ubuntu-2404-lts' }),
    kept: disk('kept', { blank: true }, { protect: true }),
    scratch: disk('scratch', { blank: true }, { protect: false }),
    held: disk('held', { blank: true }, { reconcile: 'report' }),
  });
  const note = { severity: 'note', hint: 'To keep it, give its step protect: true.' };
  expect(await notesOf(cloud)).toMatchObject(['blank', 'restored'].map((address) => ({ ...note, address })));
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain(note.hint);
});

test('an update has no note, a replacement has one, and a prune still deletes the disk', async () => {
  const cloud = await openYcCloudInside();
  declareServices(cloud, { data: disk('data') });
  await cloud.applied();
  declareServices(cloud, { data: disk('data', { blank: true, size_gib: 30 }) });
  expect(await notesOf(cloud)).toEqual([]);
  expect(await notesOf(cloud, '--replace', 'data')).toHaveLength(1);
  declareServices(cloud, { net: ['vpc.network', { name: 'net' }] });
  expect((await cloud.applied('--prune')).steps.map(({ outcome }) => outcome)).toContain('deleted');
});

test("a preview gets no note, and the advised line protects only prod's disk", async () => {
  const cloud = await openYcCloudInside();
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { prod: {}, "pr-*": { ephemeral: true } }');
  const declareDisk = (keys = {}) => {
    declareServices(cloud, { data: disk('{{ infra.stack }}-data', { blank: true }, keys) });
    cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop",', ''));
  };
  declareDisk();
  expect(await notesOf(cloud, '--stack', 'pr-1')).toEqual([]);
  const [note] = await notesOf(cloud, '--stack', 'prod');
  declareDisk({ protect: /protect: "(.*)"/.exec(note?.hint ?? '')?.[1] });
  expect(await notesOf(cloud, '--stack', 'prod')).toEqual([]);
  for (const stack of ['prod', 'pr-1']) await cloud.applied('--stack', stack);
  await cloud.confirm('destroy --stack pr-1');
  expect((await cloud.json('log owned')).owned).toMatchObject([{ stack: 'prod', protected: true }]);
});
