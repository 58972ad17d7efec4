// The managed resources that an import leaves out, and that `drift` can't see through their manager. `drift` lists
// nothing, so it infers them from the adopted resources, and names them under "Not checked".

import { SCHEDULED_COPIES } from '../../../core/documents/unchecked-reasons.ts';
import type { Mark } from '../definition/creator-marks.ts';
import { DEFAULT_ACCOUNT, FIREBASE_ACCOUNT } from './creator-marks.ts';

/** An adopted resource that suggests such managed ones. `kind` is that of a fact. */
type Sign = Pick<Mark, 'field'> & { readonly kind: string };

/** For a manager that has no step, or whose buckets outlive it. */
const api = (name: string): Sign => ({ kind: 'service', field: ['service', new RegExp(`^${name}\\.`)] });
const grantTo = (account: string): Sign => ({ kind: 'binding', field: ['member', new RegExp(`${account}$`)] });

/** By their words in a report. One sign is enough. */
export const UNWATCHED: Readonly<Record<string, readonly Sign[]>> = {
  "GKE's nodes, disks and balancers": [{ kind: 'container.clusters' }],
  "Composer's cluster and bucket": [{ kind: 'composer.environments' }],
  "functions' services, triggers and buckets": [{ kind: 'cloudfunctions.functions' }],
  "Eventarc's topics and subscriptions": [{ kind: 'eventarc.triggers' }, api('eventarc')],
  "Dataproc's machines and buckets": [{ kind: 'dataproc.clusters' }, api('dataproc')],
  "Dataflow's workers and buckets": [api('dataflow')],
  "Workbench's machines": [{ kind: 'notebooks.instances' }, api('notebooks')],
  "VPC connectors' firewall rules": [{ kind: 'vpcaccess.connectors' }, api('vpcaccess')],
  "Firebase's accounts, functions, jobs and extensions": [grantTo(FIREBASE_ACCOUNT), api('firebase')],
  "builds' sources, logs and images": [api('cloudbuild')],
  "App Engine's versions and buckets": [api('appengine')],
  "groups' machines": [{ kind: 'compute.instanceGroupManagers' }],
  'automatic subnets': [{ kind: 'compute.networks', field: ['autoCreateSubnetworks', /true/] }],
  "replicas' databases and users": [{ kind: 'sqladmin.instances', field: ['masterInstanceName', /./] }],
  [SCHEDULED_COPIES.snapshots]: [
    { kind: 'compute.resourcePolicies', field: ['snapshotSchedulePolicy', /./] },
    { kind: 'compute.disks', field: ['resourcePolicies', /\w/] },
  ],
  [SCHEDULED_COPIES.backups]: [
    { kind: 'sqladmin.instances', field: ['settings.backupConfiguration.enabled', /true/] },
    { kind: 'firestore.databases' },
  ],
  "log sinks' tables": [{ kind: 'logging.sinks', field: ['destination', /^bigquery\./] }],
  "services' peerings and addresses": [
    { kind: 'servicenetworking.services.connections' },
    { kind: 'redis.instances' },
    { kind: 'run.services', field: ['template.vpcAccess.networkInterfaces', /\w/] },
  ],
  'default accounts': [grantTo(DEFAULT_ACCOUNT)],
};
