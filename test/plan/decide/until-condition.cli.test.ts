import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import type { RealisticCloud } from '../../support/cloud/realistic.ts';
import { flat, needing, open, respond, timed, topic } from '../../support/scenes/readiness.ts';
import { P, writeShop } from '../../support/scenes/realistic-shop.ts';

describe('until', () => {
  const until = "{{ resource.labels.open == 'yes' }}";
  const gate = (tool = {}) => google('gate', 'pubsub.topics.ensure', { name: `${P}/topics/gate` }, { until, ...tool });
  const openGate = (cloud: RealisticCloud) =>
    cloud.outOfBand(
      'PATCH',
      `/v1/${P}/topics/gate`,
      { topic: { labels: { open: 'yes' } }, updateMask: 'labels' },
      'pubsub',
    );

  it('waits 30 minutes, fails with the values that it read, and leaves the resource owned', async () => {
    const cloud = await open();
    writeShop(cloud, gate(), needing('gate', topic('events')));
    const applied = await timed(cloud, () => cloud.converge());
    expectExit(applied, 6);
    expect(applied.minutes).toBeCloseTo(30, 0);
    expect(stepAt(applied.report, 'gate')).toMatchObject({
      outcome: 'failed',
      provider_fact: { origin: 'created' },
      diagnostics: [{ code: 'NOT_READY', detail: expect.stringContaining('resource.labels.open is missing') }],
    });
    expect(stepAt(applied.report, 'events').outcome).toBe('blocked');
  });

  it('warns of an unchanged step, and waits again for a step with work', async () => {
    const cloud = await open();
    writeShop(cloud, gate({ timeout: '2m' }));
    expect((await timed(cloud, () => cloud.converge())).minutes).toBeCloseTo(2, 0);
    expect(codesOf(stepAt((await cloud.plan()).plan, 'gate').diagnostics)).toEqual(['NOT_READY']);
    expect(flat(await cloud.drift('--stack', 'shop'))).toContain('resource.labels.open is missing');
    await cloud.applied();

    writeShop(cloud, gate({ timeout: '2m' }), topic('events', { gate: '{{ steps.gate.resource.labels.open }}' }));
    const { plan } = await cloud.plan();
    expectExit(await cloud.apply(plan.digest), 6);
    await openGate(cloud);
    await cloud.applied();
    expect(flat(await cloud.run(['plan', 'playbook.yaml']))).toContain('Nothing to do');
  });

  it.each([
    ['resource.size > 1', ['NOT_READY']],
    ['resource.size > 1 or resource.name', []],
    ["'a' in resource.zones or resource.name", []],
    ["'a' not in resource.zones", []],
  ])('takes a comparison with a missing member as false: %s', async (condition, codes) => {
    const cloud = await open();
    respond(cloud, '/topics/gate', { name: `${P}/topics/gate` });
    writeShop(cloud, gate({ until: condition }));
    const found = codesOf(stepAt((await cloud.plan()).plan, 'gate').diagnostics);
    expect(found.filter((code) => code === 'NOT_READY')).toEqual(codes);
  });

  it('is covered by the digest', async () => {
    const cloud = await open();
    const digests = new Set<string | null>();
    for (const tool of [{}, { until: 'resource.name' }, { until: undefined }]) {
      writeShop(cloud, gate(tool));
      digests.add((await cloud.plan()).plan.digest);
    }
    expect(digests.size).toBe(3);
  });
});
