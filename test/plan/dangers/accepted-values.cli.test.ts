import { expect, test } from 'vitest';
import { type Cloud, codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { editFirewall } from '../../support/scenes/terraform-shop.ts';
import { beside } from '../../support/scenes/terraform-states.ts';
import { byHand, FIREWALL, openShop, SHOP } from '../../support/scenes/watching.ts';
import { ensure, NET, openConverged } from '../../support/scenes/yandex.ts';

const RULE = { name: FIREWALL, allowed: [{ IPProtocol: 'tcp', ports: ['22'] }], sourceRanges: ['10.0.0.0/8'] };
const SSH = google('ssh', 'compute.firewalls.ensure', RULE);
const LEGACY = `${SHOP}/topics/legacy`;
const shop = rewinding(() => openShop([SSH]));
const open = (cloud: Cloud) => editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });

/** By address, the dangers and the codes of each step that the adoption records. */
async function adoption(cloud: Cloud | YcCloud, ...flags: string[]) {
  const { steps } = await cloud.json('adopt playbook.yaml', ...flags);
  const adopted = steps.filter(({ change }: { change: string }) => change === 'adopt');
  return Object.fromEntries(
    adopted.map((step: { address: string; dangers: string[]; diagnostics: { code: string }[] }) => [
      step.address,
      [...step.dangers, ...codesOf(step.diagnostics)],
    ]),
  );
}

test('an adoption says that it accepts an opened firewall, and no drift of a new resource', async () => {
  const cloud = await shop();
  await open(cloud);
  await byHand(cloud, 'ann', `PUT pubsub v1/${LEGACY}`, { labels: { team: 'data' } });
  cloud.declare([SSH, google('old', 'pubsub.topics.ensure', { name: LEGACY, labels: { team: 'web' } })]);
  expect(await adoption(cloud)).toEqual({ ssh: ['public-access', 'DRIFT_ACCEPTED'], old: [] });
  for (const flags of [[], ['--write']]) {
    const text = (await cloud.run(['adopt', 'playbook.yaml', ...flags])).stdout.replace(/\s+/g, ' ');
    expect(text, flags.join()).toContain('accepts the drift of sourceRanges');
    expect(text, flags.join()).toContain('Public access (1)');
  }
  expect((await cloud.confirm('adopt playbook.yaml')).steps).toContainEqual(
    expect.objectContaining({ address: 'ssh', dangers: ['public-access'] }),
  );
  expect(await adoption(cloud)).toEqual({});
});

test('harmless drift of an undeclared field is told, and an edit that waits for an apply is no drift', async () => {
  const cloud = await shop();
  cloud.declare([google('ssh', 'compute.firewalls.ensure', { ...RULE, description: 'new' })]);
  expect(Object.values(await adoption(cloud)).flat()).toEqual([]);
  await editFirewall(cloud, { priority: 900 });
  expect(await adoption(cloud)).toEqual({ ssh: ['DRIFT_ACCEPTED'] });
});

test('a first adoption lists the dangers of the live values, declared or not', async () => {
  const cloud = await shop();
  const name = `${SHOP}/global/firewalls/web`;
  const { allowed } = RULE;
  const body = { name: 'web', allowed, sourceRanges: ['0.0.0.0/0'] };
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/global/firewalls`, body);
  const adopting = (fields: object) => {
    cloud.declare([SSH, google('web', 'compute.firewalls.ensure', { name, allowed, ...fields })]);
    return adoption(cloud);
  };
  expect(await adopting({})).toEqual({ web: ['public-access'] });
  expect(await adopting({ sourceRanges: ['10.0.0.0/8'] })).toEqual({ web: ['public-access'] });
  expect(await adopting({ sourceRanges: ['0.0.0.0/0'] })).toEqual({ web: ['public-access'] });
});

test("the command of one resource's import leaves other drift alone, also in a playbook that has more", async () => {
  const cloud = await shop();
  await open(cloud);
  await byHand(cloud, 'ann', `PUT pubsub v1/${LEGACY}`);
  for (const form of [' --no-short', '']) {
    const { stdout } = await beside(cloud, `import ${LEGACY} --stack prod${form}`);
    const step = /- step: (\w+)/.exec(stdout)?.[1] ?? '';
    const targets = /infra adopt <this file>((?: --target \w+)*)/.exec(stdout)?.[1]?.trim().split(' ') ?? [];
    cloud.declare([SSH, google(step, 'pubsub.topics.ensure', { name: LEGACY })]);
    expect(await adoption(cloud, ...targets)).toEqual({ [step]: [] });
  }
});

test('on Yandex Cloud, an adoption says that it accepts a lifted protection', async () => {
  const address = ensure('ip', 'vpc.address', { zone_id: 'ru-central1-a', deletion_protection: true });
  const cloud = await openConverged([NET, address]);
  await cloud.yc(...'vpc address update --name ip --deletion-protection=false'.split(' '));
  expect(await adoption(cloud)).toEqual({ ip: ['protection-off', 'DRIFT_ACCEPTED'] });
});

test('the first adoption of an import lists its public bucket, and no other grant', async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-open', location: 'EU' });
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-open/iam', {
    bindings: [
      { role: 'roles/storage.objectViewer', members: ['allUsers'] },
      { role: 'roles/storage.objectCreator', members: ['user:bob@acme.example'] },
    ],
  });
  cloud.writeText('playbook.yaml', (await beside(cloud, `import --from ${SHOP} --stack prod`)).stdout);
  expect(Object.values(await adoption(cloud)).flat()).toEqual(['public-access']);
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml']);
  expect(stdout).toMatch(/Public access \(1\).*acme-open/s);
});
