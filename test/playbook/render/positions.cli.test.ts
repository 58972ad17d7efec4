import { expect, it } from 'vitest';
import { openCloudInside } from '../../support/cloud/google.ts';

const GOOD = 'group:ops@acme.example';

it.each([
  ['a templated list of a role map', [`  roles/browser: [${GOOD}]`, `  roles/viewer: "{{ ['analysts'] }}"`], [10]],
  ['a template in a list', [`  - ${GOOD}`, `  - "{{ 'analysts' | lower }}"`, 'role: roles/viewer'], [10]],
  ['one of two templates', [`  - "{{ '${GOOD}' }}"`, `  - "{{ 'analysts' }}"`, 'role: roles/viewer'], [8]],
  ['the lists of two roles', ['  roles/browser: [analysts]', '  roles/viewer: [analysts]'], [9, 10]],
])('a bad member in %s is shown at its own line, or else at the key', async (_, members, lines) => {
  const cloud = await openCloudInside();
  const input = ['project_id: acme-data', 'members:', ...members].map((line) => `      ${line}`);
  const head = ['apiVersion: infra/v1', 'metadata: { name: data }', 'workflow:', '  - step: grants'];
  const action = ['    action: google.cloudresourcemanager.projects.iam.ensure_binding', '    input:'];
  cloud.writeText('playbook.yaml', [...head, ...action, ...input, ''].join('\n'));
  const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--offline']);
  expect(failure.diagnostics.map(({ source }) => source?.line)).toEqual(lines);
});
