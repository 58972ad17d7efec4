import { describe, expect, it } from 'vitest';
import { cloudOf, ORG, see } from '../../support/cloud.ts';
import { api, BLIND, seed } from '../../support/organization.ts';

describe('services', () => {
  it('of a project are read once, whoever asks', async () => {
    const cloud = await cloudOf({ seed });
    const session = cloud.provider.openSession();
    const seen = await Promise.all(
      ['run.googleapis.com', 'dns.googleapis.com', 'compute.googleapis.com'].map((name) =>
        see(cloud, api('acme-prod', name), {}, session),
      ),
    );
    expect(seen.map(({ observation }) => observation.kind)).toEqual(['present', 'absent', 'absent']);
    expect(cloud.emulator.requests).toHaveLength(1);
  });

  it('are read on all pages', async () => {
    const services = ['run', 'dns', 'compute', 'logging', 'monitoring'].map((name) => `${name}.googleapis.com`);
    const cloud = await cloudOf({
      seed: { projects: [{ projectId: 'acme-apis', parent: ORG, services }] },
      pageSize: 1,
    });
    const session = cloud.provider.openSession();
    for (const name of services)
      expect((await see(cloud, api('acme-apis', name), {}, session)).observation.kind).toBe('present');
  });

  it('that may not be listed are unreadable, never absent', async () => {
    const cloud = await cloudOf({ seed, tokens: BLIND }, 'blind');
    expect((await see(cloud, api('acme-prod', 'run.googleapis.com'))).observation).toMatchObject({
      kind: 'unreadable',
    });
  });
});
