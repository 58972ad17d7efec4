import { expect, test } from 'vitest';
import { hintText } from '../../../src/core/command-hints.ts';
import { enableCommand } from '../../../src/providers/google/transport/gcloud-command.ts';
import { disable } from '../../support/cloud/responses.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { atEndpoint } from '../../support/program/quoted-output.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, FIREWALL, openShop, SHOP } from '../../support/scenes/watching.ts';

const shop = rewinding(() => openShop());
const hints = ({ diagnostics }: { diagnostics: { hint: string | null }[] }) =>
  diagnostics.flatMap(({ hint }) => hint?.replaceAll('.googleapis.com', '') ?? []);

test("drift prints one command for all APIs that its reads and --who lack in the caller's project", async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${FIREWALL}`, { sourceRanges: ['0.0.0.0/0'] });
  for (const [api, path] of Object.entries({ secretmanager: '/secrets', storage: '^/storage' }))
    disable(cloud, path, `${api}.googleapis.com`, 'acme-ci');
  disable(cloud, 'entries:list', 'logging.googleapis.com', 'acme-ci', 'POST');
  expect(hints(await cloud.report('drift playbook.yaml --who'))).toEqual([
    atEndpoint('gcloud services enable secretmanager storage logging --project=acme-ci'),
  ]);
});

test('a search names the kinds that exist without their API, and advises no API for the searched project', async () => {
  const cloud = await shop();
  disable(cloud, 'global/keys', 'apikeys.googleapis.com', 'acme-shop');
  disable(cloud, '/environments', 'composer.googleapis.com', 'acme-shop');
  expect(hints(await cloud.report('orphans playbook.yaml --unmanaged'))).toEqual([]);
  expect((await cloud.run(['orphans', 'playbook.yaml', '--unmanaged'])).stdout).toMatch(/Not checked.*apikeys\.keys/s);
  expect((await cloud.report('orphans playbook.yaml --unmanaged')).not_checked).toMatchObject([{ failed: false }]);
  disable(cloud, 'searchAll', 'cloudasset.googleapis.com', 'acme-ci');
  const report = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(report.not_checked).toMatchObject([
    { reason: 'unread_assets', failed: true },
    { reason: 'not_searched', failed: true },
  ]);
  expect(hints(report)).toEqual([atEndpoint('gcloud services enable cloudasset --project=acme-ci')]);
  expect(report.not_searched).toContain('apikeys.keys');
  expect(report.not_searched).not.toContain('composer.environments');
});

test("without Resource Manager, a searched project's number is no second project", async () => {
  const cloud = await shop();
  await byHand(cloud, 'ann', `POST serviceusage v1/${SHOP}/services/pubsub.googleapis.com:enable`);
  const [number] = Object.keys(cloud.state.projects);
  const version = (project = number) => {
    const id = `${project}/secrets/key/versions/1`;
    cloud.writeText('tf.json', stateOf([stored('secret_manager_secret_version.key', { id, name: id })]));
    return reportBeside(cloud, 'orphans --unmanaged --from-terraform tf.json');
  };
  disable(cloud, '^/v3/projects/[^/]+$', 'cloudresourcemanager.googleapis.com', 'acme-ci');
  expect(await version()).toMatchObject({ diagnostics: [] });
  expect(await version('projects/42')).toMatchObject({ diagnostics: [{ severity: 'error' }] });
  disable(cloud, '^/v1/projects/[^/]+/services', 'serviceusage.googleapis.com', 'acme-ci');
  expect(await version()).toMatchObject({
    diagnostics: [{ severity: 'warning', hint: expect.stringContaining('enable cloudresourcemanager') }],
    not_searched: expect.arrayContaining([`${number}, unless it is a searched project`]),
  });
});

test('no call of gcloud gets more than the 20 APIs that Google enables at once', () => {
  const apis = Array.from({ length: 21 }, (_, at) => `api${at}`);
  expect(hintText(enableCommand(apis, 'ci'))).toMatch(
    / api19 --project=ci && gcloud services enable api20 --project=ci$/,
  );
});

test('a run without a playbook warns of gcloud at an endpoint that only config.yaml allows', async () => {
  const cloud = await shop();
  cloud.writeText('.config/infra/config.yaml', `allow_endpoints: ['${cloud.emulator.url}']`);
  cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [playbook.yaml] } }');
  disable(cloud, 'secrets', 'secretmanager.googleapis.com', 'acme-ci');
  const env = { ...cloud.env(), INFRA_ALLOW_ENDPOINT: '' };
  const { stdout } = await infraInside(['inventory', '--from', SHOP, '--format', 'json'], { cwd: cloud.folder, env });
  expect(stdout).toContain(atEndpoint('gcloud services enable'));
});

test("a search gives no all-clear while Cloud SQL's API is off, since instances run without it", async () => {
  const cloud = await shop();
  disable(cloud, `^/v1/${SHOP}/instances`, 'sqladmin.googleapis.com', 'acme-shop');
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expect(stdout).toMatch(/sqladmin\.googleapis\.com is disabled.*Incomplete/s);
  expect(stdout).not.toContain('No orphans');
});
