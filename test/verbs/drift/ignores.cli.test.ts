import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }
workload: { image: us-docker.pkg.dev/acme/shop/web:1, instances: 3 }
workflow:
  - { step: project, use: infra/project, with: { project: acme-shop, parent: organizations/123456789012, billing_account: 0A1B2C-3D4E5F-6A7B8C, services: [run] } }
  - step: web
    action: google.run.services.ensure
    input:
      name: projects/acme-shop/locations/europe-west1/services/web
      template:
        containers: [{ image: "{{ workload.image }}" }]
        scaling: { maxInstanceCount: "{{ workload.instances }}" }
`;
const PATH = 'template.scaling.maxInstanceCount';

test('ignore takes the printed path inside a declared field, and the rest of that field still counts', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'shop.yaml'), PLAYBOOK);
  writeFileSync(join(cwd, 'infra.yaml'), `ignore: [{ urn: "google:run:*", field: ${PATH}, reason: load test }]\n`);
  const run = async (...argv: string[]) =>
    JSON.parse((await infraInside([...argv, 'shop.yaml', '--emulator', '--format', 'json'], { cwd })).stdout);
  const apply = async (...flags: string[]) => run('apply', ...flags, '--confirm', (await run('plan', ...flags)).digest);
  const colleague = ['--eventlog', 'colleague.jsonl', '--set', 'instances=10'];
  await apply();

  await apply(...colleague);
  expect((await run('drift')).summary).toMatchObject({ ignored: 1, modified: 0 });

  await apply(...colleague, '--set', 'image=us-docker.pkg.dev/acme/shop/web:2');
  expect((await run('drift')).resources).toContainEqual(
    expect.objectContaining({ drift: 'modified', ignored: null, ignored_fields: { [PATH]: 'load test' } }),
  );
});
