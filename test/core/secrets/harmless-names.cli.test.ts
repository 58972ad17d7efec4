import { expect, it } from 'vitest';
import { type Cloud, openCloudInside } from '../../support/cloud/google.ts';
import { BUCKET, bucket, openAppliedFiles, playbook } from '../../support/scenes/adopt-write.ts';

const PLACE = 'projects/acme-shop/locations/global';

/** A playbook of one certificate and `more`, which starts at line 10. */
function certificate(cloud: Cloud, authorizations: string, more = ''): void {
  const lines = [
    'apiVersion: infra/v1',
    'metadata: { name: shop }',
    'defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }',
    'workflow:',
    '  - step: certificate',
    '    action: google.certificatemanager.certificates.ensure',
    '    input:',
    `      name: ${PLACE}/certificates/site`,
    `      managed: { domains: [acme.example], dnsAuthorizations: ${authorizations} }`,
  ];
  cloud.writeText('playbook.yaml', `${lines.join('\n')}\n${more}\n`);
}

/** Why `apply` refuses the digest alone. Null if the plan has kept its playbook. */
async function refusal(authorizations: string, more = '', ...flags: readonly string[]): Promise<string | null> {
  const cloud = await openCloudInside();
  certificate(cloud, authorizations, more);
  const { digest } = (await cloud.plan('--emulator', ...flags)).plan;
  const { stdout } = await cloud.run(['apply', '--emulator', '--confirm', digest ?? '', '--format', 'json']);
  return stdout.includes('CONFIRM_REQUIRED') ? JSON.parse(stdout).diagnostics[0].detail : null;
}

const NAME = `${PLACE}/dnsAuthorizations/site`;
const service = (container: string) =>
  `  - { step: web, action: google.run.services.ensure, input: { name: projects/acme-shop/locations/us-west2/services/web, template: { containers: [{ image: a, ${container} }] } } }`;

it.concurrent.each([
  ['a list of templates', `["{{ '${NAME}' }}"]`, ''],
  ['a list of names', `[${NAME}]`, ''],
  ['a list of links', `["//certificatemanager.googleapis.com/${NAME}"]`, ''],
  ['the workload', '"{{ workload.dnsAuthorizations }}"', 'workload: { dnsAuthorizations: [site] }'],
  [
    "a secret's name with a template in it",
    '[]',
    service(`env: [{ name: A, valueSource: { secretKeyRef: { secret: "db-{{ 'x' }}", version: latest } } }]`),
  ],
])('a harmless field is no secret in %s', async (_, authorizations, more) => {
  expect(await refusal(authorizations, more)).toBeNull();
});

it.concurrent.each([
  ['the workload', 'workload:\n  db_password: hunter2', 'playbook.yaml:11'],
  ['a list in the workload', 'workload:\n  apiTokens: [hunter2]', 'playbook.yaml:11'],
  ['a variable', service('env: [{ name: DB_PASSWORD, value: hunter2 }]'), 'playbook.yaml:10'],
  [
    'a disabled step',
    service('password: hunter2').replace('step: web,', 'step: web, enabled: false,'),
    'playbook.yaml:10',
  ],
])('the refusal names the line of a secret in %s', async (_, more, place) => {
  const detail = await refusal(`[${NAME}]`, more);
  expect(detail).toContain(`secret at ${place},`);
  expect(detail).not.toContain('hunter2');
});

it.concurrent('the refusal names the key of a secret in --set', async () => {
  expect(await refusal(`[${NAME}]`, '', '--set', 'db.password=hunter2')).toContain('at --set db.password,');
});

it.concurrent('a dry run of exec shows a harmless field', async () => {
  const cloud = await openCloudInside();
  certificate(cloud, `[${NAME}]`, '    dry_run: true');
  const { stdout } = await cloud.exec('--emulator');
  expect(stdout).toContain(NAME);
  expect(stdout).not.toContain('redacted');
});

/** What `adopt --write` prints after a bucket was changed by hand. The workload is on line 5. */
async function editOf(workload: string, more = ''): Promise<string> {
  const steps = bucket('assets', 'storageClass: STANDARD');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps, workload) }));
  cloud.writeText('playbook.yaml', playbook(cloud, steps + more, workload));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  return (await cloud.run(['adopt', 'playbook.yaml', '--write'], { COLUMNS: '300' })).stdout;
}

it.concurrent('adopt --write names the line of a secret in place of the edited lines', async () => {
  const stdout = await editOf('{ db_password: hunter2 }');
  expect(stdout).toContain('may hold a secret at playbook.yaml:5.');
  expect(stdout).not.toMatch(/hunter2|^\+ .*NEARLINE/m);
});

it.concurrent('adopt --write shows the edited lines despite a harmless field', async () => {
  const held = `  - step: certificate
    action: google.certificatemanager.certificates.ensure
    dry_run: true
    input: { name: ${PLACE}/certificates/site, managed: { domains: [acme.example], dnsAuthorizations: [site] } }
`;
  expect(await editOf('{}', held)).toMatch(/^\+ .*NEARLINE/m);
});

it.concurrent.each([
  ['where a secret is', 'workload: { password_env: DB, token_file: a.txt, secret_name: db, credential: ci }'],
  ["a resource's name", 'workload: { secret: projects/acme-shop/secrets/db }'],
  ['an empty list or map', 'workload: { tokens: [], secrets: {} }'],
  ['a template', `workload: { db_password: "{{ env.DB | default('') }}" }`],
])('a key that sounds secret is harmless if its value is %s', async (_, more) => {
  expect(await refusal(`[${NAME}]`, more)).toBeNull();
});

it.concurrent.each([
  ['a harmless field of the input', 'workload: { authorization: hunter2 }'],
  ['a key in camel case that no kind has', 'workload: { proxyAuthorization: hunter2 }'],
])('a value is still guessed to be a secret beside %s', async (_, more) => {
  expect(await refusal(`[${NAME}]`, more)).toContain('secret at playbook.yaml:10,');
});
