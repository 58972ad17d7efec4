// The releases wrote these issues and reports of the same cloud.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FakeForge, FORGE_TOKEN } from '../../support/ci/forge.ts';
import { openNights, readable } from '../../support/ci/nights.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import {
  bucket,
  editFirewall,
  firewall,
  MARKS,
  openStoredShop,
  SERVICE,
  service,
  topic,
} from '../../support/scenes/terraform-shop.ts';
import { reportBeside, stateOf } from '../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../support/scenes/watching.ts';
import { leftFolder } from './left-folder.ts';
import { PRICED } from './pending-plans.ts';

const RELEASES = ['0.10.0', '0.11.0', '0.12.0'];
const stored = (release: string, name: string) => join(ROOT, `fixtures/released/nightly-of-${release}`, name);
const QUIET = { code: 0, told: [] };

const deploy = (version: number) => ({
  labels: { ...MARKS, 'commit-sha': `c${version}` },
  template: { containers: [{ image: `gcr.io/acme/web:1.${version}` }] },
});
const DEPLOY = `PATCH run v2/${SERVICE}?updateMask=labels,template`;

const shop = rewinding(async () => {
  const cloud = await openStoredShop();
  cloud.writeText('tf/a.tfstate', stateOf([firewall(), bucket(), service(), topic('gone')]));
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'], allowed: [{ IPProtocol: 'udp' }] });
  const bindings = [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-files/iam', { bindings });
  await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}?updateMask=invokerIamDisabled`, { invokerIamDisabled: true });
  await byHand(cloud, 'bob', DEPLOY, deploy(1));
  const rule = { name: 'rdp', sourceRanges: ['0.0.0.0/0'], allowed: [{ IPProtocol: 'tcp', ports: ['3389'] }] };
  await byHand(cloud, 'ann', `POST compute compute/v1/${SHOP}/global/firewalls`, rule);
  return cloud;
});

test.each(RELEASES)('the issues of %s give no false news, and the next true one', async (release) => {
  const cloud = await shop();
  const { forge, night } = await openNights('github', cloud);
  for (const name of ['drift.md', 'orphans.md']) forge.post(forge.issues, readFileSync(stored(release, name), 'utf8'));
  await byHand(cloud, 'bob', DEPLOY, deploy(2));
  expect([await night(), await night('orphans')]).toEqual([QUIET, QUIET]);
  expect(forge.issues.map(({ body }) => readable(body))).toEqual([
    expect.stringContaining('by ann@'),
    expect.stringMatching(/Public access.*firewalls\/rdp/s),
  ]);
  Object.assign(forge.issues[0] ?? {}, { body: readFileSync(stored(release, 'drift.md'), 'utf8') });
  await editFirewall(cloud, { allowed: [{ IPProtocol: 'tcp' }] });
  expect((await night()).told).toEqual([expect.stringContaining('No longer a finding: allowed')]);
});

// That of 0.12.0 has the form of 0.11.0.
test.each(['0.10.0', '0.11.0'])('the drift report of %s gives no false news', async (release) => {
  const cloud = await shop();
  await byHand(cloud, 'bob', DEPLOY, deploy(2));
  const drift = await reportBeside(
    cloud,
    `drift --from-terraform tf --grants --known ${stored(release, 'drift.json')}`,
  );
  expect([drift.code, drift.summary.modified]).toEqual([0, 2]);
});

test.each(RELEASES)('the orphans that %s reported are no news, and are read for dangers', async (release) => {
  const cloud = await shop();
  await byHand(cloud, 'bob', DEPLOY, deploy(2));
  const orphans = await reportBeside(
    cloud,
    `orphans --unmanaged --from-terraform tf --known ${stored(release, 'orphans.json')}`,
  );
  expect(orphans.code).toBe(0);
  expect(orphans.unmanaged[0]).toMatchObject({ known: true, dangers: ['public-access'] });
});

test("a list's element and a violation in the issue of 0.12.0 end in silence once they are undone", async () => {
  const cloud = await shop();
  cloud.writeText('tf/a.tfstate', stateOf([firewall()]));
  const condition = "'0.0.0.0/0' in resource.sourceRanges";
  const policy = { name: 'closed', condition, resourceTypes: ['google.compute.firewalls'], actionType: 'DENY' };
  cloud.writeText('closed.yaml', JSON.stringify({ ...policy, description: 'No.' }));
  cloud.writeText('infra.yaml', 'policies: [closed.yaml]');
  const { forge, night, log } = await openNights('github', cloud);
  forge.post(forge.issues, readFileSync(stored('0.12.0', 'violation.md'), 'utf8'));
  await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8'], allowed: [{ IPProtocol: 'tcp' }] });
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: false }]]);
  expect(log()).toContain('The drift is gone');
});

// The issue of orphans remembers their users since 0.13.0. That of drift has kept its form.
test.each(['0.12.0', '0.13.0'])("the issues of %s about a playbook's stack give no false news", async (release) => {
  const forge = await new FakeForge('github').start();
  const env = { ...forge.variables({ name: 'schedule' }), GITHUB_TOKEN: FORGE_TOKEN };
  const cwd = leftFolder(PRICED);
  for (const [check = '', ...flags] of [['drift'], ['orphans', '--unmanaged']]) {
    const issue = stored(check === 'drift' ? '0.12.0' : release, `${check}-of-priced.md`);
    forge.post(forge.issues, readFileSync(issue, 'utf8'));
    const { code } = await infraInside(['ci', check, '--', '--stack', 'app', '--emulator', ...flags], { cwd, env });
    expect([check, code]).toEqual([check, 0]);
  }
  expect([forge.issues, forge.issueComments]).toMatchObject([[{ isOpen: true }, { isOpen: true }], []]);
});
