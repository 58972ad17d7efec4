import { expect, test } from 'vitest';
import { codesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { project } from '../../support/cloud/playbooks.ts';

test.each([{}, { labels: { team: 'web' } }])(
  'a reserved word in the id of an existing project is no warning: %j',
  async (edit) => {
    const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-ssl-certs', parent: ORG }] } });
    cloud.write({
      steps: [project('certs', { project_id: 'acme-ssl-certs', parent: ORG, ...edit }, { dry_run: false })],
    });
    expect(codesOf((await cloud.plan('--offline')).plan.diagnostics)).toContain('DOUBTFUL_VALUE');
    expect((await cloud.plan()).plan.diagnostics).toEqual([]);
    expect((await cloud.exec()).stderr).not.toContain('reserved');
  },
);
