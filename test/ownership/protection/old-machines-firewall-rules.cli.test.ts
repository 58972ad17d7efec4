import { describe, expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';

const GROUP = `${PROJECT}/zones/europe-west1-b/instanceGroupManagers/web`;

describe('the firewall rules of a group whose network tag changes', () => {
  const tcp = (port: string) => [{ IPProtocol: 'tcp', ports: [port] }];
  const ofOldTag = { targetTags: ['old'], sourceRanges: ['35.191.0.0/16'], allowed: tcp('80') };
  const NEEDED = {
    checks: ofOldTag,
    database: { sourceTags: ['old'], targetTags: ['db'], allowed: tcp('5432') },
    visitors: { ...ofOldTag, sourceRanges: ['0.0.0.0/0'] },
  };
  const UNWANTED = {
    both: { ...ofOldTag, targetTags: ['web'] },
    disabled: { ...ofOldTag, disabled: true },
    elsewhere: { ...ofOldTag, network: 'other' },
    open: { ...ofOldTag, sourceRanges: ['0.0.0.0/0'], allowed: [{ IPProtocol: 'all' }] },
    ssh: { ...ofOldTag, allowed: tcp('22') },
    untargeted: { ...ofOldTag, targetTags: [] },
  };

  it.each(['name', 'result'])('stay if only old machines need them, with a template given by %s', async (way) => {
    const cloud = await openProject();
    async function prunedBy(tag: string, rules: Record<string, object> = {}) {
      const name = `${PROJECT}/global/instanceTemplates/${tag}`;
      const networkInterfaces = [{ network: `${PROJECT}/global/networks/main` }];
      const instanceTemplate = way === 'name' ? name : '{{ steps.template.resource.selfLink }}';
      const steps = [
        ...['main', 'other'].map((id) =>
          google(id, 'compute.networks.ensure', { project: 'acme-logs', name: id, autoCreateSubnetworks: true }),
        ),
        ...Object.entries(rules).map(([id, rule]) =>
          google(id, 'compute.firewalls.ensure', { project: 'acme-logs', name: id, network: 'main', ...rule }),
        ),
        google('template', 'compute.instanceTemplates.ensure', {
          name,
          properties: { tags: { items: ['web', tag] }, networkInterfaces },
        }),
        google('group', 'compute.instanceGroupManagers.ensure', { name: GROUP, targetSize: 3, instanceTemplate }),
      ];
      cloud.write({ steps, defaults: { stack: 'prod' } });
      const applied = await cloud.converge('--prune');
      expectExit(applied, 0);
      const deleted = applied.report.steps.filter(({ outcome }) => outcome === 'deleted');
      return deleted.flatMap(({ urn }) => urn?.split('/firewalls/')[1] ?? []).sort();
    }
    await prunedBy('old', { ...NEEDED, ...UNWANTED });
    expect(await prunedBy('new')).toEqual(Object.keys(UNWANTED));
    expect(await prunedBy('new')).toEqual([]);
    await cloud.outOfBand('POST', `/compute/v1/${GROUP}/applyUpdatesToInstances`, { allInstances: true });
    expect(await prunedBy('new')).toEqual(Object.keys(NEEDED));
  });
});
