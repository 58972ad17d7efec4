import { expect, test } from 'vitest';
import { ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project } from '../../support/cloud/playbooks.ts';
import { evaluate, openPlaybook, SHARED } from '../../support/scenes/language.ts';

const MODULE = `apiVersion: infra/v1
metadata: { name: inner }
inputs:
  shares: { type: array }
  version: { type: string, default: 1.10 }
  limits: { type: object, default: {}, properties: { steps: { type: array, default: [9.0, 10.0] } } }
outputs:
  all: "{{ workload.shares + [workload.limits.steps | max] }}"
  version: "{{ workload.version }}"
workflow:
  - step: folder
    action: google.cloudresourcemanager.folders.ensure
    input: { parent: ${ORG}, display_name: "v{{ workload.version | replace('.', '-') }}" }
`;

test('a decimal stays a number through data files, inputs and outputs', async () => {
  const cloud = await openPlaybook({
    data: { a: 'a.json', b: 'b.yaml' },
    files: { 'a.json': '{"share": 0.50}', 'b.yaml': 'share: &anchor 0.50\n', 'module.yaml': MODULE },
    steps: [{ step: 'inner', use: './module.yaml', with: { shares: ['{{ data.a.share }}', '{{ data.b.share }}'] } }],
  });
  expect(await evaluate(cloud, 'steps.inner.outputs.all')).toEqual(['0.50', '0.50', '10.0']);
  expect(await evaluate(cloud, 'steps.inner.outputs.all | sum')).toBe(11);
  expect(await evaluate(cloud, "steps.inner.outputs.version == '1.10'")).toBe(true);
});

const people = [
  { name: 'ann', external: false, home: { city: 'Oslo' } },
  { name: 'bo', team: 'ops' },
];

test.each([
  ["rejectattr('extrenal')", 'did you mean "external"?'],
  ["selectattr('home.cty', 'eq', 'Oslo')", 'did you mean "city"?'],
  ["selectattr('mail')", 'which no item has'],
  ["map(attribute='taem', default='web')", 'did you mean "team"?'],
  ["rejectattr('external')", null],
  ["selectattr('mail', 'defined')", null],
  ["map(attribute='mail', default='')", null],
  ["selectattr('name', 'eq', 'cy') | selectattr('mail')", null],
])('the console on %s warns: %s', async (filters, warning) => {
  const cloud = await openPlaybook({ workload: { people } });
  const { code, stderr } = await cloud.run(['console', 'playbook.yaml', `workload.people | ${filters}`]);
  expect([code, stderr]).toEqual([0, warning === null ? '' : expect.stringContaining(warning)]);
});

test('a plan warns once for each template whose attribute no pass of a loop finds', async () => {
  const named = (attribute: string) => `{{ [iter.one] | selectattr('${attribute}') | length }}-{{ iter.one.name }}`;
  const loop = { in: '{{ workload.people }}', iterator: 'one' };
  const cloud = await openPlaybook({
    workload: { people, inside: "{{ workload.people | rejectattr('inWorkload') }}" },
    steps: [
      { ...SHARED, when: "workload.inside | rejectattr('inCondition')" },
      folder('some', { parent: ORG, display_name: `a${named('team')}` }, {}, { loop }),
      folder('none', { parent: ORG, display_name: `b${named('inLoop')}` }, {}, { loop }),
    ],
  });
  const { plan } = await cloud.plan('--offline');
  const warnings = plan.diagnostics.filter(({ code }) => code === 'ATTRIBUTE_UNKNOWN');
  expect(warnings.map(({ detail }) => /"(.*)"/.exec(detail)?.[1]).sort()).toEqual([
    'inCondition',
    'inLoop',
    'inWorkload',
  ]);
  expect(warnings.every(({ source }) => source?.file === 'playbook.yaml')).toBe(true);
});

test("a template that waits for a step's result warns at its step", async () => {
  const read = google('read', 'cloudresourcemanager.organizations.describe', { name: ORG });
  const labels = { n: "{{ [steps.read.resource] | rejectattr('displayNmae') | length | string }}" };
  const cloud = await openPlaybook({ steps: [read, project('web', { project_id: 'acme-web', parent: ORG, labels })] });
  expect(stepAt((await cloud.plan()).plan, 'web')).toMatchObject({
    desired: { labels: { n: '1' } },
    diagnostics: [{ code: 'NOT_VISIBLE' }, { code: 'ATTRIBUTE_UNKNOWN', hint: 'did you mean "displayName"?' }],
  });
});
