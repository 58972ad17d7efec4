import { expect, test } from 'vitest';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { ensure, NET, openConverged, SUBNET } from '../../support/scenes/yandex.ts';
import { EVERYTHING, only, openServices } from '../../support/yandex-services/steps.ts';

test("Yandex's operations name the author, and its lists find what no stack owns", async () => {
  const cloud = await openConverged([NET, ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'ours' })]);
  expect(await cloud.json('orphans playbook.yaml --unmanaged')).toMatchObject({
    unmanaged: [],
    managed: 2,
    // The cloud makes a default security group and DNS zones for each network.
    left_out: [{ count: 5 }],
  });

  await cloud.yc(...'vpc subnet update --name sub --description theirs'.split(' '));
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  const changed = async () =>
    (await cloud.json('drift playbook.yaml --who')).resources.flatMap(
      (one: { changed_by?: object[] }) => one.changed_by ?? [],
    );
  expect(await changed()).toMatchObject([
    { who: 'ajefakeuser000000001', method: 'Update subnet', via: null, tool: null },
  ]);
  cloud.fake.change((state) => Object.assign(state.knobs, { logins: { ajefakeuser000000001: 'ann' } }));
  expect(await changed()).toMatchObject([{ who: 'ann' }]);
  expect((await cloud.run(['drift', 'playbook.yaml', '--who'])).stdout).toMatch(/by ann\b.*\(Update subnet\)/);
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged --who');
  expect(unmanaged).toMatchObject([
    { name: 'stray', kind: 'subnet', changed_by: [{ who: 'ann', method: 'Create subnet' }] },
  ]);
});

test('an imported step names its owned dependency by its step, and an untracked resource has authors', async () => {
  const cloud = await openConverged([ensure('main_net', 'vpc.network', { name: 'net' })]);
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  expect(await cloud.json(`orphans playbook.yaml --unmanaged --from ${FOLDER}`)).toMatchObject({
    unmanaged: [{ name: 'stray' }],
  });
  const { playbook, steps } = await cloud.json(
    `import --no-short --provider yandex --from ${FOLDER} --credential sandbox --unmanaged`,
  );
  expect([steps, playbook]).toEqual([1, expect.stringContaining('network_dependency: main_net')]);
  cloud.writeText('found.yaml', playbook);
  expect((await cloud.json('plan playbook.yaml found.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });

  cloud.writeText('.infra/eventlog.jsonl', '');
  const { resources } = await cloud.json('drift playbook.yaml --who');
  expect(resources).toMatchObject([{ drift: 'untracked', changed_by: [{ method: 'Create network' }] }]);
});

test('--who names each kind whose operations yc does not list, and asks for no role', async () => {
  const cloud = await openServices({
    ...only(EVERYTHING, 'account', 'key'),
    secret: ['lockbox.secret', { name: 'app' }],
    files: ['storage.bucket', { name: 'acme-files' }],
    images: ['cloudregistry.registry', { name: 'images', registry_kind: 'docker' }],
  });
  cloud.fake.change(({ services }) => {
    for (const words of ['storage bucket', 'cloud-registry v0 registry']) services[words] = {};
    for (const { parts } of Object.values(services['iam service-account'] ?? {})) parts['keys'] = [];
  });
  const { resources, diagnostics } = JSON.parse(
    (await cloud.run('drift playbook.yaml --who --format json'.split(' '))).stdout,
  );
  expect(resources.filter(({ drift }: { drift: string }) => drift === 'missing')).toMatchObject(
    Array(3).fill({ changed_by: null }),
  );
  expect(diagnostics).toMatchObject([{ code: 'AUTHORS_UNREAD', detail: expect.not.stringContaining('role') }]);
  for (const kinds of ['buckets', 'registries', 'keys'])
    expect(diagnostics[0].detail).toMatch(new RegExp(`no operations of [\\w ]*${kinds}`));
});
