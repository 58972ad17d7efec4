import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { folder, google, grant } from '../../../../support/cloud/playbooks.ts';

const THEIRS = { service: 'dns.googleapis.com', auditLogConfigs: [{ logType: 'DATA_READ' }] };
const audit = (resource: string, ...types: string[]) =>
  google('audit', 'iam.auditConfigs.ensure', {
    resource,
    service: 'allServices',
    auditLogConfigs: types.map((logType) => ({ logType })),
  });

it('shares one write with grants, ignores order, and leaves other entries alone', async () => {
  const cloud = await openCloudInside({ seed: { policies: [{ resource: ORG, policy: { auditConfigs: [THEIRS] } }] } });
  cloud.write({
    steps: [
      grant('g', { organization: ORG, role: 'roles/browser', member: 'user:a@acme.example' }),
      audit(ORG, 'DATA_READ', 'ADMIN_READ'),
    ],
  });
  await cloud.applied();
  expect(cloud.writes).toEqual([`POST /v3/${ORG}:setIamPolicy`]);

  cloud.write({ steps: [audit(ORG, 'ADMIN_READ', 'DATA_READ')] });
  expect(stepAt((await cloud.plan()).plan, 'audit').change).toBe('none');
  cloud.write({ steps: [audit(ORG, 'DATA_WRITE')] });
  await cloud.applied('--no-prune');
  expect(cloud.policyOf(ORG)?.auditConfigs).toEqual([
    THEIRS,
    { service: 'allServices', auditLogConfigs: [{ logType: 'DATA_WRITE' }] },
  ]);

  cloud.write({ steps: [google('off', 'iam.auditConfigs.delete', { resource: ORG, service: 'allServices' })] });
  await cloud.applied('--no-prune');
  expect(cloud.policyOf(ORG)).toMatchObject({ auditConfigs: [THEIRS], bindings: [{ role: 'roles/browser' }] });
});

it('is set on a folder of the same run', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [folder('f', { parent: ORG, display_name: 'prod' }), audit('{{ steps.f.resource.name }}', 'DATA_READ')],
  });
  await cloud.applied();
  expect(cloud.policyOf(cloud.folderNamed('prod').name)?.auditConfigs).toHaveLength(1);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
});
