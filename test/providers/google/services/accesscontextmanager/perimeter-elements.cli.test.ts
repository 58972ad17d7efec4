import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import {
  confirmedWrites,
  deviations,
  expectGuarded,
  planSteps,
  refusalOf,
} from '../../../../support/cloud/outcomes.ts';
import { google, project, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const KIND = 'accesscontextmanager.accessPolicies.servicePerimeters';
const NET = { stack: 'net' };
const OWN = 'projects/555';
const OWN_RULE = {
  title: 'admins',
  ingressFrom: { identityType: 'ANY_USER_ACCOUNT' },
  ingressTo: { resources: ['*'] },
};
const FROM = { identities: ['serviceAccount:ci@acme-logs.iam.gserviceaccount.com'], sources: [{ accessLevel: '*' }] };
const RULE = { title: 'ci', ingressFrom: FROM, ingressTo: { resources: ['*'] } };

const owner = (status: object, rest = {}) => [
  google('policy', 'accesscontextmanager.accessPolicies.ensure', { parent: ORG, title: 'default' }),
  google('perimeter', `${KIND}.ensure`, {
    policy: '{{ steps.policy.resource.name }}',
    name: 'prod',
    title: 'Production',
    status: { restrictedServices: ['storage.googleapis.com'], ...status },
    ...rest,
  }),
];

/** A perimeter of the stack `net`, and the steps with which the stack `prod` adds to it. */
async function openPerimeter(status: object = { resources: [OWN], ingressPolicies: [OWN_RULE] }, rest = {}) {
  const cloud = await openProject();
  const { writes } = await applySteps(cloud, owner(status, rest), NET);
  const perimeter = `${/accessPolicies\/\d+/.exec(writes.at(-1)?.path ?? '')}/servicePerimeters/prod`;
  const call = (method: string, query = '', body?: object) =>
    cloud.outOfBand(method, `/v1/${perimeter}${query}`, body, 'accesscontextmanager');
  return {
    cloud,
    perimeter,
    number: cloud.projectOf('acme-logs').name,
    member: (input = {}) => google('member', `${KIND}.resources.ensure`, { perimeter, resource: PROJECT, ...input }),
    rule: (input = {}) => google('rule', `${KIND}.ingressPolicies.ensure`, { perimeter, ...RULE, ...input }),
    live: () => call('GET') as Promise<Record<string, unknown>>,
    setByHand: (list: string, elements: unknown[]) =>
      call('PATCH', `?updateMask=status.${list}`, { status: { [list]: elements } }),
  };
}

async function planOwner(cloud: Cloud, steps: readonly Step[], ...flags: string[]) {
  cloud.write({ steps, defaults: { ...NET, poll: { interval_ms: 1 } } });
  return (await cloud.plan(...flags)).plan;
}

const dangersOf = (step: object) => (step as { dangers?: string[] }).dangers ?? [];

it("adds, changes, prunes and destroys its own elements, and leaves the owner's alone", async () => {
  const { cloud, number, member, rule, live } = await openPerimeter();
  const { plan, writes } = await applySteps(cloud, [member(), rule()]);
  expect(plan.steps.map(dangersOf)).toEqual([[], ['protection-off']]);
  expect(writes.map(({ body }) => body)).toMatchObject([{ etag: expect.any(String) }, { etag: expect.any(String) }]);
  expect(await live()).toMatchObject({ status: { resources: [OWN, number], ingressPolicies: [OWN_RULE, RULE] } });

  const narrow = { ingressTo: { resources: [number] } };
  await applySteps(cloud, [member(), rule(narrow)]);
  const pruned = await planSteps(cloud, [rule(narrow)], '--prune');
  expect(pruned.steps.flatMap(dangersOf)).toContain('protection-off');
  expectExit(await cloud.apply(pruned.digest, '--prune'), 0);
  expect(await live()).toMatchObject({ status: { resources: [OWN], ingressPolicies: [OWN_RULE, narrow] } });
  await confirmedWrites(cloud, 'destroy');
  expect(await live()).toMatchObject({ status: { resources: [OWN], ingressPolicies: [OWN_RULE] } });
});

it.each([
  ['declares the lists', { resources: [OWN], ingressPolicies: [OWN_RULE] }, { resources: [], ingressPolicies: [] }],
  ['drops the lists', { resources: [OWN], ingressPolicies: [OWN_RULE] }, {}],
  ['never had the lists', {}, {}],
])('survives an update by an owner that %s, and is no drift of it', async (_, before, after) => {
  const { cloud, number, member, rule, live } = await openPerimeter(before);
  await applySteps(cloud, [member(), rule()]);
  cloud.deny('/v3/projects/acme-logs');
  await planOwner(cloud, owner(before));
  expect(await deviations(cloud)).toEqual([]);
  const restrictedServices = ['bigquery.googleapis.com'];
  const plan = await planOwner(cloud, owner({ ...after, restrictedServices }), '--prune');
  expectExit(await cloud.apply(plan.digest, '--prune'), 0);
  expect((await live())['status']).toEqual({ restrictedServices, resources: [number], ingressPolicies: [RULE] });
  expect(await deviations(cloud)).toEqual([]);
});

it('survives an owner that clears the whole status', async () => {
  const { cloud, number, member, live } = await openPerimeter();
  await applySteps(cloud, [member()]);
  await applySteps(cloud, owner({}, { status: null }), NET);
  expect((await live())['status']).toEqual({ resources: [number] });
  expect(await deviations(cloud)).toEqual([]);
});

it('does not shelter an element that no step has', async () => {
  const { cloud, number, member, live, setByHand } = await openPerimeter();
  await applySteps(cloud, [member()]);
  await setByHand('resources', [OWN, number, 'projects/666']);
  await applySteps(cloud, owner({ resources: [OWN] }), NET);
  expect(await live()).toMatchObject({ status: { resources: [OWN, number] } });
});

it("moves from the owner's list to a step without leaving the perimeter", async () => {
  const { cloud, number, member, rule } = await openPerimeter();
  await applySteps(cloud, owner({ resources: [number], ingressPolicies: [RULE] }), NET);
  const moved = await applySteps(cloud, [...owner({ resources: [], ingressPolicies: [] }), member(), rule()], NET);
  expect(moved.writes).toEqual([]);
});

it("does not change a rule that the owner's step declares", async () => {
  const { cloud, rule } = await openPerimeter();
  const step = stepAt(await planSteps(cloud, [rule({ title: 'admins' })]), 'rule');
  expect([step.change, codesOf(step.diagnostics)]).toEqual(['blocked', ['NOT_OURS']]);
});

it("blocks an owner's rule that has the title of another step's rule", async () => {
  const { cloud, rule } = await openPerimeter();
  await applySteps(cloud, [rule()]);
  const plan = await planOwner(
    cloud,
    owner({ resources: [OWN], ingressPolicies: [{ ...OWN_RULE, title: RULE.title }] }),
  );
  const step = stepAt(plan, 'perimeter');
  expect([step.change, codesOf(step.diagnostics)]).toEqual(['blocked', ['NOT_OURS']]);
});

it("takes the perimeter's full resource name", async () => {
  const { cloud, perimeter, member } = await openPerimeter();
  await applySteps(cloud, [member()]);
  const plan = await planSteps(cloud, [member({ perimeter: `//accesscontextmanager.googleapis.com/${perimeter}` })]);
  expect(plan.steps).toMatchObject([{ change: 'none' }]);
});

it('is written before a read of its perimeter', async () => {
  const { cloud, perimeter, member } = await openPerimeter();
  const size = '{{ steps.read.resource.status.resources | length }}';
  const steps = [
    google('read', `${KIND}.describe`, { name: perimeter }),
    member(),
    google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/sizes`, labels: { size } }),
  ];
  const { writes } = await applySteps(cloud, steps);
  expect(writes.at(-1)?.body).toMatchObject({ labels: { size: '2' } });
});

it.each(['{{ steps.team.resource.name }}', 'acme-team'])(
  'puts the new project %s into a new perimeter in one apply, and destroys both',
  async (resource) => {
    const cloud = await openProject(1);
    const perimeter = '{{ steps.perimeter.resource.name }}';
    const steps = [
      google('member', `${KIND}.resources.ensure`, { perimeter, resource }),
      google('out', `${KIND}.egressPolicies.ensure`, {
        perimeter,
        title: 'out',
        egressFrom: { identityType: 'ANY_IDENTITY' },
        egressTo: { resources: ['{{ steps.team.resource.name }}'] },
      }),
      ...owner({ resources: [] }),
      project('team', { project_id: 'acme-team', parent: ORG }),
    ];
    const { writes } = await applySteps(cloud, steps, { protect: false, guard: { require_org: ORG } });
    const resources = [cloud.projectOf('acme-team').name];
    expect(writes.map(({ body }) => body)).toContainEqual({ status: { resources }, etag: expect.any(String) });
    expect(await deviations(cloud)).toEqual([]);
    await confirmedWrites(cloud, 'destroy');
    expect(cloud.projectOf('acme-team').state).toBe('DELETE_REQUESTED');
  },
);

it('keeps a protected project in its perimeter, until its own step goes', async () => {
  const { cloud, member, live } = await openPerimeter();
  const team = project('team', { project_id: 'acme-team', parent: ORG });
  await applySteps(cloud, [team, member({ resource: 'acme-team' })]);
  expect(await confirmedWrites(cloud, 'destroy', 2)).toEqual([]);
  expectExit(await cloud.apply((await planSteps(cloud, [team], '--prune')).digest, '--prune'), 0);
  expect(await live()).toMatchObject({ status: { resources: [OWN] } });
});

it.each(['member', 'rule'] as const)("keeps a perimeter that has another stack's %s", async (which) => {
  const { cloud, ...steps } = await openPerimeter();
  await applySteps(cloud, [steps[which]()]);
  const plan = await planOwner(cloud, [{ step: 'end' }], '--prune');
  expect(plan.steps.filter(({ change, held }) => change === 'delete' && held === null)).toEqual([]);
  await planOwner(cloud, owner({}));
  const destroy = async () => await cloud.json('destroy', 'playbook.yaml');
  expect(await destroy()).toMatchObject({ summary: { delete: 0, blocked: 2 } });
  cloud.letStacksShare();
  expect(await destroy()).toMatchObject({ other_stacks: ['prod'] });
});

it('is one resource by the id and by the number of its project', async () => {
  const { cloud, number, member } = await openPerimeter();
  await applySteps(cloud, [member()]);
  const plan = await planSteps(cloud, [member({ resource: number })], '--prune');
  expect(plan.steps.map(({ change }) => change)).toEqual(['none']);
});

it('adds a network, and writes to the dry run', async () => {
  const { cloud, member, rule, live } = await openPerimeter({}, { useExplicitDryRunSpec: true });
  const network = `${PROJECT}/global/networks/main`;
  const { plan } = await applySteps(cloud, [member({ config: 'spec', resource: network }), rule({ config: 'spec' })]);
  expect(plan.steps.flatMap(dangersOf)).toEqual([]);
  expect((await live())['spec']).toEqual({
    resources: [`//compute.googleapis.com/${network}`],
    ingressPolicies: [RULE],
  });
});

it('shows in drift, but not for order or case', async () => {
  const { cloud, member, rule, setByHand } = await openPerimeter();
  await applySteps(cloud, [
    member(),
    rule({ ingressFrom: { identities: ['user:Ann@acme.example', 'user:bo@acme.example'] } }),
  ]);
  const ingressFrom = { identities: ['user:bo@acme.example', 'user:ann@acme.example'] };
  await setByHand('ingressPolicies', [OWN_RULE, { ...RULE, ingressFrom }]);
  expect(await deviations(cloud)).toEqual([]);
  await setByHand('ingressPolicies', [OWN_RULE, { ...RULE, ingressFrom: { ...ingressFrom, sources: FROM.sources } }]);
  await setByHand('resources', [OWN]);
  expect((await deviations(cloud)).toSorted()).toEqual(['missing', 'modified ingressFrom']);
});

it('keeps what another writer added between its read and its write', async () => {
  const { cloud, number, member, live, setByHand } = await openPerimeter();
  const { digest } = await planSteps(cloud, [member()]);
  const body = await live();
  await setByHand('resources', [OWN, 'projects/777']);
  for (const nth of [1, 2])
    cloud.emulator.addFault({
      method: 'GET',
      path: `/v1/${body['name']}`,
      nth,
      action: { kind: 'respond', status: 200, body },
    });
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.writes).toHaveLength(2);
  expect(await live()).toMatchObject({ status: { resources: [OWN, 'projects/777', number] } });
});

it("repeats the owner's update after a stale etag", async () => {
  const { cloud } = await openPerimeter();
  const message =
    "The eTag provided 'a' does not match the eTag of the current version of the Access Policy, which is 'b'.";
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message } };
  cloud.emulator.addFault({ method: 'PATCH', nth: 1, action: { kind: 'respond', status: 400, body } });
  expect((await applySteps(cloud, owner({ resources: [] }), NET)).writes).toHaveLength(2);
});

it.each([
  ['an update of its list', { ingressPolicies: [OWN_RULE] }, []],
  ['--revert', { ingressPolicies: undefined }, ['--revert']],
])("keeps a rule that a new step declares by the perimeter's result, under %s", async (_, status, flags) => {
  const { cloud, rule, setByHand } = await openPerimeter(status);
  await setByHand('ingressPolicies', [...(status.ingressPolicies ?? []), RULE]);
  const steps = [...owner(status), rule({ perimeter: '{{ steps.perimeter.resource.name }}' })];
  const plan = await planOwner(cloud, steps, ...flags);
  expect(stepAt(plan, 'perimeter').change).toBe('none');
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest, ...flags), 0);
  expect(cloud.writes).toEqual([]);
});

it('obeys a guard', async () => {
  const { cloud, member } = await openPerimeter();
  cloud.resetRequests();
  await expectGuarded(cloud, member({ resource: FOREIGN_PROJECT }));
});

it('refuses bad input', async () => {
  const { cloud, member, rule } = await openPerimeter();
  const cases = [
    [member({ perimeter: 'prod' }), 'INVALID_VALUE'],
    [member({ resource: 'folders/1' }), 'INVALID_VALUE'],
    [member({ config: 'dry' }), 'INVALID_VALUE'],
    [rule({ title: null }), 'MISSING_KEY'],
    [rule({ ingressFrom: { identity: [] } }), 'UNKNOWN_KEY'],
    [rule({ ingressTo: { resources: [PROJECT] } }), 'INVALID_VALUE'],
  ] as const;
  for (const [step, code] of cases) expect(await refusalOf(cloud, [step])).toMatchObject([{ code }]);
});

it('sends, edits, watches and destroys a rule with newer members under unchecked', async () => {
  const { cloud, perimeter, live, setByHand } = await openPerimeter();
  const newer = (warmth: number) => ({ ...RULE, ingressFrom: { ...FROM, warmth } });
  const step = (input: object, unchecked?: string[]) =>
    google('rule', `${KIND}.ingressPolicies.ensure`, { perimeter, ...input }, { unchecked });
  cloud.declare([step(newer(1))]);
  expect((await cloud.fail(['plan', 'playbook.yaml'])).stdout).toContain('unchecked: [ingressFrom.warmth]');
  cloud.declare([step({ ...RULE, ingressTo: { relaySecret: 'swordfish-swordfish' } }, ['ingressTo'])]);
  const { stdout, stderr } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(stdout).toContain('SECRET_MISPLACED');
  expect(stdout + stderr).not.toContain('swordfish');

  for (const warmth of [1, 2]) {
    const { plan } = await applySteps(cloud, [step(newer(warmth), ['ingressFrom.warmth'])]);
    expect(JSON.stringify(plan)).toContain('INPUT_UNCHECKED');
    expect(plan.steps.map(dangersOf)).toEqual([['protection-off']]);
    expect(await live()).toHaveProperty('status.ingressPolicies', [OWN_RULE, newer(warmth)]);
  }
  expectExit(await cloud.drift(), 0);
  await setByHand('ingressPolicies', [OWN_RULE, newer(3)]);
  expectExit(await cloud.drift(), 2);
  const ingressTo = { relayPassword: 'swordfish-swordfish', relay: 'swordfish-7q2m9x' };
  await setByHand('ingressPolicies', [OWN_RULE, { ...RULE, ingressTo }]);
  expect(JSON.stringify([await cloud.drift(), await cloud.plan()])).not.toContain('swordfish');
  await confirmedWrites(cloud, 'destroy');
  expect(await live()).toHaveProperty('status.ingressPolicies', [OWN_RULE]);
});

it('does not check a newer false that Google omits from a rule', async () => {
  const { cloud, perimeter, setByHand } = await openPerimeter();
  const input = { perimeter, ...RULE, ingressFrom: { ...FROM, isWarm: false } };
  await applySteps(cloud, [
    google('rule', `${KIND}.ingressPolicies.ensure`, input, { unchecked: ['ingressFrom.isWarm'] }),
  ]);
  await setByHand('ingressPolicies', [OWN_RULE, RULE]);
  const { not_checked } = await cloud.json('plan playbook.yaml');
  expect(not_checked).toMatchObject([{ reason: 'unreturned_values' }]);
});

it('keeps a newer member beside the two halves of a rule', async () => {
  const { cloud, perimeter, live, setByHand } = await openPerimeter();
  const step = (rule: object) => google('rule', `${KIND}.ingressPolicies.ensure`, { perimeter, ...rule });
  await applySteps(cloud, [step(RULE)]);
  await setByHand('ingressPolicies', [OWN_RULE, { ...RULE, onlyOnWeekdays: true }]);
  const edited = { ...RULE, ingressFrom: { ...FROM, identities: ['user:bea@acme.example'] } };
  await applySteps(cloud, [step(edited)]);
  expect(await live()).toHaveProperty('status.ingressPolicies', [OWN_RULE, { ...edited, onlyOnWeekdays: true }]);
});
