import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { orphans } from '../../../support/cloud/ownership.ts';
import { project } from '../../../support/cloud/playbooks.ts';

const DENIED = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'denied' } };

it('names an unreadable policy and lists the other policies\' grants, instead of only saying "no orphans"', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { stack: 'prod' },
    steps: [
      project('web', { project_id: 'acme-web', parent: ORG }),
      project('dns', { project_id: 'acme-dns', parent: ORG }),
    ],
  });
  await cloud.applied();
  await cloud.outOfBand('POST', '/v3/projects/acme-dns:setIamPolicy', {
    policy: { version: 3, bindings: [{ role: 'roles/browser', members: ['user:eve@example.com'] }] },
  });
  const deny = () =>
    cloud.emulator.addFault({
      path: 'acme-web:getIamPolicy',
      action: { kind: 'respond', status: 403, body: DENIED },
    });
  deny();
  const found = await orphans(cloud, 'playbook.yaml', '--grants');
  expectExit(found, 4);
  expect(found.document.grants).toMatchObject([{ resource: 'projects/acme-dns', member: 'user:eve@example.com' }]);
  expect(codesOf(found.document.diagnostics)).toEqual(['PERMISSION_DENIED']);
  expect(found.document.diagnostics[0]?.detail).toContain('projects/acme-web');
  expect(found.document.diagnostics[0]?.detail).toContain('unchecked');
  expect(found.document.diagnostics[0]?.detail).not.toContain('nothing is listed');
  deny();
  const human = await cloud.run(['orphans', 'playbook.yaml', '--grants']);
  expectExit(human, 4);
  expect(human.stdout).toMatch(/^warning: The grants of 1 resource .*could not be read.*Incomplete/ms);
});
