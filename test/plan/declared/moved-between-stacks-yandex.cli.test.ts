import type { Plan } from '@stateless-infra/infra';
import { expect, test } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { openYcWithKnobs } from '../../support/yandex-services/steps.ts';

const step = (name: string, kind: string, input: object) => ({ step: name, action: `yandex.${kind}.ensure`, input });

const REST = step('rest', 'vpc.network', { name: 'rest' });
const named = (name: string) => [
  step('vpc', 'vpc.network', { name }),
  step('files', 'storage.bucket', { name: `acme-${name}`, labels: { team: 'blue' } }),
  step('sa', 'iam.service_account', { name }),
  step('grant', 'iam.grant', { role: 'viewer', folder_id: FOLDER, service_account_id: '{{ steps.sa.resource.id }}' }),
];

/** The stack `old` has applied the steps, and only `new` has them now. */
async function afterMoving(steps: readonly object[]) {
  const cloud = await openYcWithKnobs();
  const defaults = {
    reconcile: 'enforce',
    protect: false,
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  const write = (name: string, workflow: readonly object[]) =>
    cloud.writeText(`${name}.yaml`, yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }));
  const apply = async (line: string) => {
    const plan = await cloud.json(line);
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    expectExit(await cloud.run(['apply', '--confirm', plan.digest]), 0);
    return plan;
  };
  const stacks = { old: { playbooks: ['old.yaml'] }, new: { playbooks: ['new.yaml'] } };
  cloud.writeText('infra.yaml', yamlText({ exclusive: true, stacks }));
  write('old', [REST, ...steps]);
  await apply('plan --stack old');
  write('old', [REST]);
  write('new', steps);
  return { cloud, apply, write };
}

test('a destroy keeps resources whose steps have moved to another stack, until the hints hand them over', async () => {
  const { cloud, apply } = await afterMoving(named('shop'));
  expect((await cloud.json('plan --all --prune')).summary.delete).toBe(0);
  expect((await cloud.json('destroy --stack old --prune')).summary.delete).toBe(1);
  expect((await cloud.json('orphans --stack old --plan-destroy clean.yaml')).orphans).toHaveLength(4);
  expect(() => cloud.readText('clean.yaml')).toThrow('ENOENT');

  const steps: { held: string | null; diagnostics: { hint: string }[] }[] = (
    await cloud.json('destroy --stack old --prune')
  ).steps;
  expect(steps.flatMap(({ held }) => held ?? []).sort()).toEqual(
    ['files', 'grant', 'sa', 'vpc'].map((name) => `declared by stack "new" (step ${name})`),
  );
  const hints = steps.flatMap(({ diagnostics }) => diagnostics.map(({ hint }) => hint));
  for (const words of hints.flatMap((hint) => /run yc (.*) --folder-id/.exec(hint)?.[1] ?? []))
    await cloud.yc(...words.split(' '));
  for (const hint of hints) {
    expect((await apply(hint.split(': infra ')[1] ?? '')).summary).toMatchObject({ create: 0, delete: 0 });
    expect((await cloud.json('plan --stack old --prune')).summary.delete).toBe(0);
  }

  for (const stack of ['old', 'new']) {
    expect(await cloud.json(`plan --stack ${stack} --prune`)).toMatchObject({ undeclared: [], diagnostics: [] });
    expectExit(await cloud.run(['plan', '--stack', stack, '--prune', '--detailed-exitcode']), 0);
  }
  expect((await cloud.json('destroy --stack new')).summary.delete).toBe(4);
});

test.each([
  ['one plan', ['plan --all --prune']],
  ['two jobs', ['plan --stack old --prune', 'plan --stack new']],
])('steps move in %s: their resources get the new labels, and keep a protect: true, but no false', async (_, lines) => {
  const [vpc, ...others] = named('shop');
  const { cloud, apply } = await afterMoving([{ ...vpc, protect: true }, ...others]);
  cloud.writeText('new.yaml', cloud.readText('new.yaml').replace(/^ *protect: \w+\n/gm, ''));
  const early = await cloud.json('plan --stack new');
  expect(early.summary, JSON.stringify(early)).toMatchObject({ blocked: 0, create: 0, update: 0 });

  for (const line of lines) expect((await apply(line)).summary).toMatchObject({ create: 0, delete: 0, blocked: 0 });

  expect((await cloud.json('log owned --stack old')).owned).toHaveLength(1);
  expect((await cloud.json('log owned --stack new')).owned).toHaveLength(4);
  expectExit(await cloud.run(['plan', '--all', '--prune', '--detailed-exitcode']), 0);
  const { steps } = await cloud.json('destroy --stack new');
  expect(steps.filter(({ held }: { held: string | null }) => held !== null)).toMatchObject([
    { step: 'files' },
    { step: 'vpc' },
  ]);
});

test('the same steps with other names keep nothing, whether or not they are applied', async () => {
  const { cloud, apply } = await afterMoving(named('shop-{{ infra.stack }}'));
  expect((await cloud.json('plan --stack old --prune')).summary.delete).toBe(4);
  await apply('plan --stack new');
  expect((await cloud.json('plan --stack old --prune')).summary.delete).toBe(4);
});

test('a stack whose folder is an unpublished output counts by its facts, with a warning', async () => {
  const { cloud } = await afterMoving(named('shop').slice(0, 1));
  cloud.writeText(
    'infra.yaml',
    'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [old] } }',
  );
  cloud.writeText('new.yaml', cloud.readText('new.yaml').replace(FOLDER, '"{{ needs.old.outputs.folder }}"'));
  const plan = await cloud.json('plan --stack old --prune');
  expect(plan).toMatchObject({ summary: { delete: 1 }, diagnostics: [{ code: 'NEEDS_UNKNOWN' }] });
});

test('a name with an unpublished output keeps the resources that fit it', async () => {
  const { cloud } = await afterMoving([
    step('a', 'vpc.network', { name: 'shop-blue' }),
    step('b', 'vpc.network', { name: 'mail-blue' }),
  ]);
  cloud.writeText(
    'infra.yaml',
    'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [old] } }',
  );
  cloud.writeText(
    'new.yaml',
    cloud.readText('new.yaml').replace('mail-', 'post-').replaceAll('blue', '{{ needs.old.outputs.team }}'),
  );
  const plan = await cloud.json('plan --stack old --prune');
  expect(plan).toMatchObject({ summary: { delete: 1 }, diagnostics: [] });
  expect(plan.steps).toContainEqual(expect.objectContaining({ record: 'offer' }));
  expectExit(await cloud.run(['apply', '--confirm', plan.digest]), 0);
  const { steps } = await cloud.json('plan --stack old --prune');
  expect(steps).toContainEqual(expect.objectContaining({ held: 'perhaps declared by stack "new" (step a)' }));
});

test('a create in a resource that has yet to move is blocked in the plan, until the hint has moved that', async () => {
  const vpc = step('vpc', 'vpc.network', { name: 'shop' });
  const { cloud, apply, write } = await afterMoving([vpc]);
  const input = { name: 'shop', network_dependency: 'vpc', zone_id: 'ru-central1-a', ipv4_cidr: '10.1.0.0/24' };
  const later = { ...step('sa', 'iam.service_account', { name: 'shop' }), depends_on: ['vpc'] };
  write('new', [vpc, step('subnet', 'vpc.subnet', input), later]);
  const plan: Plan = await cloud.json('plan --stack new');
  expect(stepAt(plan, 'subnet')).toMatchObject({ change: 'blocked', diagnostics: [{ hint: 'See vpc first.' }] });
  expect(stepAt(plan, 'sa').change).toBe('create');
  const line = stepAt(plan, 'vpc').diagnostics[0]?.hint?.split(': infra ')[1] ?? '';
  expect((await apply(line)).summary).toMatchObject({ create: 2, delete: 0, blocked: 0 });
});

test("the hint of a move first removes the old stack's delete step, which its apply would run", async () => {
  const vpc = step('vpc', 'vpc.network', { name: 'shop' });
  const { cloud, write } = await afterMoving([vpc]);
  const hint = async () => stepAt((await cloud.json('plan --stack new')) as Plan, 'vpc').diagnostics[0]?.hint;
  write('old', [REST, { step: 'vpc', action: 'yandex.vpc.network.delete' }]);
  expectExit(await cloud.run(['plan', '--stack', 'old']), 0);
  expect(await hint()).toMatch(/^First remove the delete step vpc from stack old, or its apply may delete/);
  write('old', [REST, { step: 'other', action: 'yandex.vpc.network.delete' }]);
  expect(await hint()).toMatch(/^Apply old, which offers it/);
});
