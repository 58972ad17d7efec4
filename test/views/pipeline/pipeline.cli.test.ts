import { basename, dirname } from 'node:path';
import { expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { founded } from '../../support/cloud/ownership.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { readAnnotations, readMarkdown, readXml } from '../support/parsed.ts';

const FILES = ['r.md', 'r.sarif', 'r.xml', 'github=r.txt'].flatMap((file) => ['--out', file]);

async function reports(cloud: Awaited<ReturnType<typeof openProject>>, argv: readonly string[], exit: number) {
  expectExit(await cloud.run([...argv, ...FILES], { GITHUB_WORKSPACE: dirname(cloud.folder) }), exit);
  return {
    page: readMarkdown(cloud.readText('r.md')).unfolded,
    results: JSON.parse(cloud.readText('r.sarif')).runs[0].results,
    suite: readXml(cloud.readText('r.xml'))[1]?.attributes,
    annotations: readAnnotations(cloud.readText('r.txt')),
  };
}

it('reports a change made outside as a stale digest, as drift, and as a danger of the plan', async () => {
  const cloud = await founded(await openCloudInside());
  const label = (team: string) =>
    cloud.outOfBand('PATCH', '/v3/projects/acme-dns?updateMask=labels', { labels: { team } });
  await label('first');
  const { digest } = (await cloud.plan()).plan;
  await label('other');
  const place = { file: `${basename(cloud.folder)}/playbook.yaml`, line: expect.stringMatching(/^\d\d+$/) };

  const refusal = await reports(cloud, ['apply', '--confirm', digest ?? ''], 5);
  expect(refusal.page).toMatch(/infra apply failed.*DIGEST_STALE.*first.*other/s);
  expect(refusal.results[0]).toMatchObject({ ruleId: 'DIGEST_STALE', level: 'error' });

  const plan = await reports(cloud, ['plan', 'playbook.yaml'], 0);
  expect(plan.page).toMatch(/Outside changes undone.*labels.team: other → dns/s);
  expect(plan.annotations[0]).toMatchObject({ ...place, title: 'Outside changes undone' });
  expect(plan.suite).toMatchObject({ failures: '0' });

  const drift = await reports(cloud, ['drift', 'playbook.yaml'], 2);
  expect(drift.suite).toMatchObject({ tests: '5', failures: '1' });
  expect(drift.annotations[0]).toMatchObject({ ...place, level: 'warning' });
});

it('ranks the deletion of a data store above that of other resources', async () => {
  const cloud = await openProject();
  const secret = { name: `${PROJECT}/secrets/key`, replication: { automatic: {} } };
  await applySteps(cloud, [
    google('route', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/n`, autoCreateSubnetworks: false }),
    google('key', 'secretmanager.secrets.ensure', secret, { protect: false }),
  ]);
  const { page } = await reports(cloud, ['destroy', 'playbook.yaml'], 0);
  expect(page).toMatch(/Data lost \(1\).*secrets\/key.*Deletions \(1\).*networks\/n/s);
});
