// Without any key, an apply deletes what has left the playbook since the last one, and holds all else that it owns.
import { describe, expect, test } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';

const pathOf = (name: string) => `${PROJECT}/topics/${name}`;
const urnOf = (name: string) => `google:pubsub:topics:${pathOf(name)}`;
const topic = (name: string, tool = {}) => google(name, 'pubsub.topics.ensure', { name: pathOf(name) }, tool);
const STAYING = [topic('orders'), topic('mails')];
const DELETED = { code: 0, writes: [`DELETE /v1/${pathOf('old')}`] };
const [HELD, LEFT] = [
  { code: 2, writes: [] },
  { code: 0, writes: [] },
];

async function apply(cloud: Cloud, ...flags: readonly string[]) {
  cloud.resetRequests();
  return { code: (await cloud.converge(...flags)).code, writes: cloud.writes };
}

/** The stack owns the topic `old`, whose step has left the playbook. */
async function withRemovedStep(defaults = {}, tool = {}): Promise<Cloud> {
  const cloud = await openProject();
  cloud.declare([...STAYING, topic('old', tool)]);
  await cloud.applied();
  cloud.declare(STAYING, defaults);
  return cloud;
}

const rowsOf = (cloud: Cloud) => cloud.rows.filter(({ type }) => type === 'stack.leftovers').map(({ urns }) => urns);

/** Whether `drift` and `orphans` say that the delete needs the flag. */
async function flagIn(cloud: Cloud) {
  const texts = [await cloud.drift(), await cloud.run(['orphans', 'playbook.yaml'])];
  return texts.map(({ stdout }) => stdout.includes('--prune'));
}

async function heldIn(cloud: Cloud, ...flags: readonly string[]) {
  return (await cloud.plan(...flags)).plan.steps.flatMap(({ diagnostics }) => diagnostics);
}

test('a removed step is deleted by a plain apply, as the reports say', async () => {
  const cloud = await withRemovedStep();
  expect(await flagIn(cloud)).toEqual([false, false]);
  expect(await apply(cloud)).toEqual(DELETED);
  expect(await apply(cloud)).toEqual(LEFT);
});

test('a run for another step makes no leftover', async () => {
  const cloud = await withRemovedStep();
  expect(await apply(cloud, '--target', 'orders')).toEqual(LEFT);
  expect(await apply(cloud)).toEqual(DELETED);
});

test('the leftovers are recorded the first time, and then when they change', async () => {
  const cloud = await withRemovedStep();
  await apply(cloud, '--no-prune');
  await apply(cloud, '--no-prune');
  await apply(cloud);
  await apply(cloud, '--prune');
  expect(rowsOf(cloud)).toEqual([[], [urnOf('old')], []]);
  expect((await cloud.run(['log', 'show'])).stdout).toContain('playbook test has 1 leftover in stack prod');
});

test('a plan without changes offers its apply only while that records a leftover', async () => {
  const cloud = await withRemovedStep({ prune: false });
  const offersApply = async () => (await cloud.run(['plan', 'playbook.yaml'])).stdout.includes('--confirm');
  expect(await offersApply()).toBe(true);
  await apply(cloud);
  expect(await offersApply()).toBe(false);
});

const LEFTOVERS: Readonly<Record<string, () => Promise<Cloud>>> = {
  'left by --no-prune': async () => {
    const cloud = await withRemovedStep();
    expect((await cloud.run(['plan', 'playbook.yaml', '--no-prune'])).stdout).toContain('Plan with --prune');
    expect(await apply(cloud, '--no-prune')).toEqual(LEFT);
    return cloud;
  },
  'left by prune: false': async () => {
    const cloud = await withRemovedStep({ prune: false });
    expect(await apply(cloud)).toEqual(LEFT);
    return cloud;
  },
  'whose step only reported': async () => {
    const cloud = await withRemovedStep();
    cloud.declare([...STAYING, topic('old', { reconcile: 'report' })]);
    expect(await apply(cloud)).toEqual(LEFT);
    return cloud;
  },
  'adopted with no apply since': async () => {
    const cloud = await openProject();
    cloud.declare(STAYING);
    await cloud.applied();
    await cloud.outOfBand('PUT', `/v1/${pathOf('old')}`, {}, 'pubsub');
    cloud.declare([...STAYING, topic('old')]);
    await cloud.confirm('adopt playbook.yaml');
    return cloud;
  },
};

describe.each(Object.entries(LEFTOVERS))('a leftover %s', (_, open) => {
  async function held(): Promise<Cloud> {
    const cloud = await open();
    cloud.declare(STAYING);
    expect([await apply(cloud), await apply(cloud)]).toEqual([HELD, HELD]);
    return cloud;
  }

  test('is held, and the reports name the flag that deletes it', async () => {
    const cloud = await held();
    const hint = expect.stringMatching(
      /^(?=.*infra forget).*plan with --prune, or list google:\S+\/old under unprotect/,
    );
    expect(await heldIn(cloud)).toMatchObject([{ code: 'NOT_PRUNED', hint }]);
    expect(await flagIn(cloud)).toEqual([true, true]);
    expect(await apply(cloud, '--prune')).toEqual(DELETED);
  });

  test('is deleted under prune: true', async () => {
    const cloud = await held();
    cloud.declare(STAYING, { prune: true });
    expect(await apply(cloud)).toEqual(DELETED);
  });

  test('is deleted by an entry of unprotect', async () => {
    const cloud = await held();
    cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${urnOf('old')}"]\n`);
    expect((await cloud.plan()).plan.diagnostics).toEqual([]);
    expect(await apply(cloud)).toEqual(DELETED);
  });

  test('stays after forget', async () => {
    const cloud = await held();
    await cloud.confirm('forget old');
    expect(await apply(cloud)).toEqual(LEFT);
  });

  test('is none once an apply has enforced its step', async () => {
    const cloud = await held();
    cloud.declare([...STAYING, topic('old')]);
    expect(await apply(cloud)).toEqual(LEFT);
    cloud.declare(STAYING);
    expect(await apply(cloud)).toEqual(DELETED);
  });
});

test('a playbook that enforces only by the flag holds a removed step', async () => {
  const cloud = await withRemovedStep({ reconcile: undefined });
  expect(await apply(cloud, '--reconcile', 'enforce')).toEqual(HELD);
  expect(await heldIn(cloud, '--reconcile', 'enforce')).toMatchObject([{ hint: expect.stringContaining('--prune') }]);
  expect(await apply(cloud, '--reconcile', 'enforce', '--prune')).toEqual(DELETED);
});

describe('beside another playbook of the stack', () => {
  const LISTING = 'stacks:\n  prod: { playbooks: [playbook.yaml, jobs.yaml] }\n';

  async function withSibling(): Promise<Cloud> {
    const cloud = await withRemovedStep();
    cloud.write({ name: 'jobs', steps: [topic('jobs')], defaults: { stack: 'prod' } }, 'jobs.yaml');
    await cloud.confirm('apply jobs.yaml');
    cloud.declare([...STAYING, topic('new')]);
    return cloud;
  }
  const OTHERS_GO_ON = { code: 2, writes: [`PUT /v1/${pathOf('new')}`] };

  test('the prune waits while that does not load', async () => {
    const cloud = await withSibling();
    const whole = cloud.readText('jobs.yaml');
    cloud.writeText('infra.yaml', LISTING);
    cloud.writeText('jobs.yaml', `${whole}mistake: [`);
    expect(await apply(cloud)).toEqual(OTHERS_GO_ON);
    cloud.writeText('jobs.yaml', whole);
    expect(await apply(cloud)).toEqual(DELETED);
  });

  test.each([LISTING, 'playbooks: [playbook.yaml, jobs.yaml]\n'])(
    'the prune waits until infra.yaml has %j',
    async (listing) => {
      const cloud = await withSibling();
      expect(await apply(cloud)).toEqual(OTHERS_GO_ON);
      expect((await cloud.drift()).stdout).toContain('--prune');
      const [detail, hint] = ['the playbook jobs may declare it', '[playbook.yaml, <its file>]'].map((text) =>
        expect.stringContaining(text),
      );
      expect(await heldIn(cloud)).toMatchObject([{ detail, hint }]);
      cloud.writeText('infra.yaml', listing);
      expect(await apply(cloud)).toEqual(DELETED);
    },
  );

  test('a move to another project is a mix-up, although its prunes wait', async () => {
    const cloud = await withSibling();
    const moved = ['orders', 'mails'].map((name) =>
      google(name, 'pubsub.topics.ensure', { name: `projects/acme-dev/topics/${name}` }),
    );
    cloud.declare(moved);
    const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
    expect([code, failure.diagnostics]).toMatchObject([5, [{ code: 'MIX_UP' }]]);
  });

  test('a run that is given both prunes', async () => {
    const cloud = await withSibling();
    cloud.resetRequests();
    await cloud.confirm('apply playbook.yaml jobs.yaml');
    expect(cloud.writes).toContain(DELETED.writes[0]);
  });
});
