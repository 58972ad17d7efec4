import { expect, test } from 'vitest';
import { FOLDER } from '../../support/e2e/yandex.ts';
import { converged, ensure, NET, SUBNET } from '../yandex/support.ts';

test("Yandex's operations name the author, and its lists find what no stack owns", async () => {
  const cloud = await converged([NET, ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'ours' })]);
  const json = async (line: string) => JSON.parse((await cloud.run([...line.split(' '), '--format', 'json'])).stdout);
  expect(await json('orphans playbook.yaml --unmanaged')).toMatchObject({
    unmanaged: [],
    managed: 2,
    left_out: [{ count: 1 }],
  });

  await cloud.yc(...'vpc subnet update --name sub --description theirs'.split(' '));
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  const changed = async () =>
    (await json('drift playbook.yaml --who')).resources.flatMap(
      (one: { changed_by?: object[] }) => one.changed_by ?? [],
    );
  expect(await changed()).toMatchObject([
    { who: 'ajefakeuser000000001', method: 'Update subnet', via: null, tool: null },
  ]);
  cloud.fake.change((state) => Object.assign(state.knobs, { logins: { ajefakeuser000000001: 'ann' } }));
  expect(await changed()).toMatchObject([{ who: 'ann' }]);
  const { unmanaged } = await json('orphans playbook.yaml --unmanaged --who');
  expect(unmanaged).toMatchObject([
    { name: 'stray', kind: 'subnet', changed_by: [{ who: 'ann', method: 'Create subnet' }] },
  ]);
});

test('an imported step names its owned dependency by its step, and an untracked resource has authors', async () => {
  const cloud = await converged([ensure('main_net', 'vpc.network', { name: 'net' })]);
  const json = async (line: string) => JSON.parse((await cloud.run([...line.split(' '), '--format', 'json'])).stdout);
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name net --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  expect(await json(`orphans playbook.yaml --unmanaged --from ${FOLDER}`)).toMatchObject({
    unmanaged: [{ name: 'stray' }],
  });
  const { playbook, steps } = await json(`import --provider yandex --from ${FOLDER} --credential sandbox --unmanaged`);
  expect([steps, playbook]).toEqual([1, expect.stringContaining('network_dependency: main_net')]);
  cloud.writeText('found.yaml', playbook);
  expect((await json('plan playbook.yaml found.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });

  cloud.writeText('.infra/eventlog.jsonl', '');
  const { resources } = await json('drift playbook.yaml --who');
  expect(resources).toMatchObject([{ drift: 'untracked', changed_by: [{ method: 'Create network' }] }]);
});

test('no role is asked for a bucket, whose operations yc does not list', async () => {
  const cloud = await converged([ensure('files', 'storage.bucket', { name: 'acme-files' })]);
  await cloud.yc(...'storage bucket update --name acme-files --public-read'.split(' '));
  const { stdout } = await cloud.run('drift playbook.yaml --who --format json'.split(' '));
  expect(JSON.parse(stdout).diagnostics).toMatchObject([
    { code: 'AUTHORS_UNREAD', detail: expect.not.stringContaining('role') },
  ]);
});
