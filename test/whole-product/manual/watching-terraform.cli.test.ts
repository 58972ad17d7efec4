import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FakeForge, FORGE_TOKEN } from '../../support/ci/forge.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { expectQuoted } from '../../support/program/quoted-output.ts';
import { beside, openBackOffice, READER } from '../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../support/scenes/watching.ts';

const GUIDE = readFileSync(new URL('../../../docs/guides/watching-terraform.md', import.meta.url), 'utf8');
const withoutLogin = (line: string) => line.replace(/^infra | --credential gcp_adc/g, '');

const changed = rewinding(async () => {
  const cloud = await openBackOffice();
  const state = JSON.parse(cloud.readText('tf.json'));
  await byHand(cloud, 'ann', 'POST cloudresourcemanager v3/projects', {
    projectId: 'acme-ci',
    parent: 'organizations/123456789012',
  });
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-ci', { name: 'acme-tfstate' });
  await byHand(
    cloud,
    'ann',
    'POST storage upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=default.tfstate',
    state,
  );
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${SHOP}/global/firewalls/ssh`, { sourceRanges: ['0.0.0.0/0'] });
  const machine = { name: 'gpu-1', machineType: 'zones/europe-west1-b/machineTypes/g2-standard-4' };
  await byHand(cloud, 'bob', `POST compute compute/v1/${SHOP}/zones/europe-west1-b/instances`, machine);
  return cloud;
});

test('the guide quotes both reports as the program prints them', async () => {
  const cloud = await changed();
  const quotes = [...GUIDE.matchAll(/```text\n\$ (.*?)\n(.*?)```/gs)];
  expect(quotes).toHaveLength(2);
  for (const [, line = '', quote = ''] of quotes) {
    const ended = await beside(cloud, withoutLogin(line));
    expectExit(ended, 2);
    expectQuoted(ended.stdout, quote);
  }
});

test("the guide's nightly job opens an issue for each", async () => {
  const cloud = await changed();
  cloud.writeText('.config/infra/config.yaml', READER);
  const forge = await new FakeForge('github').start();
  const env = { ...forge.variables({ name: 'schedule' }), GITHUB_TOKEN: FORGE_TOKEN };
  const steps: { run?: string }[] = parse(/```yaml\n(.*?)```/s.exec(GUIDE)?.[1] ?? '').jobs.watch.steps;
  for (const line of steps.flatMap(({ run = '' }) => (run.startsWith('infra ') ? withoutLogin(run) : [])))
    expectExit(
      await cloud.run([...line.split(' '), '--credential', 'reader', '--endpoint', cloud.emulator.url], env),
      0,
    );
  const about = (text: string) => ({ isOpen: true, body: expect.stringContaining(text) });
  expect(forge.issues).toMatchObject([about('ann&#64;acme.example'), about('gpu-1')]);
});
