import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { planSchema } from '../support/cloud/contract.ts';
import {
  codesOf,
  expectExit,
  linesOf,
  ORG,
  ORG_ID,
  openCloudInside,
  parsed,
  stepAt,
  TOKEN,
} from '../support/cloud/google.ts';
import { folder, grant, project } from '../support/cloud/playbooks.ts';

const TEAM = 'group:team@example.com';

it.concurrent('numbers and booleans as they are written: an id of digits, a value that YAML would change', async () => {
  const cloud = await openCloudInside();
  cloud.writeText(
    'playbook.yaml',
    `apiVersion: infra/v1
metadata: { name: scalars }
defaults: { reconcile: enforce, endpoint: "${cloud.emulator.url}", auth: { type: bearer, token_env: INFRA_TEST_TOKEN } }
workflow:
  - step: f
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.ensure, input: { parent: "${ORG}", display_name: 0123 } }
  - step: g
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.organizations.iam.ensure_binding, input: { organization: ${ORG_ID}, role: roles/viewer, member: "${TEAM}" } }
  - step: p
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.projects.ensure, input: { project_id: acme-web, parent: "${ORG}", labels: { a: no, b: 1e3, c: true, d: 007 } } }
`,
  );
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'f').desired).toMatchObject({ display_name: '0123' });
  expect(stepAt(plan, 'g').desired).toMatchObject({ resource: ORG });
  expect(stepAt(plan, 'p').desired).toMatchObject({ labels: { a: 'no', b: '1e3', c: 'true', d: '007' } });
});

it.concurrent('a failure as lines of JSON: version, then the diagnostics', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [folder('f', { parent: 'organisations/1', display_name: 'aaa' })] });
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'ndjson']);
  expect(ended.code).toBe(3);
  expect(linesOf(ended.stdout).map((line) => JSON.parse(line).type)).toEqual(['version', 'diagnostic']);
});

it.concurrent('--eventlog and INFRA_EVENTLOG choose the log; --actor sets the actor', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'aaa' })] });
  const { plan } = await cloud.plan('--eventlog', 'logs/a.jsonl');
  expectExit(await cloud.apply(plan.digest, '--eventlog', 'logs/a.jsonl', '--actor', 'robot'), 0);
  const rows = linesOf(cloud.readText('logs/a.jsonl')).map((line) => JSON.parse(line));
  expect(rows.map((row) => row.actor.user)).toEqual(['robot', 'robot', 'robot', 'robot']);
  expect(existsSync(cloud.logFile)).toBe(false);
  const seen = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { INFRA_EVENTLOG: 'logs/a.jsonl' });
  expect(JSON.parse(seen.stdout).steps[0]).toMatchObject({ change: 'none', record: null });
  const unseen = await cloud.plan();
  expect(stepAt(unseen.plan, 'f')).toMatchObject({ change: 'none', record: 'own' });
});

it.concurrent('plan and apply render with workload.action = apply, unless --set or --workload says otherwise; exec leaves it', async () => {
  const cloud = await openCloudInside();
  const dry_run = "{{ workload.action != 'apply' }}";
  cloud.write({
    workload: { action: 'plan' },
    steps: [folder('shared', { parent: ORG, display_name: '00-shared' }, { dry_run })],
  });
  expect((await cloud.plan()).plan.summary).toMatchObject({ create: 1, held: 0 });
  expect((await cloud.plan('--set', 'action=plan')).plan.summary).toMatchObject({ create: 0, held: 1 });
  expect((await cloud.plan('--set', 'workload.action=plan')).plan.summary).toMatchObject({ held: 1 });
  cloud.writeText('w.yaml', 'action: plan\n');
  expect((await cloud.plan('--workload', 'w.yaml')).plan.summary).toMatchObject({ held: 1 });
  expect((await cloud.exec()).lines[0]?.data).toMatchObject({ dry_run: true });
  expect(cloud.writes).toEqual([]);
});

it.concurrent('with a start step or any next, unreachable steps are skipped with a note', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      { step: 'start', next: [{ step: 'one' }] },
      folder('one', { parent: ORG, display_name: 'folder one' }),
      folder('lost', { parent: ORG, display_name: 'folder lost' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'one').change).toBe('create');
  expect(JSON.stringify(plan.diagnostics) + JSON.stringify(plan.steps)).toContain('lost');
  expect(plan.summary).toMatchObject({ create: 1 });
});

it.concurrent('--set and --workload: dotted paths, list indexes, YAML values, a workload. prefix, the flag over the file', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    workload: { org: ORG_ID, names: [{ folder: 'first name' }, { folder: 'second name' }], deep: { er: 'x' } },
    steps: [
      folder(
        'f',
        { parent: 'organizations/{{ workload.org }}', display_name: '{{ iter.name.folder }}' },
        {},
        { loop: { in: '{{ workload.names }}', iterator: 'name' } },
      ),
    ],
  });
  const names = async (...flags: string[]) =>
    (await cloud.plan('--no-save', ...flags)).plan.steps.map((step) => step.input['display_name']);
  expect(await names('--set', 'names[1].folder=third name')).toEqual(['first name', 'third name']);
  expect(await names('--set', 'workload.names[0].folder=007')).toEqual(['007', 'second name']);
  cloud.writeText('w.yaml', 'names: [ { folder: from the file } ]\n');
  expect(await names('--workload', 'w.yaml')).toEqual(['from the file']);
  expect(await names('--workload', 'w.yaml', '--set', 'names=[{folder: from the flag}]')).toEqual(['from the flag']);
  expect((await cloud.run(['plan', 'playbook.yaml', '--set', 'novalue'])).code).toBe(3);
  expect((await cloud.run(['plan', 'playbook.yaml', '--workload', 'none.yaml'])).code).toBe(3);
});

it.concurrent('plan writes nothing but its plan store; --no-save nothing at all', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [folder('shared', { parent: ORG, display_name: '00-shared' })] });
  await cloud.plan('--no-save');
  expect(() => cloud.readText('.infra/.gitignore')).toThrow();
  const { plan } = await cloud.plan();
  expect(JSON.parse(cloud.readText(`.infra/plans/${plan.digest}.json`))).toMatchObject({
    plan: { digest: plan.digest },
  });
  expect(existsSync(cloud.logFile)).toBe(false);
  expect(cloud.readText(`.infra/plans/${plan.digest}.json`)).not.toContain(TOKEN);
});

it.concurrent('an endpoint that the caller did not allow: planned offline, refused by apply and exec, and no token goes there', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }, { dry_run: '{{ workload.dry | default(false) }}' }),
    ],
  });
  for (const origin of ['', 'http://127.0.0.1:1']) {
    const env = { INFRA_ALLOW_ENDPOINT: origin };
    const planned = await cloud.run(['plan', 'playbook.yaml', '--format', 'json', '--detailed-exitcode'], env);
    expectExit(planned, 2);
    expect(parsed(planned, planSchema)).toMatchObject({ mode: 'offline', digest: null, summary: { unknown: 1 } });
    const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', 'a'.repeat(64)], env);
    expect([refused.code, codesOf(refused.failure.diagnostics)]).toEqual([5, ['ENDPOINT_NOT_ALLOWED']]);
    expect((await cloud.run(['exec', 'playbook.yaml'], env)).code).toBe(5);
  }
  expect(cloud.requests).toEqual([]);
  const flag = ['--allow-endpoint', cloud.emulator.url];
  const allowed = await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode', ...flag], {
    INFRA_ALLOW_ENDPOINT: '',
  });
  expectExit(allowed, 2);
  expect(cloud.requests).toEqual(['GET /v3/folders']);
});

const SEED = {
  folders: [{ id: '1', displayName: 'one', parent: ORG }],
  projects: [{ projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: 'folders/1' }],
};

it.concurrent("only the declared grant is compared: the policy's other members and bindings are not drift", async () => {
  const cloud = await openCloudInside({
    seed: {
      policies: [
        {
          resource: ORG,
          policy: { bindings: [{ role: 'roles/viewer', members: ['user:a@example.com', 'user:b@example.com'] }] },
        },
      ],
    },
  });
  cloud.write({ steps: [grant('a', { organization: ORG, role: 'roles/viewer', member: 'user:a@example.com' })] });
  await cloud.applied();
  const { plan } = await cloud.plan('--reconcile', 'report');
  expect(stepAt(plan, 'a')).toMatchObject({ change: 'none', diff: {}, drift: 'in_sync' });
});

it.concurrent('a plan never records an adoption or ownership', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    steps: [
      project('web', { project_id: 'acme-web', parent: 'folders/1' }, { reconcile: 'adopt' }),
      folder('one', { parent: ORG, display_name: 'one' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'web').change).toBe('adopt');
  expect(stepAt(plan, 'one').record).toBe('own');
  expect(existsSync(cloud.logFile)).toBe(false);
  cloud.write({
    steps: [project('web', { project_id: 'acme-web', parent: 'folders/1' }, { reconcile: 'adopt', dry_run: true })],
  });
  expectExit(await cloud.exec(), 0);
  expect(existsSync(cloud.logFile)).toBe(false);
});

it.concurrent('URNs and keys are opaque: roles with slashes, folders with blanks and odd letters', async () => {
  const cloud = await openCloudInside();
  const name = 'a folder_with-ümläut 1';
  cloud.write({
    steps: [
      grant(
        'g',
        {
          organization: ORG,
          role: '{{ iter.role }}',
          member:
            'principal://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/subject/repo:o/r:ref',
        },
        {},
      ),
      folder('odd', { parent: ORG, display_name: name }),
    ].map((step) =>
      step.step === 'g'
        ? { ...step, loop: { in: ['roles/browser', 'organizations/123456789012/roles/own.role'], iterator: 'role' } }
        : step,
    ),
  });
  const { plan } = await cloud.plan();
  expectExit(await cloud.apply(plan.digest), 0);
  const again = await cloud.plan('--detailed-exitcode');
  expect([again.code, again.plan.summary['none']]).toEqual([0, 3]);
  expect((await cloud.plan('--target', 'g[organizations/123456789012/roles/own.role]')).plan.summary).toMatchObject({
    none: 1,
    skipped: 2,
  });
});

it.concurrent('a plan ignores changes to anything unmanaged', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: 'folders/1', labels: { team: 'web' } })] });
  await cloud.applied();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=labels,displayName', {
    labels: { team: 'web', theirs: 'x' },
    displayName: 'Renamed by hand',
  });
  const { plan, code } = await cloud.plan('--detailed-exitcode');
  expect([code, stepAt(plan, 'web').diff]).toEqual([0, {}]);
});
