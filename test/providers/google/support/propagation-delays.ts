// Google's refusals in the project acme-shop, and the recent changes that may explain them.
import { RULE_BOOK } from '../../../../src/providers/google/actions.ts';
import { decodeFailure, failureOfOperationError } from '../../../../src/providers/google/transport/failures.ts';
import { lateChange } from '../../../../src/providers/google/write-kit/propagation-delays.ts';
import { type CreatedResource, justMade } from './cloud.ts';

export const P = 'projects/acme-shop';
export const APP = 'app-run@acme-shop.iam.gserviceaccount.com';
export const ACCESSOR = 'roles/secretmanager.secretAccessor';
export const api = (name: string, project = 'acme-shop'): CreatedResource => [
  'service',
  { project_id: project, service: `${name}.googleapis.com` },
];

export const grant = (resource: string, role: string, member: string): CreatedResource => [
  'binding',
  { resource, role, member },
];

export const named = (type: string, name: string): CreatedResource => [type, { name }, name];
export const project: CreatedResource = ['project', { project_id: 'acme-shop' }, 'projects/77'];
export const account = named('iam.serviceAccounts', `${P}/serviceAccounts/${APP}`);
export const reads = (secret: string) =>
  grant(`//secretmanager.googleapis.com/${P}/secrets/${secret}`, ACCESSOR, `serviceAccount:${APP}`);

/** `status` is an HTTP status, or below 100 the gRPC code of a failed operation. */
export function answer(name: string, status: number, message: string, more: { path?: string; isRead?: boolean } = {}) {
  const { path = `v1/${P}/things`, isRead = false } = more;
  const service = `${name}.googleapis.com`;
  const call = { method: isRead ? ('GET' as const) : ('POST' as const), path };
  const error = { code: status, message };
  const failure =
    status < 100
      ? failureOfOperationError(service, error)
      : decodeFailure(status, { error }, { service, call, quotaProject: null, secrets: [] });
  if (failure === null) throw new Error('not decoded');
  const agentOf = (api: string) => RULE_BOOK.ofService(api).agent;
  return { failure, service, path, isRead, project: 'acme-shop', declared: '{}', quotaProject: null, agentOf };
}

export const noTopics = answer('pubsub', 403, "Permission 'pubsub.topics.create' denied on resource");
export const eventarcAgent = answer('eventarc', 400, 'Permission denied while using the Eventarc Service Agent.');
export const networkingAgent = answer(
  'servicenetworking',
  7,
  "Required 'compute.globalAddresses.list' permission for 'projects/77'",
);

export const explains = (refused: ReturnType<typeof answer>, made: readonly CreatedResource[]) =>
  lateChange(refused, justMade(...made).recentChanges())?.words ?? null;
