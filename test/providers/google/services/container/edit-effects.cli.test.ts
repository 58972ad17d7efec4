import { describe, expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const HERE = 'locations/us-east1';

describe('a cluster', () => {
  const CLUSTER = 'locations/us-east1-b/clusters/main';
  const pool = (fields = {}) => ({ nodePools: [{ name: 'web', initialNodeCount: 1, ...fields }] });
  const logs = (...more: string[]) => ({
    loggingConfig: { componentConfig: { enableComponents: ['SYSTEM_COMPONENTS', ...more] } },
  });
  const open = rewinding(() => openWorkload('container.clusters', CLUSTER, { ...pool(), ...logs() }));

  it.each([
    [{ nodePoolDefaults: { nodeConfigDefaults: { gcfsConfig: { enabled: true } } } }, ['stopped-workload']],
    [
      pool({ networkConfig: { networkPerformanceConfig: { totalEgressBandwidthTier: 'TIER_1' } } }),
      ['stopped-workload'],
    ],
    [{ networkConfig: { datapathProvider: 'ADVANCED_DATAPATH' } }, ['stopped-workload']],
    [
      { networkConfig: { inTransitEncryptionConfig: 'IN_TRANSIT_ENCRYPTION_INTER_NODE_TRANSPARENT' } },
      ['stopped-workload'],
    ],
    [{ networkConfig: { inTransitEncryptionConfig: 'IN_TRANSIT_ENCRYPTION_DISABLED' } }, []],
    [
      { nodePoolDefaults: { nodeConfigDefaults: { containerdConfig: { writableCgroups: { enabled: true } } } } },
      ['stopped-workload'],
    ],
    [{ autopilot: { workloadPolicyConfig: { autopilotCompatibilityAuditingEnabled: true } } }, ['stopped-workload']],
    [logs('APISERVER'), ['stopped-workload']],
    [logs('WORKLOADS'), []],
  ])('edited to %j has the dangers %j', async (edit, dangers) => {
    expect(await (await open()).plan(edit)).toMatchObject({ change: 'update', dangers });
  });

  it('leaves its pools with their logging agent', async () => {
    const loggingConfig = { variantConfig: { variant: 'MAX_THROUGHPUT' } };
    const planned = await (await open()).plan({ nodePoolDefaults: { nodeConfigDefaults: { loggingConfig } } });
    expect(planned.diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
  });

  it('is not ready while GKE encrypts its Secrets', async () => {
    const { cloud, plan } = await open();
    const databaseEncryption = { state: 'ENCRYPTED', currentState: 'CURRENT_STATE_ENCRYPTION_PENDING' };
    await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${CLUSTER}`, { databaseEncryption }, 'container');
    expect((await plan({})).diagnostics).toContainEqual(expect.objectContaining({ code: 'NOT_READY' }));
  });

  it('still tells of a failed encryption in the next plan', async () => {
    const { cloud, plan } = await open();
    const databaseEncryption = { state: 'ENCRYPTED', keyName: `${PROJECT}/${HERE}/keyRings/gke/cryptoKeys/secrets` };
    const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'A webhook denied the request.' } } as const;
    cloud.emulator.addFault({ method: 'PUT', path: '/clusters/main', nth: 1, action });
    expectExit(await cloud.apply((await plan({ databaseEncryption })).digest), 7);
    expect((await plan({ databaseEncryption })).diagnostics).toContainEqual(
      expect.objectContaining({ code: 'FAILED_STATE' }),
    );
  });
});

describe("a cluster's edit", () => {
  const nodes = (version: string) => ({ nodePools: [{ name: 'web', initialNodeCount: 1, version }] });
  const open = rewinding(() =>
    openWorkload('container.clusters', 'locations/us-east1/clusters/main', nodes('1.33.5-gke.100')),
  );

  it('names the version that its own pool still runs after a revert', async () => {
    const stays = { detail: expect.stringContaining('stays "1.33.5') };
    expect(await (await open()).plan(nodes('1.32.4-gke.100'))).toMatchObject({ change: 'none', diagnostics: [stays] });
  });

  it.each([
    { enableFqdnNetworkPolicy: true },
    { enableCiliumClusterwideNetworkPolicy: true },
    { dnsConfig: { clusterDns: 'CLOUD_DNS' } },
  ])('does not bring %j to the existing nodes', async (networkConfig) => {
    const planned = await (await open()).plan({ networkConfig });
    expect(planned).toMatchObject({ change: 'update', diagnostics: [{ code: 'NOT_IN_EFFECT' }] });
  });
});
