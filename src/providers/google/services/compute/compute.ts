import { ofField } from '../../../../core/changes/field-dangers.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, jsonEquals, objectOf, textAt } from '../../../../core/values/value.ts';
import { loosens } from '../../../kit/access-widening.ts';
import { type DangerRule, deletesWith, expiresAfter } from '../../../kit/dangers.ts';
import { ALWAYS, ZERO } from '../../definition/field-facts.ts';
import { ONE_AT_A_TIME } from '../../generic/model/calls.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { refine, type Same } from '../../generic/model/kind-rules.ts';
import { describeService, hostLabel, MAX_RESULTS } from '../../generic/model/service-rules.ts';
import { CRON, TIME_ZONE } from '../../generic/model/value-forms.ts';
import { SAVED_COPY } from '../saved-copies.ts';
import { copiesObjectsOnce } from '../storage/object-sources.ts';
import { liveUsers, usersAmong } from './resource-users.ts';

export const service = describeService('compute', {
  mergesPatches: true,
  hidesPresence: true,
  product: 'Compute Engine',
  valueForms: { 'vmStartSchedule.schedule': CRON, 'vmStopSchedule.schedule': CRON, timeZone: TIME_ZONE },
  stableResults: { address: ['address'], IPAddress: ['IPAddress'], gatewayAddress: [], instanceGroup: [] },
  idForms: { '*': hostLabel(63) },
  wholeLists: {
    version: 'v1',
    page: MAX_RESULTS,
    kinds: [
      'addresses',
      'backendBuckets',
      'backendServices',
      'disks',
      'firewalls',
      'healthChecks',
      'instanceTemplates',
      'instances',
      'networks',
      'routers',
      'routes',
      'subnetworks',
      'targetHttpProxies',
      'targetHttpsProxies',
      'urlMaps',
    ],
  },
  agent: /@cloudservices\./,
  hasSortedEnums: true,
  hasAggregatedLists: true,
  hasNumericIds: true,
  liveUsers,
  roots: { names: /^locations\/global\/(firewall|security)Policies\//, version: 'compute/v1' },
  referredTo: {
    byText: [
      [/^((?:zones|regions)\/[^/]+)\/instanceGroups\/(.+)/, 'projects/{project}/$1/instanceGroupManagers/$2'],
      [/^(projects\/.+\/)?instanceGroups\/(.+)/, '$1instanceGroupManagers/$2'],
    ],
  },
  fields: {
    'region zone status': { outputOnly: true },
    'logConfig.enable **.logConfig iap': { absent: ZERO },
    '**.networkTier': { absent: 'PREMIUM', inherited: true },
    '**.stackType': { absent: 'IPV4_ONLY', omitsDefault: true },
    // A resource that is older than one of these fields lacks it.
    'gatewayIpVersion quicOverride **.predictiveMethod bgp.keepaliveInterval': { omitsDefault: true },
    '**.udpIdleTimeoutSec **.icmpIdleTimeoutSec **.tcpEstablishedIdleTimeoutSec': { omitsDefault: true },
    '**.tcpTransitoryIdleTimeoutSec': { omitsDefault: true },
    '**.compressionMode': { absent: 'DISABLED' },
    'serverBinding.type': { alwaysWritten: true },
    maintenanceInterval: { alwaysWritten: true },
  },
});

/** Google names the projects that share a reservation by their numbers, in the keys and in the entries. */
const sameProjects: Same = (declared, live, _resource, _step, numberOf) => {
  const numbered = (project: string) => (/^\d+$/.test(project) ? project : (numberOf?.(project) ?? project));
  const entries = Object.entries(objectOf(declared)).map(([project, entry]) => [
    numbered(project),
    { projectId: numbered(textAt(objectOf(entry), 'projectId') || project) },
  ]);
  return jsonEquals(Object.fromEntries(entries), live ?? null);
};

const RECYCLE_DAYS = 'standardSnapshots.retentionDurationDays';

/** The rules are a map, by tag. With no days, a deleted snapshot is gone at once. */
const keepsDeletedSnapshots: DangerRule = {
  kind: 'data-expiry',
  needsBothSides: true,
  find: (path, [before], [after]) =>
    Object.entries(objectOf(before?.value)).flatMap(([tag, had]) => {
      const has = objectOf(after?.value)[tag];
      const daysIn = (rule: Json) => Number(valueAt(rule, RECYCLE_DAYS) ?? 0);
      if (has == null || daysIn(has) >= daysIn(had)) return [];
      return [ofField(`${path}.${tag}.${RECYCLE_DAYS}`, `becomes ${daysIn(has)}, which deletes data`)];
    }),
};

const DISK_COPY = { holdsData: true, storesFiles: true };

export const refinement = [
  refine('compute.images', {
    summary: '{diskSizeGb} GB, family {family}',
    health: { states: { PENDING: 'in_progress' } },
    deletion: DISK_COPY,
    copies: copiesObjectsOnce('rawDisk.source'),
  }),
  refine('compute.instantSnapshotGroups', { deletion: DISK_COPY }),
  refine('compute.instantSnapshots', { deletion: DISK_COPY }),
  refine('compute.interconnects', {
    compare: { same: { interconnectType: synonyms((type) => type.replace('IT_PRIVATE', 'DEDICATED')) } },
  }),
  refine('compute.machineImages', { deletion: DISK_COPY }),
  refine('compute.serviceAttachments', {
    update: { repeats: ['name', 'enableProxyProtocol'] },
    dangers: { connectionPreference: loosens('public-access', ['ACCEPT_MANUAL', 'ACCEPT_AUTOMATIC']) },
  }),
  refine('compute.snapshotGroups', { deletion: DISK_COPY }),
  refine('compute.snapshotRecycleBinPolicy', { dangers: { rules: keepsDeletedSnapshots } }),
  refine('compute.snapshots', {
    deletion: DISK_COPY,
    summary: '{diskSizeGb} GB, {storageBytes:gb} GB stored, of {sourceDisk:id}',
  }),
  refine('compute.storagePools', { deletion: { holdsData: true } }),
  refine('compute.futureReservations', {
    fields: {
      'timeWindow autoCreatedReservationsDeleteTime': { movesWith: ['timeWindow', 'autoCreatedReservationsDuration'] },
    },
    update: { repeats: ['name'] },
    compare: { same: { 'shareSettings.projectMap': sameProjects } },
  }),
  refine('compute.reservations', {
    compare: { same: { 'shareSettings.projectMap': sameProjects } },
    update: {
      repeats: ['name'],
      setters: [{ method: 'resize', slots: { 'specificReservation.count': 'specificSkuCount' } }],
    },
    fields: { shareSettings: { absent: { shareType: 'LOCAL' } } },
  }),
  refine('compute.resourcePolicies', {
    dangers: {
      'snapshotSchedulePolicy.retentionPolicy.maxRetentionDays': expiresAfter,
      'snapshotSchedulePolicy.retentionPolicy.onSourceDiskDelete': deletesWith('APPLY_RETENTION_POLICY'),
    },
    deletion: { refused: { users: usersAmong(['disks', 'instances']) } },
  }),
  refine('compute.sslPolicies', {
    deletion: { refused: { users: usersAmong(['targetHttpsProxies', 'targetSslProxies']) } },
    fields: {
      profile: { absent: 'COMPATIBLE', alwaysWritten: true },
      minTlsVersion: { absent: 'TLS_1_0', alwaysWritten: true },
    },
  }),
  refine('compute.targetPools', {
    update: { clashingMembers: { healthChecks: ONE_AT_A_TIME } },
    deletion: { refused: { users: usersAmong(['forwardingRules']) } },
    fields: { instances: { moved: { by: 'a managed group', onlyIn: ALWAYS } } },
  }),
  refine('compute.vpnGateways', { deletion: { refused: { users: usersAmong(['vpnTunnels']) } } }),
  refine('compute.recoverableSnapshots', SAVED_COPY),
];
