import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { once } from '../../../../src/core/values/value.ts';
import { ACTIONS, GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { infraInside, runInfra } from '../../../support/program/cli-host.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const validatorOf = once(async (words) => {
  const { stdout } = await runInfra(['schema', ...words.split(' ')]);
  return new Ajv({ strictTypes: false, inlineRefs: false, code: { optimize: false } }).compile(JSON.parse(stdout));
});

async function errorsOf(schema: string, document: unknown): Promise<string> {
  const validate = await validatorOf(schema);
  validate(document);
  return (validate.errors ?? [])
    .map(({ instancePath, params }) => `${instancePath} ${JSON.stringify(params).slice(0, 80)}`)
    .join('\n');
}

const playbookOf = (...workflow: object[]) => ({ apiVersion: 'infra/v1', metadata: { name: 'p' }, workflow });
const stepErrors = (keys: string) => errorsOf('playbook', playbookOf(parse(`{ step: a, ${keys} }`)));
const filesBelow = (folder: string) =>
  readdirSync(join(ROOT, folder), { recursive: true }).map((path) => join(folder, String(path)));
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

describe('the schema of a playbook', () => {
  const playbooks = ['fixtures', 'src/playbook/modules/shipped']
    .flatMap(filesBelow)
    .filter((path) => path.endsWith('.yaml') && !path.includes('mistakes') && /^workflow:/m.test(read(path)));

  it.each(playbooks)('accepts %s', async (path) => {
    expect(await errorsOf('playbook', parse(read(path), { merge: true }))).toBe('');
  });

  it("accepts each kind's example", async () => {
    const steps = [
      ...GENERIC_KINDS.refinements.flatMap(({ kind, example }) =>
        example ? { action: `google.${kind}.ensure`, input: example } : [],
      ),
      ...[...ACTIONS.values()].map(({ definition: { actions, example } }) => ({
        action: `google.${actions[0]?.name}`,
        input: example,
      })),
    ];
    expect(await errorsOf('playbook', playbookOf(...steps.map((keys) => ({ step: 'a', ...keys }))))).toBe('');
  });

  const FIREWALL = 'action: google.compute.firewalls.ensure';
  const GROUP = 'action: yandex.vpc.security_group.ensure';

  it.each([
    `${FIREWALL}, input: { direction: "{{ x }}", priority: "{{ x }}", allowed: "{{ x }}", logConfig: "{{ x }}" }`,
    `${FIREWALL}, input: "{{ x }}", reconcile: "{{ x }}", protect: "{{ x }}", poll: { interval_ms: "{{ x }}" }`,
    `${FIREWALL}, input: { priority: "10", description: 5, disabled: null }, dry_run: "YES", timeout: 30`,
    `${FIREWALL}, input: { allowed: [{ $loop: { in: [1], iterator: i }, $when: true, $value: { ports: [80] } }] }`,
    `${FIREWALL}, unchecked: [warmth, direction], input: { warmth: 1, direction: SIDEWAYS }`,
    'action: google.sqladmin.instances.ensure, input: { databaseVersion: POSTGRES_29 }',
    `${FIREWALL}, version: beta, input: { onlyInBeta: 1 }`,
    `${GROUP}, input: { rules: [{ direction: INGRESS, port: "22" }] }`,
    'action: google.storage.buckets.objects.ensure, input: { bucket: b, name: n, content: c }',
    'action: google.dataproc.workflowTemplates.ensure, input: { anything: 1 }',
    'action: "{{ x }}", auth: { credential: admin }, next: { arcs: [{ step: b }] }',
    'use: ./queue.yaml, with: { tier: "{{ iter.t }}" }, loop: [{ in: [dev], iterator: t }], stack: prod',
    'use: infra/postgres, with: { disk_gb: "{{ x }}", version: 17 }, logical_id: old',
    `${FIREWALL}, loop: [web, 2, [a], { name: a, mode: b }]`,
    `${FIREWALL}, loop: { web: 80, operator: { mode: b } }`,
    'use: ./queue.yaml, loop: "{{ workload.queues }}"',
    'tool: { kind: shell, command: ls }',
    `${FIREWALL}, project: "{{ infra.project }}-net", labels: { team: net }, input: { name: a, network: b }`,
    'action: google.container.clusters.nodePools.ensure, region: us-east1, input: { cluster: a, name: b }',
    'action: google.cloudkms.keyRings.cryptoKeys.list, input: { location: us, keyRing: a }',
    'use: infra/network, project: acme-net, region: us-east1, zone: us-east1-b, labels: "{{ x }}"',
    `${GROUP}, labels: { team: net }`,
  ])('accepts %s', async (keys) => {
    expect(await stepErrors(keys)).toBe('');
  });

  it.each([
    [`${FIREWALL}, input: { directon: INGRESS }`, 'directon'],
    [`${FIREWALL}, input: { direction: SIDEWAYS }`, '/input/direction'],
    ['action: google.sqladmin.instances.ensure, input: { databaseVersion: POSTGRES_170 }', '/input/databaseVersion'],
    [`${FIREWALL}, unchecked: { warmth: 1 }`, '/unchecked'],
    [`${FIREWALL}, input: { priority: high }`, '/input/priority'],
    [`${FIREWALL}, input: { allowed: [{ $when: true, $value: { prots: [] } }] }`, 'prots'],
    [`${FIREWALL}, reconcile: enforced`, '/reconcile'],
    [`${FIREWALL}, guard: { require_org: "{{ x }}" }`, '/guard/require_org'],
    [`${FIREWALL}, tool: { kind: provider }`, '/action'],
    [`tool: { kind: provider, ${FIREWALL}, input: { directon: 1 } }`, 'directon'],
    ['service: cloudresourcemanager.googleapis.com, action: projects.ensure, input: { lables: {} }', 'lables'],
    [`${GROUP}, input: { rules: [{ port: 70000 }] }`, '/rules/0/port'],
    [`${GROUP}, settings: { folder: a }`, '"folder"'],
    [`${GROUP}, zone: ru-central1-a`, '/zone'],
    [`tool: { kind: provider, ${GROUP}, project: a }`, '/project'],
    [`${FIREWALL}, labels: [a]`, '/labels'],
    ['action: google.pubsub.topcs.ensure', '/action'],
    ['use: infra/netwrk', '/use'],
    ['use: infra/network, with: { projct: a }', 'projct'],
    ['use: infra/postgres, with: { disk_gb: 5 }', '/with/disk_gb'],
    [`${FIREWALL}, loop: []`, '/loop'],
    [`${FIREWALL}, loop: {}`, '/loop'],
    [`${FIREWALL}, loop: { web: 80, mode: 1 }`, '/loop'],
    [`${FIREWALL}, loop: { in: [a], iterater: x }`, '"missingProperty":"iterator"'],
    [`${FIREWALL}, loop: null`, '/loop'],
    [`${FIREWALL}, loop: web`, '/loop'],
    [`${FIREWALL}, loop: [{ in: [a], iterater: x }]`, '"missingProperty":"iterator"'],
    [`${FIREWALL}, input: { allowed: [{ $loop: [1], $value: {} }] }`, '/$loop'],
    ['depend_on: [b]', 'depend_on'],
    ['with: { a: 1 }', '"use"'],
  ])('refuses %s', async (keys, expected) => {
    expect(await stepErrors(keys)).toContain(expected);
  });

  it('checks the declarations of inputs at any depth', async () => {
    const inputs = { names: { type: 'array', items: { type: 'text' } } };
    expect(await errorsOf('playbook', { ...playbookOf({ step: 'a' }), inputs })).toContain('/inputs/names/items/type');
  });

  it('describes further kinds by --service', async () => {
    const kind = 'google.dataproc.workflowTemplates';
    const definitions = async (...flags: string[]) =>
      JSON.parse((await runInfra(['schema', 'playbook', ...flags])).stdout).definitions;
    expect((await definitions())[kind]).toBeUndefined();
    expect((await definitions('--service', 'dataproc.googleapis.com'))[kind].properties).toHaveProperty('jobs');
  });
});

it.each([
  ['playbok', 'did you mean "playbook"?'],
  ['playbook --service spaner', 'did you mean "spanner"?'],
  ['plan --service spanner', 'has no meaning'],
])('infra schema %s is a usage error', async (words, expected) => {
  expect(await runInfra(['schema', ...words.split(' ')])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining(expected),
  });
});

it.each([
  [
    '{ playbooks: [a.yaml], defaults: { prune: true }, guard: { require_org: 1 }, ignore: [{ urn: a, reason: b }] }',
    true,
  ],
  ['{ credentials: { ci: { type: service_account, key_file: /k } }, stacks: { a: { settings: { b: 1 } } } }', true],
  ['{ defaults: { project: acme-shop, region: us-east1, zone: us-east1-b, labels: { team: shop } } }', true],
  ['{ defaults: { auth: admin } }', false],
  ['{ parallelism: 0 }', false],
  ['{ credentials: { ci: { type: service_account } } }', false],
  ['{ playbooks: [a.yaml], expose_env: [A] }', false],
])('the configuration %s is valid: %s', async (text, isValid) => {
  expect((await errorsOf('config', parse(text))) === '').toBe(isValid);
});

describe('the schemas of results', () => {
  it.each(['json', 'ndjson'])("fit each verb's %s, and the log", async (format) => {
    const cwd = temporaryFolder();
    const playbook = join(cwd, 'playbook.yaml');
    cpSync(join(ROOT, 'fixtures/kinds/service-account.yaml'), playbook);
    const run = async (schema: string, ...argv: string[]) => {
      const { stdout, code } = await infraInside([...argv, '--emulator', '--format', format], { cwd });
      const documents = format === 'json' ? [JSON.parse(stdout)] : linesOf(stdout);
      for (const one of documents)
        expect(await errorsOf(format === 'json' ? schema : 'event', one), argv.join(' ')).toBe('');
      expect(code === 3, stdout).toBe(argv.includes('missing.yaml'));
      return String(documents.find(({ digest }) => digest)?.digest);
    };
    const rows = () => linesOf(readFileSync(join(cwd, '.infra/emulator/eventlog.jsonl'), 'utf8'));
    await run('plan', 'plan', 'missing.yaml');
    await run('plan', 'apply', '--confirm', await run('plan', 'plan', playbook));
    await run('plan', 'adopt', playbook);
    await run('report', 'output', playbook);
    const { urn, stack, desired } = rows().find(({ type }) => type === 'provider.fact').provider_fact;
    const scope = `--provider google --from projects/${desired.project_id}`;
    const reports = [
      'drift',
      'recover',
      'doctor --provider google',
      'log show',
      'log verify',
      'log owned',
      `why ${urn}`,
      `forget ${urn}`,
    ];
    for (const line of [...reports, `inventory ${scope}`, `import ${scope}`]) await run('report', ...line.split(' '));
    expect(
      await errorsOf(
        'report',
        JSON.parse((await infraInside(['graph', playbook, '--format', 'json'], { cwd })).stdout),
      ),
    ).toBe('');
    await run('report', 'orphans', join(ROOT, 'fixtures/playbooks/org-foundation/playbook.yaml'), '--stack', stack);
    await run('plan', 'destroy', playbook, '--confirm', await run('plan', 'destroy', playbook));
    for (const row of rows()) expect(await errorsOf('event', row)).toBe('');
    for (const fact of rows().flatMap((row) => row.provider_fact ?? [])) expect(await errorsOf('fact', fact)).toBe('');
  });

  it.each(filesBelow('fixtures/released').filter((path) => path.endsWith('eventlog.jsonl')))('fit %s', async (path) => {
    for (const row of linesOf(read(path))) expect(await errorsOf('event', row)).toBe('');
  });

  it.each(['plan', 'report', 'fact', 'event'])('%s refuses a document that lacks its keys', async (schema) => {
    expect(await errorsOf(schema, { format_version: '1.0', command: 'plan', type: 'fact' })).toContain(
      'missingProperty',
    );
  });
});
