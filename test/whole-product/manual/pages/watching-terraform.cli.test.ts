import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { execa, execaSync } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { FakeForge, FORGE_TOKEN } from '../../../support/ci/forge.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { beside, openBackOffice, READER, reportBeside, stateOf } from '../../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../../support/scenes/watching.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { CONFIG, followPage, type Reader } from '../support/reader.ts';

const GUIDE = readFileSync(new URL('../../../../docs/guides/watching-terraform.md', import.meta.url), 'utf8');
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

/** The reader works in the folder of the cloud that Ann and Bob have changed. */
async function besideTerraform(reader: Reader): Promise<void> {
  const cloud = await changed();
  reader.moveTo(cloud, (words) => beside(cloud, withoutLogin(words.join(' '))));
}

followPage('docs/guides/watching-terraform.md', {
  "What has changed behind Terraform's back?": besideTerraform,
  'What is in no state?': besideTerraform,
  'Undo or ignore a change': async (reader) => {
    await besideTerraform(reader);
    await reader.next();
    reader.edit('module.trial*', 'google_compute_firewall.allow', 'infra.yaml');
    expect(await reader.type('infra drift --from-terraform gs://acme-tfstate/')).toContain('1 ignored');
  },
  'Import blocks': besideTerraform,
});

test("the guide's nightly job opens an issue for each", async () => {
  const cloud = await changed();
  cloud.writeText(CONFIG, READER);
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

const hasCurl = !execaSync('curl', ['--version'], { reject: false }).failed;

test.runIf(hasCurl).each(['HCP Terraform', 'GitLab'])('the script for %s pulls each state, or stops', async (host) => {
  const cloud = await changed();
  const states = new Map([
    ['network', stateOf([], { lineage: 'network' })],
    ['shop-dev', stateOf([], { lineage: 'dev' })],
    ['shop-prod', cloud.readText('tf.json')],
  ]);
  const server = createServer(({ url = '', headers }, response) => {
    const state = states.get(url.replace('/v4/projects/7/terraform/state/', ''));
    const isJob = headers.authorization === `Basic ${btoa('gitlab-ci-token:of-job')}`;
    response.writeHead(isJob && state ? 200 : 404).end(isJob ? state : '');
  }).listen(0, '127.0.0.1');
  closeAfterwards({ close: () => void server.close() });
  await once(server, 'listening');
  const api = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v4`;
  const job = { CI_API_V4_URL: api, CI_PROJECT_ID: '7', CI_JOB_TOKEN: 'of-job' };
  const env = { ...job, no_proxy: '*', TMPDIR: temporaryFolder() };
  const download = `curl -fs -u gitlab-ci-token:of-job ${api}/projects/7/terraform/state/$TF_WORKSPACE`;
  const terraform = `terraform() { [ "$*" = 'state pull' ] && ${download}; }`;
  const script = /```sh\n(.*?)```/s.exec(GUIDE.split(`For ${host},`)[1] ?? '')?.[1];
  const pull = () => execa('sh', ['-c', `${terraform}\n${script}echo "$states"`], { env, reject: false });
  const report = await reportBeside(cloud, `drift --from-terraform ${(await pull()).stdout}`);
  expect([report.code, report.states.length, report.summary.modified]).toEqual([2, 3, 1]);
  states.delete('network');
  expect(await pull()).toMatchObject({ failed: true, stdout: '' });
});
