// Whose resource a new title renames: each history of a step's resource, in each shape of a step.
import { readFileSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { linesOf } from '../../support/program/cli-process.ts';

const ALERTS = `/v3/${PROJECT}/alertPolicies`;

const alert = (displayName: string, beside = {}, step = 'alert') =>
  google(step, 'monitoring.alertPolicies.ensure', { parent: PROJECT, displayName, combiner: 'OR' }, {}, beside);

const looped = (...elements: readonly object[]) => ({ loop: { in: elements, iterator: 'one' } });
const TITLE = '{{ iter.one.title }}';

const SHAPES = {
  'a step': { address: 'alert', of: (title: string) => alert(title) },
  'a loop with keys': { address: 'alert[a]', of: (title: string) => alert(TITLE, looped({ key: 'a', title })) },
  'a loop without keys': { address: 'alert[0]', of: (title: string) => alert(TITLE, looped({ title })) },
};

/** The ids of the live alert policies, by title. */
async function live(cloud: Cloud): Promise<Readonly<Record<string, string>>> {
  const listed = await cloud.outOfBand('GET', ALERTS, undefined, 'monitoring');
  const { alertPolicies = [] } = listed as { alertPolicies?: { displayName: string; name: string }[] };
  return Object.fromEntries(alertPolicies.map(({ displayName, name }) => [displayName, name]));
}

const makeOutside = (cloud: Cloud, displayName: string) =>
  cloud.outOfBand('POST', ALERTS, { displayName, combiner: 'OR' }, 'monitoring');

async function apply(cloud: Cloud, step: Step, stack = 'prod', ...flags: readonly string[]) {
  if (stack !== 'prod') cloud.letStacksShare();
  cloud.declare([step], { stack });
  await cloud.applied(...flags);
}

/** Takes a key out of each fact, as in the log of a release that did not write it. */
async function dropFromLog(cloud: Cloud, key: RegExp): Promise<void> {
  const log = readFileSync(cloud.logFile, 'utf8');
  expect(log).toMatch(key);
  rmSync(cloud.logFile);
  const rows = linesOf(log.replace(key, '')).map((line) => JSON.parse(line));
  const facts = rows.filter(({ type }) => type === 'provider.fact');
  for (const { type, provider_fact, execution_id, actor, infra, target } of facts)
    await cloud.log.append({ execution_id, actor, infra, target }, () => [{ type, provider_fact }]);
}

const warningsOf = ({ diagnostics }: { diagnostics: readonly { severity: string; code: string }[] }) =>
  diagnostics.filter(({ severity }) => severity !== 'note').map(({ code }) => code);

type History = (cloud: Cloud, titled: (title: string) => Step) => Promise<unknown>;

const created: History = (cloud, titled) => apply(cloud, titled('Old'));
const found: History = async (cloud, titled) => {
  await makeOutside(cloud, 'Old');
  await created(cloud, titled);
};
const adopt = (cloud: Cloud) => cloud.confirm('adopt playbook.yaml --include-found');

/** The step makes one resource for each title, and the earlier ones stay. */
async function makeEach(cloud: Cloud, titled: (title: string) => Step, ...titles: readonly string[]) {
  for (const title of titles) {
    const step = titled(title);
    await apply(
      cloud,
      { ...step, tool: { ...(step['tool'] as object), replace_on: ['displayName'] } },
      'prod',
      '--no-prune',
    );
  }
}

const TURN = /,"turn":\d+|"turn":\d+,?/g;

/** Each leaves the step with the title "Old". The last column has the reason if "New" is then no rename. */
const HISTORIES: readonly (readonly [string, History, string | null])[] = [
  ['created', created, null],
  ['found', found, 'it existed before this stack'],
  ['found, and then adopted', (cloud, titled) => found(cloud, titled).then(() => adopt(cloud)), null],
  [
    'forgotten, and found again',
    async (cloud, titled) => {
      await created(cloud, titled);
      await cloud.confirm('forget', (await cloud.plan()).plan.steps[0]?.urn ?? '');
      await cloud.applied();
    },
    'it existed before this stack',
  ],
  [
    'of an origin that the log lacks',
    (cloud, titled) => created(cloud, titled).then(() => dropFromLog(cloud, /,"origin":"created"/g)),
    "the log can't tell whether this stack created it",
  ],
  [
    "another stack's",
    (cloud, titled) => apply(cloud, titled('Old'), 'ops').then(() => created(cloud, titled)),
    'it existed before this stack',
  ],
  [
    'created, and then declared by another stack',
    (cloud, titled) => created(cloud, titled).then(() => apply(cloud, titled('Old'), 'ops')),
    'another stack owns it too',
  ],
  [
    'taken over from its maker',
    (cloud, titled) =>
      apply(cloud, titled('Old'), 'ops').then(() => apply(cloud, titled('Old'), 'prod', '--take-over', 'ops')),
    null,
  ],
  ['newer than a leftover', (cloud, titled) => makeEach(cloud, titled, 'Left', 'Old'), null],
  ['older than a leftover', (cloud, titled) => makeEach(cloud, titled, 'Old', 'Left', 'Old'), null],
  [
    'beside a leftover in a log of 0.17.0',
    (cloud, titled) => makeEach(cloud, titled, 'Left', 'Old').then(() => dropFromLog(cloud, TURN)),
    "the log can't tell which is its own now",
  ],
  [
    'beside a leftover in a log of 0.17.0, and applied since',
    async (cloud, titled) => {
      await makeEach(cloud, titled, 'Old', 'Left');
      await dropFromLog(cloud, TURN);
      await apply(cloud, titled('Old'), 'prod', '--no-prune');
    },
    null,
  ],
  [
    'beside a leftover that is pruned',
    (cloud, titled) => makeEach(cloud, titled, 'Left', 'Old').then(() => cloud.applied('--prune')),
    null,
  ],
  [
    'a leftover whose successor is forgotten',
    async (cloud, titled) => {
      await makeEach(cloud, titled, 'Old', 'Left');
      await cloud.confirm('forget', (await cloud.plan()).plan.steps[0]?.urn ?? '');
    },
    "the log can't tell which is its own now",
  ],
];

describe.each(Object.entries(SHAPES))('in %s', (shape, { address, of }) => {
  it.each(HISTORIES)('a new title for a resource that is %s', async (_, history, reason) => {
    const cloud = await openProject();
    await history(cloud, of);
    const { Old: old, ...others } = await live(cloud);
    cloud.declare([of('New')], { stack: 'prod' });
    const step = stepAt((await cloud.plan('--no-prune')).plan, address);
    await cloud.applied('--no-prune');
    if (reason === null) {
      expect(warningsOf(step)).toEqual(shape === 'a loop without keys' ? ['LOOP_WITHOUT_KEYS'] : []);
      expect(await live(cloud)).toEqual({ ...others, New: old });
    } else {
      expect(step.diagnostics.filter(({ severity }) => severity !== 'note')).toMatchObject([
        { code: 'NOT_RENAMED', detail: expect.stringContaining(reason), hint: expect.stringContaining('rename') },
      ]);
      expect(await live(cloud)).toEqual({ ...others, Old: old, New: expect.not.stringMatching(`^${old}$`) });
    }
    const next = stepAt((await cloud.plan()).plan, address);
    expect([next.change, warningsOf(next)]).toEqual(['none', []]);
  });

  it.each([
    ['lost', 'Old'],
    ['late', 'Old'],
    ['lost', 'Third'],
    ['late', 'Third'],
  ])('an apply settles a killed rename whose request was %s, under the title %s', async (fate, title) => {
    const cloud = await openProject();
    await makeEach(cloud, of, 'Left', 'Old');
    const { Old: old, Left: left } = await live(cloud);
    cloud.declare([of('New')], { stack: 'prod', prune: false });
    await killRename(cloud);
    if (fate === 'late')
      await cloud.outOfBand('PATCH', `/v3/${old}?updateMask=displayName`, { displayName: 'New' }, 'monitoring');
    cloud.declare([of(title)], { stack: 'prod', prune: false });
    expect((await cloud.plan()).plan.diagnostics.map(({ code }) => code)).not.toContain('OPEN_INTENT');
    await cloud.applied();
    expect(await live(cloud)).toEqual({ Left: left, [title]: old });
    await expectSettled(cloud);
    await apply(cloud, of('Last'), 'prod', '--prune');
    expect(await live(cloud)).toEqual({ Last: old });
  });
});

async function killRename(cloud: Cloud): Promise<void> {
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'reset' } });
  expect((await cloud.apply(plan.digest)).code).toBe(7);
  cloud.emulator.clearFaults();
}

async function expectSettled(cloud: Cloud): Promise<void> {
  const { stdout, code } = await cloud.plan('--detailed-exitcode');
  expect(stdout).not.toContain('OPEN_INTENT');
  expect(code).toBe(0);
  expect((await cloud.run(['drift', 'playbook.yaml', '--format', 'json'])).stdout).not.toContain('OPEN_INTENT');
}

it.each(['lost', 'late'])("an apply settles a folder's reverted rename whose request was %s", async (fate) => {
  const cloud = await openProject();
  const team = (input: object) => [folder('team', { parent: ORG, ...input })];
  await applySteps(cloud, team({ display_name: 'old' }));
  const { name } = cloud.folderNamed('old');
  cloud.declare(team({ display_name: 'new', was: { display_name: 'old' } }));
  await killRename(cloud);
  if (fate === 'late') await cloud.outOfBand('PATCH', `/v3/${name}?updateMask=displayName`, { displayName: 'new' });
  await applySteps(cloud, team({ display_name: 'old' }));
  expect(cloud.folderNamed('old').name).toBe(name);
  await expectSettled(cloud);
});

describe('a loop of tenants without keys', () => {
  const config = google('config', 'identitytoolkit.config.ensure', {
    name: `${PROJECT}/config`,
    multiTenant: { allowTenants: true },
  });
  const tenants = (...elements: readonly object[]) => [
    config,
    google(
      'tenants',
      'identitytoolkit.tenants.ensure',
      { parent: PROJECT, displayName: TITLE },
      {},
      { ...looped(...elements), depends_on: ['config'] },
    ),
  ];
  const [acme, beta, gamma] = [{ title: 'acme' }, { title: 'beta' }, { title: 'gamma' }];

  it('warns in its first plan, blocks a new title, and takes either key of the hint', async () => {
    const cloud = await openProject();
    const { plan: first } = await applySteps(cloud, tenants(acme, beta));
    expect(first.steps.flatMap(warningsOf)).toEqual(['LOOP_WITHOUT_KEYS']);
    const planOf = async (element: object) => {
      cloud.declare(tenants(acme, element));
      return (await cloud.plan('--prune')).plan.steps.slice(2);
    };
    const id = (await planOf(beta))[0]?.resource_id;
    const hint = expect.stringMatching(/"key: 1".*"key: gamma"/);
    expect(await planOf(gamma)).toMatchObject([
      { change: 'blocked', diagnostics: [{ reason: 'loop_without_keys', hint }] },
    ]);
    expect(await planOf({ ...gamma, key: 1 })).toMatchObject([{ change: 'update', resource_id: id, diagnostics: [] }]);
    expect((await planOf({ ...gamma, key: 'gamma' }))[0]).toMatchObject({ change: 'create', diagnostics: [] });
  });

  it('gives an inserted element its own tenant, without a warning', async () => {
    const cloud = await openProject();
    await applySteps(cloud, tenants(acme, beta));
    const { plan } = await applySteps(cloud, tenants(gamma, acme, beta));
    expect(plan.steps.map(({ change }) => change)).toEqual(['none', 'create', 'none', 'none']);
    expect(plan.steps.flatMap(warningsOf)).toEqual([]);
  });
});

describe('a rename', () => {
  it('is called so by the plan and the apply, with the old title first', async () => {
    const cloud = await openProject();
    const steps = (title: string) => [
      alert(title),
      alert(TITLE, looped(...['a', 'b', 'c'].map((key) => ({ key, title: `${title} ${key}` }))), 'each'),
    ];
    await applySteps(cloud, steps('Old'));
    cloud.declare(steps('New'));
    const planned = await cloud.run(['plan', 'playbook.yaml']);
    const applied = await cloud.run([
      'apply',
      'playbook.yaml',
      '--confirm',
      await cloud.digestOf('apply playbook.yaml'),
    ]);
    expectExit(applied, 0);
    expect(planned.stdout).toMatch(/rename .*alert policy "Old" to "New"/);
    expect(applied.stdout).toMatch(/renamed.*alert policy "Old" to "New"/);
    expect(planned.stdout).toMatch(/"Old b" (to|→) "New b"/);
    expect(applied.stdout).toMatch(/each +renamed +3 /);
  });

  it('gives its new title to the steps that quote it', async () => {
    const cloud = await openProject();
    const steps = (title: string) => [alert(title), alert('{{ steps.alert.resource.displayName }} too', {}, 'twin')];
    await applySteps(cloud, [alert('Old')]);
    await applySteps(cloud, steps('Old'));
    const before = await live(cloud);
    cloud.declare(steps('New'));
    await cloud.applied('--prune');
    expect(await live(cloud)).toEqual({ New: before['Old'], 'New too': before['Old too'] });
  });
});

it('a snooze with a new title is made anew, without a warning', async () => {
  const cloud = await openProject();
  const steps = (displayName: string) => [
    alert('Errors'),
    google('snooze', 'monitoring.snoozes.ensure', {
      parent: PROJECT,
      displayName,
      criteria: { policies: ['{{ steps.alert.resource.name }}'] },
      interval: { startTime: '2027-01-01T00:00:00Z', endTime: '2027-01-02T00:00:00Z' },
    }),
  ];
  await applySteps(cloud, steps('January'));
  const snooze = stepAt((await applySteps(cloud, steps('February'), { prune: false })).plan, 'snooze');
  expect(snooze.change).toBe('create');
  expect(warningsOf(snooze)).not.toContain('NOT_RENAMED');
});
