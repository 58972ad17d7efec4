import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const notesOf = ({ diagnostics }: { diagnostics: readonly { code: string; detail: string }[] }) =>
  diagnostics.filter(({ code }) => code === 'REQUEST_OPTION').map(({ detail }) => detail);

describe("a sink's writer", () => {
  const sink = (filter: string, options?: object) => [
    google(
      'it',
      'logging.sinks.ensure',
      { name: `${PROJECT}/sinks/audit`, destination: 'storage.googleapis.com/acme-audit', filter },
      options && { options },
    ),
  ];

  async function edited(first: readonly Step[], second: readonly Step[]) {
    const cloud = await openProject();
    await applySteps(cloud, first);
    const { plan, writes } = await applySteps(cloud, second);
    const live = await cloud.outOfBand('GET', `/v2/${PROJECT}/sinks/audit`);
    return { notes: notesOf(stepAt(plan, 'it')), query: writes[0]?.query, live };
  }
  const SHARED = sink('severity>=ERROR', { uniqueWriterIdentity: false });

  it('stays the shared one in an update', async () => {
    const live = { writerIdentity: expect.stringContaining('cloud-logs@') };
    expect(await edited(SHARED, sink('severity>=INFO'))).toMatchObject({ notes: [], live });
  });

  it('changes if the step asks for it, and the plan says so', async () => {
    expect(await edited(SHARED, sink('severity>=INFO', { uniqueWriterIdentity: true }))).toMatchObject({
      notes: [expect.stringContaining('a new writerIdentity')],
      live: { writerIdentity: expect.stringContaining('@gcp-sa-logging') },
    });
  });

  it('is asked for again if it is its own, because Google refuses the update otherwise', async () => {
    const query = { uniqueWriterIdentity: ['true'] };
    expect(await edited(sink('severity>=ERROR'), sink('severity>=INFO'))).toMatchObject({ notes: [], query });
  });
});

it("names the step's own option in an update, although no rule knows it", async () => {
  const cloud = await openProject();
  const bucket = (team: string) => [
    google(
      'it',
      'storage.buckets.ensure',
      { project: 'acme-logs', name: 'acme-up', labels: { team } },
      { options: { predefinedAcl: 'private' } },
    ),
  ];
  expect(notesOf(stepAt((await applySteps(cloud, bucket('shop'))).plan, 'it'))).toEqual([]);
  cloud.write({ steps: bucket('web'), defaults: { stack: 'prod' } });
  const shown = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(shown, 0);
  expect(shown.stdout).toContain('The request also has predefinedAcl: private.');
});

it('names a member that infra adds to a create, and none that follows from the declared fields', async () => {
  const cloud = await openProject();
  const steps = [
    google('db', 'spanner.instances.ensure', { name: `${PROJECT}/instances/main`, config: 'c', displayName: 'Main' }),
    google('check', 'compute.healthChecks.ensure', { name: `${PROJECT}/global/healthChecks/a`, httpHealthCheck: {} }),
  ];
  cloud.write({ steps, defaults: { stack: 'prod' } });
  expect((await cloud.plan()).plan.steps.flatMap(notesOf)).toEqual([
    'The request also has nodeCount: 1, because the step declares no capacity.',
  ]);
});
