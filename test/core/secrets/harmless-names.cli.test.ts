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

/** The plan as it is printed, and as it is stored. */
async function planned(authorizations: string, more = '', ...flags: readonly string[]) {
  const cloud = await openCloudInside();
  certificate(cloud, authorizations, more);
  const { plan, stdout } = await cloud.plan('--emulator', ...flags);
  return {
    cloud,
    digest: `${plan.digest}`,
    stdout,
    stored: cloud.readText(`.infra/emulator/plans/${plan.digest}.json`),
  };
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
  expect((await planned(authorizations, more)).stdout).not.toContain('redacted');
});

it.concurrent.each([
  ['the workload', 'workload:\n  db_password: hunter2'],
  ['a list in the workload', 'workload:\n  apiTokens: [hunter2]'],
  ['a key that sounds like a harmless field', 'workload: { authorization: hunter2, proxyAuthorization: hunter2 }'],
  ['a variable', service('env: [{ name: DB_PASSWORD, value: hunter2 }]')],
  ['a disabled step', service('password: hunter2').replace('step: web,', 'step: web, enabled: false,')],
])('a stored plan lacks a secret in %s, and its digest alone is taken', async (_, more) => {
  const { cloud, digest, stored } = await planned(`[${NAME}]`, more);
  expect(stored).not.toContain('hunter2');
  const { stdout } = await cloud.run(['apply', '--emulator', '--confirm', digest, '--format', 'json']);
  expect(JSON.parse(stdout).digest).toBe(digest);
});

it.concurrent('the refusal names the key of a secret in --set', async () => {
  const { cloud, digest } = await planned(`[${NAME}]`, 'workload: { db: {} }', '--set', 'db.password=hunter2');
  const { failure } = await cloud.fail(['apply', '--emulator', '--confirm', digest]);
  expect(failure.diagnostics[0]?.detail).toContain('--set db.password is not stored');
});

it.concurrent('a dry run of exec shows a harmless field', async () => {
  const cloud = await openCloudInside();
  certificate(cloud, `[${NAME}]`, '    dry_run: true');
  const { stdout } = await cloud.exec('--emulator');
  expect(stdout).toContain(NAME);
  expect(stdout).not.toContain('redacted');
});

/** What `adopt --write` prints after a bucket was changed by hand. */
async function editOf(workload: string, more = '', storageClass = 'STANDARD'): Promise<string> {
  const steps = bucket('assets', `storageClass: ${storageClass}`);
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps, workload) }));
  cloud.writeText('playbook.yaml', playbook(cloud, steps + more, workload));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  return (await cloud.run(['adopt', 'playbook.yaml', '--write'], { COLUMNS: '300' })).stdout;
}

it.concurrent.each([
  ['by its key', '{ class: STANDARD, db_password: hunter2 }', ''],
  ['in a comment', '{ class: STANDARD } # DB_PASSWORD=hunter2', ''],
  [
    'that only its use marks',
    '{ class: STANDARD, word: hunter2 }',
    'outputs: { word: "{{ workload.word | secret }}" }',
  ],
])('adopt --write does not show an edited line with a secret %s', async (_, workload, more) => {
  const stdout = await editOf(workload, more, '"{{ workload.class }}"');
  expect(stdout).toContain('The edited lines of playbook.yaml are not shown');
  expect(stdout).not.toMatch(/hunter2|^\+ .*NEARLINE/m);
});

it.concurrent('adopt --write shows the edited lines despite a secret on another line', async () => {
  const stdout = await editOf('{ db_password: hunter2 }');
  expect(stdout).toMatch(/^\+ .*NEARLINE/m);
  expect(stdout).not.toContain('hunter2');
});

it.concurrent('adopt --write shows the edited lines despite a harmless field', async () => {
  const held = `  - step: certificate
    action: google.certificatemanager.certificates.ensure
    dry_run: true
    input: { name: ${PLACE}/certificates/site, managed: { domains: [acme.example], dnsAuthorizations: [site] } }
`;
  expect(await editOf('{}', held)).toMatch(/^\+ .*NEARLINE/m);
});
