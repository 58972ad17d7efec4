import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { notesOf } from '../../support/edits.ts';

it("clears a sink's filter, which other updates repeat", async () => {
  const destination = `logging.googleapis.com/${PROJECT}/locations/global/buckets/_Default`;
  const { apply } = await openWorkload('logging.sinks', 'sinks/audit', { destination, filter: 'severity>=ERROR' });
  expect((await apply({ filter: null })).bodies).toEqual([{ destination }]);
});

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
