import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lifetimeNeeds } from '../../../../src/providers/google/preflight/lifetime-needs.ts';
import { succeed } from '../../../support/ci/repository.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { declared, stepOf } from '../support/steps.ts';

const machine = (project: string, size = {}) => ({
  name: `projects/${project}/zones/europe-west1-b/instances/web`,
  disks: [{ boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/app', ...size } }],
});

test('only a machine that declares the size of its boot disk needs compute.disks.resize', () => {
  const resizes = (size: object) => {
    const declaration = declared(stepOf('web', 'compute.instances.ensure', machine('acme-dev', size)));
    const [needs] = lifetimeNeeds([{ declaration, guard: null, mayWrite: true }], []);
    return needs?.writes.filter(({ permission }) => permission === 'compute.disks.resize');
  };
  expect(resizes({ diskSizeGb: 20 })).toMatchObject([{ place: 'projects/acme-dev' }]);
  expect(resizes({})).toEqual([]);
});

test('init --access derives a role that can grow a boot disk', async () => {
  const cwd = temporaryFolder();
  const declare = (kind: string, input: object) => {
    const workflow = [{ step: 'web', action: `google.${kind}.ensure`, input }];
    const defaults = { project: 'acme-{{ infra.stack }}', reconcile: 'enforce', auth: { type: 'gcp_adc' } };
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow };
    writeFileSync(join(cwd, 'playbook.yaml'), JSON.stringify(playbook));
  };
  const access = () => readFileSync(join(cwd, 'pipeline-access.yaml'), 'utf8');
  declare('pubsub.topics', { name: 'orders' });
  await succeed('init --ci github --project acme-ci --repository-id 4711 --source ./../infra.tgz', { cwd });
  expect(access()).not.toContain('roles/compute.instanceAdmin');
  declare('compute.instances', machine('{{ infra.project }}', { diskSizeGb: 20 }));
  expect(await succeed('init --access', { cwd })).not.toContain('not derived');
  expect(access()).toContain('roles/compute.instanceAdmin');
});
