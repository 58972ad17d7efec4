import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { deviations, planSteps } from '../../support/cloud/outcomes.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, FOREIGN_PROJECT, openProject, PROJECT } from '../../support/cloud/resources.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

const alert = (displayName: string, more = {}, step = 'alert', tool = {}, beside = {}) =>
  google(
    step,
    'monitoring.alertPolicies.ensure',
    { parent: PROJECT, displayName, combiner: 'OR', ...more },
    tool,
    beside,
  );

const check = (displayName: string, host = 'acme.example') =>
  google('check', 'monitoring.uptimeCheckConfigs.ensure', {
    parent: PROJECT,
    displayName,
    monitoredResource: { type: 'uptime_url', labels: { host } },
  });

const dashboard = (displayName: string, labels = {}) =>
  google('board', 'monitoring.dashboards.ensure', { parent: PROJECT, displayName, labels });

const budget = (displayName: string) =>
  google('budget', 'billingbudgets.budgets.ensure', {
    parent: 'billingAccounts/0A1B2C-3D4E5F-6A7B8C',
    displayName,
    amount: { specifiedAmount: { currencyCode: 'EUR', units: '1000' } },
  });

async function having(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  return cloud;
}

/** The changes of a plan with `--prune`, in a fixed order. */
async function changesOf(cloud: Cloud, steps: readonly Step[]) {
  const plan = await planSteps(cloud, steps, '--prune');
  return plan.steps.flatMap(({ change }) => (['none', 'skipped'].includes(change) ? [] : change)).sort();
}

async function titlesIn(cloud: Cloud) {
  const listed = await cloud.outOfBand('GET', `/v3/${PROJECT}/alertPolicies`, undefined, 'monitoring');
  return ((listed as { alertPolicies?: { displayName: string }[] }).alertPolicies ?? []).map((one) => one.displayName);
}

describe('a new title', () => {
  it('is the one under which drift watches the resource, with or without the playbook', async () => {
    const cloud = await having(check('Old'));
    await applySteps(cloud, [check('New')]);
    for (const line of ['drift playbook.yaml', 'drift --stack prod'])
      expect((await cloud.report(line)).resources).toMatchObject([
        { urn: expect.stringContaining('New'), drift: 'in_sync' },
      ]);
  });

  it('renames its resource in place, and the log follows', async () => {
    const titled = (title: string) => [alert(title), check(title), dashboard(title), budget(title)];
    const cloud = await having(...titled('Old'));
    const ids = async () => (await cloud.plan()).plan.steps.map((step) => step.resource_id);
    const before = await ids();
    const plan = await planSteps(cloud, titled('New'), '--prune');
    expect(plan.steps.map(({ change, diff }) => [change, Object.keys(diff)])).toEqual(
      Array(4).fill(['update', ['displayName']]),
    );
    expect(plan.steps.flatMap(({ diagnostics, dangers }) => [...diagnostics, ...dangers])).toEqual([]);
    expect(await deviations(cloud)).toEqual([]);
    expectExit(await cloud.run(['orphans', 'playbook.yaml']), 0);
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest, '--prune'), 0);
    expect(cloud.writes.map((write) => write.split(' ')[0])).toEqual(Array(4).fill('PATCH'));
    expect(await ids()).toEqual(before);
    expect(await deviations(cloud)).toEqual([]);
    expect((await cloud.plan('--prune')).plan.steps.map(({ change, record }) => [change, record])).toEqual(
      Array(4).fill(['none', null]),
    );
    // The old title is free again.
    await applySteps(cloud, [...titled('New'), alert('Old', {}, 'second')]);
    expect(await titlesIn(cloud)).toHaveLength(2);
    expectExit(await destroyAll(cloud), 0);
    expect(await titlesIn(cloud)).toEqual([]);
  });

  it('renames any kind that can be, and leaves its contents and its users with it', async () => {
    const titled = (displayName: string) => [
      google('index', 'aiplatform.indexes.ensure', { parent: REGION, displayName }),
      google('tags', 'datacatalog.taxonomies.ensure', { parent: REGION, displayName }),
      ...[displayName, 'Kept'].map((title, at) =>
        google(`tag${at}`, 'datacatalog.taxonomies.policyTags.ensure', {
          parent: '{{ steps.tags.resource.name }}',
          displayName: title,
        }),
      ),
      google('mail', 'monitoring.notificationChannels.ensure', { parent: PROJECT, displayName, type: 'email' }),
      alert('Kept', { notificationChannels: ['{{ steps.mail.resource.name }}'] }),
    ];
    const cloud = await having(...titled('Old'));
    expect(await changesOf(cloud, titled('New'))).toEqual(Array(4).fill('update'));
    const { writes } = await applySteps(cloud, titled('New'));
    expect(writes.map(({ method }) => method)).toEqual(Array(4).fill('PATCH'));
    expect(await changesOf(cloud, titled('New'))).toEqual([]);
    expect(await deviations(cloud)).toEqual([]);
  });

  it('keeps what the log knows: dropped labels go, and the protection stays', async () => {
    const labels = { userLabels: { a: '1', b: '2' } };
    const cloud = await having(dashboard('Old', { a: '1', b: '2' }), alert('Old', labels, 'alert', { protect: true }));
    const edited = [dashboard('New', { a: '1' }), alert('New', { userLabels: { a: '1' } })];
    const unrenamed = await planSteps(cloud, [dashboard('Old', { a: '1' }), alert('Old', { userLabels: { a: '1' } })]);
    const { plan } = await applySteps(cloud, edited);
    for (const { address, diff } of unrenamed.steps)
      expect(stepAt(plan, address).diff).toEqual({ ...diff, displayName: expect.anything() });
    expect(Object.keys(stepAt(plan, 'board').diff)).toContain('labels');
    await destroyAll(cloud);
    expect(await titlesIn(cloud)).toEqual(['New']);
  });

  it('leaves the resource to destroy before the rename is applied', async () => {
    const cloud = await having(alert('Old'));
    await planSteps(cloud, [alert('New')]);
    expectExit(await destroyAll(cloud), 0);
    expect(await titlesIn(cloud)).toEqual([]);
    expectExit(await cloud.run(['orphans', 'playbook.yaml']), 0);
  });

  it.each([
    ['lost', 'New'],
    ['late', 'New'],
    ['lost', 'Old'],
    ['late', 'Old'],
    ['lost', 'Third'],
    ['late', 'Third'],
  ] as const)('never makes a second resource after a %s request, with the title %s', async (fate, title) => {
    const cloud = await having(alert('Old'));
    const plan = await planSteps(cloud, [alert('New')]);
    cloud.emulator.addFault({ method: 'PATCH', action: { kind: 'reset' } });
    expect((await cloud.apply(plan.digest)).code).toBe(7);
    cloud.emulator.clearFaults();
    const path = `/v3/${stepAt(plan, 'alert').resource_id}?updateMask=displayName`;
    if (fate === 'late') await cloud.outOfBand('PATCH', path, { displayName: 'New' }, 'monitoring');
    await applySteps(cloud, [alert(title)]);
    expectExit(await cloud.run(['recover', 'playbook.yaml']), 0);
    expect(await titlesIn(cloud)).toEqual([title]);
    expect(await changesOf(cloud, [alert(title)])).toEqual([]);
    expect(await deviations(cloud)).toEqual([]);
    expectExit(await destroyAll(cloud), 0);
    expect(await titlesIn(cloud)).toEqual([]);
  });
});

describe('a new title means another resource', () => {
  it('under another parent, or if another step declares the old title', async () => {
    const cloud = await having(alert('Old'));
    expect(await changesOf(cloud, [alert('New', { parent: FOREIGN_PROJECT })])).toEqual(['create', 'delete']);
    expect(await changesOf(cloud, [alert('New'), alert('Old', {}, 'heir')])).toEqual(['create']);
    expect(await changesOf(cloud, [alert('New'), alert('Old', {}, 'heir', {}, { when: false })])).toEqual(['create']);
    expect(await changesOf(cloud, [alert('New', {}, 'alert', { replace_on: ['displayName'] })])).toEqual([
      'create',
      'delete',
    ]);
  });

  it.each([
    ['playbook', 'playbooks: [playbook.yaml, other.yaml]', 'prod'],
    ['stack', 'stacks: { prod: { playbooks: [playbook.yaml] }, ops: { playbooks: [other.yaml] } }', 'ops'],
  ])('if another %s declares the old title', async (_, config, stack) => {
    const cloud = await having(alert('Old'));
    cloud.write({ name: 'other', steps: [alert('Old')], defaults: { stack } }, 'other.yaml');
    cloud.writeText('infra.yaml', config);
    expect(stepAt(await planSteps(cloud, [alert('New')]), 'alert').change).toBe('create');
  });

  it('if a field changes with it that is immutable, or may be', async () => {
    const index = (displayName: string, indexUpdateMethod: string) =>
      google(
        'index',
        'aiplatform.indexes.ensure',
        { parent: REGION, displayName, indexUpdateMethod },
        { protect: false },
      );
    const endpoint = (displayName: string, network: string) =>
      google('endpoint', 'aiplatform.indexEndpoints.ensure', {
        parent: REGION,
        displayName,
        network: `${PROJECT}/global/networks/${network}`,
      });
    const cloud = await having(check('Old'), index('Old', 'BATCH_UPDATE'), endpoint('Old', 'main'));
    const edited = [check('New', 'shop.example'), index('New', 'STREAM_UPDATE'), endpoint('New', 'other')];
    const { steps } = await planSteps(cloud, edited, '--no-prune');
    expect(steps.map(({ change }) => change)).toEqual(Array(3).fill('create'));
    for (const { diagnostics } of steps) expect(diagnostics.map(({ code }) => code)).toContain('NOT_RENAMED');
  });

  it('for an index with other dimensions, as for a new model', async () => {
    const index = (displayName: string, dimensions: number) =>
      google('index', 'aiplatform.indexes.ensure', {
        parent: REGION,
        displayName,
        metadata: { config: { dimensions } },
      });
    const cloud = await having(index('Old', 768));
    expect((await planSteps(cloud, [index('New', 1536)])).steps).toMatchObject([
      { change: 'create' },
      { held: 'protected' },
    ]);
    expect((await planSteps(cloud, [index('New', 768)])).steps).toMatchObject([{ change: 'update' }]);
  });

  it('for a credential, which people rotate in that way', async () => {
    const key = (displayName: string) =>
      google('key', 'apikeys.keys.ensure', { parent: `${PROJECT}/locations/global`, displayName });
    expect(await changesOf(await having(key('2026')), [key('2027')])).toEqual(['create', 'delete']);
  });
});

describe("a new title that is another resource's", () => {
  async function besideTheirs() {
    const cloud = await having(alert('Old'));
    const theirs = { displayName: 'New', combiner: 'AND' };
    const { name } = (await cloud.outOfBand('POST', `/v3/${PROJECT}/alertPolicies`, theirs, 'monitoring')) as {
      name: string;
    };
    return { cloud, name };
  }

  it('blocks the step, and leaves both resources alone', async () => {
    const { cloud } = await besideTheirs();
    const step = stepAt(await planSteps(cloud, [alert('New')]), 'alert');
    expect(step).toMatchObject({ change: 'blocked', diagnostics: [{ reason: 'title_taken' }, {}] });
    cloud.resetRequests();
    expectExit(await cloud.converge('--prune'), 5);
    expect(cloud.writes).toEqual([]);
    await applySteps(cloud, [alert('Free')]);
    expect(await titlesIn(cloud)).toEqual(['Free', 'New']);
  });

  it('advises no delete of the old resource', async () => {
    const { steps } = await planSteps((await besideTheirs()).cloud, [alert('New')]);
    expect(steps[1]).toMatchObject({ change: 'delete', diagnostics: [{ hint: 'Fix alert first.' }] });
  });

  it('is taken with the line of the hint', async () => {
    const { cloud, name } = await besideTheirs();
    const { diagnostics } = stepAt(await planSteps(cloud, [alert('New')]), 'alert');
    expect(diagnostics[0]?.hint).toContain(`name: ${name}`);
    const { plan } = await applySteps(cloud, [alert('New', { name, parent: undefined })]);
    expect(stepAt(plan, 'alert')).toMatchObject({ change: 'update', resource_id: name });
    expect(await titlesIn(cloud)).toEqual(['New']);
  });

  it('only warns in a step that reports', async () => {
    const { cloud } = await besideTheirs();
    const step = stepAt(await planSteps(cloud, [alert('New', {}, 'alert', { reconcile: 'report' })]), 'alert');
    expect(step.change).toBe('update');
    expect(step.diagnostics).toContainEqual(expect.objectContaining({ reason: 'title_taken', severity: 'warning' }));
  });

  it('blocks the rotation of a credential too', async () => {
    const key = (displayName: string, step = 'key') =>
      google(step, 'apikeys.keys.ensure', { parent: `${PROJECT}/locations/global`, displayName });
    const cloud = await having(key('2026'), key('theirs', 'other'));
    await cloud.confirm('forget other --stack prod');
    expect(await changesOf(cloud, [key('theirs')])).toEqual(['blocked', 'delete']);
  });
});

describe('a new title that another step has applied', () => {
  const alerts = (titles: Readonly<Record<string, string>>) =>
    Object.entries(titles).map(([step, title]) => alert(title, {}, step));
  const APPLIED = alerts({ a: 'A', b: 'B', c: 'C' });
  const blockedIn = async (cloud: Cloud, steps: readonly Step[]) =>
    (await planSteps(cloud, steps)).steps.flatMap(({ address, diagnostics }) =>
      diagnostics[0]?.reason === 'title_taken' ? address : [],
    );

  it('blocks the step, also after an apply of the rest, until the step has another name', async () => {
    const cloud = await having(...APPLIED);
    expect(await blockedIn(cloud, alerts({ a: 'B', c: 'C' }))).toEqual(['a']);
    expect(await blockedIn(cloud, alerts({ a: 'B', b: 'C', c: 'D' }))).toEqual(['a', 'b']);
    expect(await blockedIn(cloud, alerts({ a: 'B', b: 'D', c: 'C' }))).toEqual(['a']);
    for (const _ of [1, 2]) expectExit(await cloud.converge('--prune'), 5);
    expect((await titlesIn(cloud)).sort()).toEqual(['A', 'B', 'C', 'D']);
    expect(await changesOf(cloud, alerts({ other: 'B', b: 'D', c: 'C' }))).toEqual(['delete']);
  });

  it('is free once the other step has renamed its resource', async () => {
    const cloud = await having(...APPLIED);
    await applySteps(cloud, alerts({ a: 'A', b: 'D', c: 'C' }));
    expect(await changesOf(cloud, alerts({ a: 'B', b: 'D', c: 'C' }))).toEqual(['update']);
  });

  it("blocks two steps that swap their titles, and would overwrite each other's resource", async () => {
    const pair = (a: string, b: string) => [alert(a, {}, 'a'), alert(b, { combiner: 'AND' }, 'b')];
    expect(await blockedIn(await having(...pair('A', 'B')), pair('B', 'A'))).toEqual(['a', 'b']);
  });

  it('blocks no step that is only renamed', async () => {
    const cloud = await having(...APPLIED);
    expect(await changesOf(cloud, alerts({ b: 'A', c: 'B', d: 'C' }))).toEqual([]);
    await applySteps(cloud, alerts({ b: 'A', a: 'B', c: 'C' }));
    expect(await changesOf(cloud, alerts({ b: 'A', a: 'B', c: 'C' }))).toEqual([]);
  });

  it.each([
    ['with', (title: string) => ({ key: title.toLowerCase(), title })],
    ['without', (title: string) => ({ title })],
  ])('blocks no element that moves in a loop %s keys', async (_, element) => {
    const loop = (...titles: readonly string[]) =>
      alert('{{ iter.one.title }}', {}, 'alert', {}, { loop: { in: titles.map(element), iterator: 'one' } });
    const cloud = await having(loop('A', 'B', 'C'));
    expect(await changesOf(cloud, [loop('C', 'A', 'B')])).toEqual([]);
    expect(await changesOf(cloud, [loop('B', 'C')])).toEqual(['delete']);
  });
});

describe('destroy deletes a resource that was renamed by hand', () => {
  it.each([
    ['the old title', 'Old', []],
    ['the live title', 'Live', []],
    ['a third title', 'Third', []],
    ["the old title, which is another's now", 'Old', ['Old']],
    ["a title that is another's", 'Theirs', ['Theirs']],
  ])('if its step has %s', async (_, title, others) => {
    const cloud = await having(alert('Old'));
    const id = stepAt((await cloud.plan()).plan, 'alert').resource_id;
    await cloud.outOfBand('PATCH', `/v3/${id}?updateMask=displayName`, { displayName: 'Live' }, 'monitoring');
    for (const displayName of others)
      await cloud.outOfBand('POST', `/v3/${PROJECT}/alertPolicies`, { displayName, combiner: 'OR' }, 'monitoring');
    cloud.declare([alert(title)]);
    expectExit(await destroyAll(cloud), 0);
    expect(await titlesIn(cloud)).toEqual(others);
    expect((await cloud.report('show --stack prod')).resources).toEqual([]);
  });
});
