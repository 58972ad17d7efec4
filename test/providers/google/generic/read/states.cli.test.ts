import { describe, expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { pruneTo } from '../../support/edits.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

describe('a failed state', () => {
  async function inState(service: string, step: Step, name: string, state: string, others: readonly Step[] = []) {
    const cloud = await openProject();
    await applySteps(cloud, [step, ...others]);
    await cloud.outOfBand('PATCH', `${name}?updateMask=state`, { state }, service);
    return cloud;
  }

  it('of a kind without rules fails no step, and holds the removals', async () => {
    const name = `${REGION}/services/hive`;
    const hive = (port: number) =>
      google('hive', 'metastore.services.ensure', { name, labels: { port: String(port) } });
    const topic = google('old', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/old` });
    const cloud = await inState('metastore', hive(1), `/v1/${name}`, 'ERROR', [topic]);
    const { ended, writes } = await pruneTo(cloud, [hive(2)]);
    expect(writes).toMatchObject([{ method: 'PATCH' }]);
    expect(ended.stdout).toContain('removals come last and hive is in a failed state');
    expectExit(await cloud.converge('--no-prune'), 0);
  });

  it('of a function may be called UNKNOWN', async () => {
    const name = `${REGION}/functions/hook`;
    const hook = google('hook', 'cloudfunctions.functions.ensure', { name, buildConfig: { runtime: 'nodejs22' } });
    const cloud = await inState('cloudfunctions', hook, `/v2/${name}`, 'UNKNOWN');
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'update' }]);
  });
});
