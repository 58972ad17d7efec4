// Each method of a kind that is known in depth may change lasting state. It is used, or `explain` names it as a limit.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ACTIONS, GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { explain } from '../../../../src/providers/google/describe/explain.ts';
import { ROOT } from '../../../support/program/cli-process.ts';

const KINDS = explain('google').facts['known_in_depth'] ?? [];
const limitsOf = (kind: string) => explain(kind).facts['limits'] ?? [];
const collectionsOf = (kind: string) => GENERIC_KINDS.named(kind.slice('google.'.length))?.api.collections() ?? [];

function coveredBy(kind: string) {
  const handWritten = [...ACTIONS].find(([action]) => action.replace(/\.\w+$/, '') === kind)?.[1].resource;
  return Object.entries((handWritten ?? GENERIC_KINDS.byAction(`${kind}.ensure`))?.coversMethods ?? {});
}

function methodsOf(kind: string): string[] {
  return collectionsOf(kind).flatMap(({ own = {}, others = '' }) => [
    ...Object.keys(own).map((suffix) => suffix.slice(1)),
    ...others.split(' '),
  ]);
}

/** Whether a rule of the kind's service calls the method. */
function isCalled(kind: string, method: string): boolean {
  const folder = join(ROOT, 'src/providers/google/services', kind.split('.')[1] ?? '');
  const files = readdirSync(folder).filter(
    (file) => !/^(terraform|audit-names|preflight|propagation-delays)/.test(file),
  );
  return files.some((file) => new RegExp(`['/:]${method}['\`]`).test(readFileSync(join(folder, file), 'utf8')));
}

it('a rule covers only a method that the API has, by a field that a step can change or by a kind', () => {
  const claims = KINDS.flatMap((kind) => coveredBy(kind).map(([method, by]) => ({ kind, method, by })));
  const unfounded = claims.filter(({ kind, method, by }) => {
    if (!methodsOf(kind).includes(method)) return true;
    if (by.startsWith('google.')) return !explain(by).facts['actions']?.some((one) => /\.(ensure|enable)$/.test(one));
    const traits = explain(kind).fields.find(({ name }) => name === by)?.traits ?? ['output only'];
    const hasUpdate = collectionsOf(kind).some(({ update, customUpdate }) => update ?? customUpdate);
    return traits.includes('output only') || traits.includes('fixed') || !(hasUpdate || isCalled(kind, method));
  });
  expect(claims.length).toBeGreaterThan(30);
  expect(unfounded).toEqual([]);
});

it('no limit is a method that a rule calls', () => {
  const called = KINDS.flatMap((kind) =>
    limitsOf(kind).flatMap((one) => (isCalled(kind, one) ? `${kind} ${one}` : [])),
  );
  // That word is also the id of a DR designation.
  expect(called).toEqual(['google.sqladmin.instances failover']);
});

// After a refresh of the API tables, a new method appears here. Use it, or accept it with `-u`.
it('the other methods are limits', () => {
  const limited = KINDS.filter((kind) => limitsOf(kind).length > 0);
  expect(limited.map((kind) => `${kind}: ${limitsOf(kind).join(' ')}`).join('\n')).toMatchInlineSnapshot(`
    "google.alloydb.clusters: import promote restore restoreFromCloudSQL switchover upgrade
    google.alloydb.clusters.instances: failover
    google.artifactregistry.repositories: prewarmArtifact removePrewarmedArtifact
    google.bigquery.datasets: undelete
    google.cloudfunctions.functions: abortFunctionUpgrade commitFunctionUpgrade commitFunctionUpgradeAsGen2 detachFunction redirectFunctionUpgradeTraffic rollbackFunctionUpgradeTraffic setupFunctionUpgradeConfig
    google.composer.environments: databaseFailover hibernate loadSnapshot resume saveSnapshot stopAirflowCommand
    google.compute.addresses: move
    google.compute.backendBuckets: addSignedUrlKey deleteSignedUrlKey
    google.compute.backendServices: addSignedUrlKey deleteSignedUrlKey
    google.compute.disks: bulkInsert startAsyncReplication stopAsyncReplication stopGroupAsyncReplication updateKmsKey
    google.compute.instanceGroupManagers: abandonInstances applyUpdatesToInstances createInstances deleteInstances deletePerInstanceConfigs patchPerInstanceConfigs recreateInstances resumeInstances startInstances stopInstances suspendInstances updatePerInstanceConfigs
    google.compute.instances: addNetworkInterface bulkInsert deleteNetworkInterface reportHostAsFaulty setMachineResources setName setSecurityPolicy startWithEncryptionKey
    google.compute.networks: cancelRequestRemovePeering requestRemovePeering
    google.compute.routers: deleteNamedSet deleteRoutePolicy patchNamedSet patchRoutePolicy updateNamedSet updateRoutePolicy
    google.compute.securityPolicies: copyRules move
    google.container.clusters: completeControlPlaneUpgrade completeIpRotation setMasterAuth startIpRotation
    google.container.clusters.nodePools: completeUpgrade rollback
    google.file.instances: pauseReplica promoteReplica restore resumeReplica revert
    google.firestore.databases: bulkDeleteDocuments clone importDocuments restore
    google.iam.serviceAccounts: undelete
    google.iam.workloadIdentityPools: addAttestationRule removeAttestationRule setAttestationRules
    google.monitoring.notificationChannels: verify
    google.pubsub.subscriptions: detach seek
    google.redis.instances: failover import rescheduleMaintenance
    google.secretmanager.secrets: enableManagedRotation rotateSecret
    google.secretmanager.secrets.versions: destroy enable
    google.spanner.instances: move
    google.spanner.instances.databases: addSplitPoints changequorum restore
    google.sqladmin.instances: acquireSsrsLease addEntraIdCertificate addServerCa addServerCertificate clone createEphemeral demote demoteMaster failover import performDiskShrink reencrypt releaseSsrsLease rescheduleMaintenance resetReplicaSize resetSslConfig restoreBackup rotateEntraIdCertificate rotateServerCa rotateServerCertificate startExternalSync startReplica stopReplica switchover truncateLog
    google.storage.buckets: lockRetentionPolicy relocate restore"
  `);
});
