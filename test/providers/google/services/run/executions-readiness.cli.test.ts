import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import type { RealisticCloud } from '../../../../support/cloud/realistic.ts';
import { AT, containers, needing, open, respond, timed, topic, web } from '../../../../support/scenes/readiness.ts';
import { writeShop } from '../../../../support/scenes/realistic-shop.ts';

const migrate = (token: string, tag = token, tool = {}) =>
  google(
    'migrate',
    'run.jobs.ensure',
    { name: `${AT}/jobs/migrate`, runExecutionToken: token, template: { template: containers(tag) } },
    tool,
  );

describe('a job with runExecutionToken', () => {
  const release = (token: string, tag = token) => [migrate(token, tag), needing('migrate', web(tag))];
  const executions = async (cloud: RealisticCloud) => {
    const listed = await cloud.outOfBand('GET', `/v2/${AT}/jobs/migrate/executions`, undefined, 'run');
    return (listed as { executions?: unknown[] }).executions?.length ?? 0;
  };

  async function withFailedMigration() {
    const cloud = await open();
    writeShop(cloud, ...release('1'), needing('migrate', topic('events')));
    await cloud.applied();
    const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'Exit code 1.' } } as const;
    cloud.emulator.addFault({ method: 'PATCH', path: '/jobs/migrate', nth: 1, action });
    writeShop(cloud, ...release('2'), needing('migrate', topic('events')));
    expectExit(await cloud.converge(), 7);
    cloud.resetRequests();
    return cloud;
  }

  it('blocks the steps with work that need a failed execution, until the token changes', async () => {
    const cloud = await withFailedMigration();
    const { plan } = await cloud.plan();
    expect(Object.fromEntries(plan.steps.map(({ address, change }) => [address, change]))).toEqual({
      migrate: 'blocked',
      web: 'blocked',
      events: 'none',
    });
    expect(stepAt(plan, 'migrate').diagnostics).toMatchObject([
      { detail: 'The execution migrate-2 has failed.', hint: expect.stringContaining('runExecutionToken') },
    ]);
    expectExit(await cloud.apply(plan.digest), 5);
    expectExit(await cloud.drift('--stack', 'shop'), 2);
    writeShop(cloud, ...release('2', '3'));
    expectExit(await cloud.converge(), 5);
    expect(cloud.writes).toEqual([]);

    writeShop(cloud, ...release('3'));
    await cloud.applied();
    expect(await executions(cloud)).toBe(3);
  });

  it('blocks the replacement of such a step too', async () => {
    const cloud = await withFailedMigration();
    const { plan } = await cloud.plan('--replace', 'web');
    expect(stepAt(plan, 'web')).toMatchObject({ change: 'blocked', would_call: [] });
    expect(stepAt(plan, 'web').diagnostics[0]?.detail).toContain('depends on migrate');
  });

  it('stays blocked after somebody has run the job by hand', async () => {
    const cloud = await withFailedMigration();
    await cloud.outOfBand('POST', `/v2/${AT}/jobs/migrate:run`, {}, 'run');
    expect(stepAt((await cloud.plan()).plan, 'web').change).toBe('blocked');
  });

  it('deploys nothing while a server error hides the execution', async () => {
    const cloud = await withFailedMigration();
    const job = Object(await cloud.outOfBand('GET', `/v2/${AT}/jobs/migrate`, undefined, 'run'));
    const latestCreatedExecution = { name: 'migrate-by-hand', completionStatus: 'EXECUTION_SUCCEEDED' };
    respond(cloud, '/executions/', { error: { code: 503, status: 'UNAVAILABLE', message: 'Later.' } }, 503);
    respond(cloud, '/jobs/migrate', { ...job, terminalCondition: undefined, latestCreatedExecution });
    writeShop(cloud, migrate('2', '2', { timeout: '1m' }), needing('migrate', web('2')));
    expectExit(await cloud.converge(), 7);
    expect(cloud.writes).toEqual([]);
  });

  it('awaits an execution that has not started', async () => {
    const cloud = await open();
    respond(cloud, '/executions/', { taskCount: 1, conditions: [{ type: 'Started', state: 'CONDITION_PENDING' }] });
    writeShop(cloud, migrate('1', '1', { timeout: '2m' }), needing('migrate', web('1')));
    const { report } = await cloud.converge();
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['pending', 'blocked']);
  });

  it('goes back to a token that has run, and does not run it again', async () => {
    const cloud = await withFailedMigration();
    writeShop(cloud, ...release('1'));
    await cloud.applied();
    expect(await executions(cloud)).toBe(2);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it.each(['runExecutionToken', 'startExecutionToken'])(
    'has no drift after going back to an earlier %s',
    async (field) => {
      const cloud = await open();
      for (const token of ['1', '2', '1']) {
        const job = { name: `${AT}/jobs/migrate`, [field]: token, template: { template: containers(token) } };
        writeShop(cloud, google('migrate', 'run.jobs.ensure', job));
        await cloud.applied();
      }
      expect(await executions(cloud)).toBe(2);
      expectExit(await cloud.drift('--stack', 'shop', '--strict'), 0);
      await cloud.outOfBand('DELETE', `/v2/${AT}/jobs/migrate/executions/migrate-1`, undefined, 'run');
      expectExit(await cloud.drift('--stack', 'shop', '--strict'), 0);
      expectExit(await cloud.plan('--detailed-exitcode'), 0);
    },
  );

  it('awaits an execution that an earlier apply left running', async () => {
    const cloud = await open({ readySeconds: 600 });
    writeShop(cloud, migrate('1', '1', { timeout: '1m' }), needing('migrate', topic('events')));
    expectExit(await cloud.converge(), 7);
    writeShop(cloud, migrate('1'), needing('migrate', topic('events')));
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'migrate').diagnostics).toMatchObject([
      { detail: 'The execution migrate-1 is still running.' },
    ]);
    const applied = await timed(cloud, () => cloud.apply(plan.digest));
    expectExit(applied, 0);
    expect(applied.minutes).toBeGreaterThan(8);
    expect(await executions(cloud)).toBe(1);
  });

  it('only names an execution that Google no longer has', async () => {
    const cloud = await open();
    writeShop(cloud, ...release('1'));
    await cloud.applied();
    await cloud.outOfBand('DELETE', `/v2/${AT}/jobs/migrate/executions/migrate-1`, undefined, 'run');
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 0);
    expect(stepAt(planned.plan, 'migrate').diagnostics).toMatchObject([
      { code: 'STATE_UNKNOWN', detail: 'Google no longer has the execution migrate-1.' },
    ]);
  });
});
