import { describe, expect, it } from 'vitest';
import { RULE_BOOK } from '../../../../src/providers/google/actions.ts';
import { decodeFailure, failureOfOperationError } from '../../../../src/providers/google/transport/failures.ts';
import { isAwaitedByExec, lateChange, passingCause } from '../../../../src/providers/google/writes/late-effects.ts';
import { type CreatedResource, justMade } from '../support/cloud.ts';

const P = 'projects/acme-shop';
const APP = 'app-run@acme-shop.iam.gserviceaccount.com';
const TYPO = 'app-rum@acme-shop.iam.gserviceaccount.com';
const ACCESSOR = 'roles/secretmanager.secretAccessor';

const api = (name: string, project = 'acme-shop'): CreatedResource => [
  'service',
  { project_id: project, service: `${name}.googleapis.com` },
];
const grant = (resource: string, role: string, member: string): CreatedResource => [
  'binding',
  { resource, role, member },
];
const named = (type: string, name: string): CreatedResource => [type, { name }, name];
const project: CreatedResource = ['project', { project_id: 'acme-shop' }, 'projects/77'];
const account = named('iam.serviceAccounts', `${P}/serviceAccounts/${APP}`);
const reads = (secret: string) =>
  grant(`//secretmanager.googleapis.com/${P}/secrets/${secret}`, ACCESSOR, `serviceAccount:${APP}`);

/** `status` is an HTTP status, or below 100 the gRPC code of a failed operation. */
function answer(name: string, status: number, message: string, more: { path?: string; isRead?: boolean } = {}) {
  const { path = `v1/${P}/things`, isRead = false } = more;
  const service = `${name}.googleapis.com`;
  const call = { method: isRead ? ('GET' as const) : ('POST' as const), path };
  const error = { code: status, message };
  const failure =
    status < 100
      ? failureOfOperationError(service, error)
      : decodeFailure(status, { error }, { service, call, quotaProject: null, secrets: [] });
  if (failure === null) throw new Error('not decoded');
  return { failure, service, path, isRead, project: 'acme-shop', declared: '{}', quotaProject: null };
}

const disabled = answer('run', 403, 'Cloud Run Admin API has not been used in project 77 before or it is disabled.');
const noSecret = (secret: string) =>
  answer(
    'run',
    9,
    `Permission denied on secret: projects/77/secrets/${secret}/versions/latest for Revision service account ${APP}. It must be granted ${ACCESSOR}.`,
  );
const noActAs = (email: string) =>
  answer(
    'run',
    403,
    `Permission 'iam.serviceaccounts.actAs' denied on service account ${email} (or it may not exist).`,
  );
const noTopics = answer('pubsub', 403, "Permission 'pubsub.topics.create' denied on resource");
const noNetwork = (name: string) => answer('compute', 404, `The resource '${name}' was not found`);
const eventarcAgent = answer('eventarc', 400, 'Permission denied while using the Eventarc Service Agent.');
const networkingAgent = answer(
  'servicenetworking',
  7,
  "Required 'compute.globalAddresses.list' permission for 'projects/77'",
);
const noAgent = (domain: string) =>
  answer('cloudresourcemanager', 400, `Service account service-77@${domain}.iam.gserviceaccount.com does not exist.`);
const network = named('compute.networks', `${P}/global/networks/main`);
const instance = named('sqladmin.instances', `${P}/instances/main`);

const explains = (refused: ReturnType<typeof answer>, made: readonly CreatedResource[]) =>
  lateChange(
    { ...refused, agentOf: (service) => RULE_BOOK.ofService(service).agent },
    justMade(...made).recentChanges(),
  )?.words ?? null;

describe('a refusal is waited out', () => {
  it.each([
    ['the new API run.googleapis.com', disabled, [api('run')]],
    [`the new grant of ${ACCESSOR}`, noSecret('key'), [account, reads('key')]],
    [`the new grant of ${ACCESSOR}`, noSecret('key'), [grant(P, ACCESSOR, `serviceAccount:${APP}`)]],
    [
      'the new grant of roles/pubsub.admin',
      noTopics,
      [grant('folders/1', 'roles/pubsub.admin', 'group:a@acme.example')],
    ],
    [
      'the new grant of roles/cloudkms',
      answer(
        'compute',
        400,
        `Permission 'cloudkms.cryptoKeyVersions.useToEncrypt' denied on resource '${P}/locations/eu/keyRings/r/cryptoKeys/k'`,
      ),
      [
        grant(
          P,
          'roles/cloudkms.cryptoKeyEncrypterDecrypter',
          'serviceAccount:service-77@compute-system.iam.gserviceaccount.com',
        ),
      ],
    ],
    ['the new project acme-shop', noTopics, [project]],
    [`the new ${APP}`, noActAs(APP), [project, account]],
    [
      APP,
      answer('iam', 404, 'Unknown service account', {
        path: `v1/${P}/serviceAccounts/${APP}:getIamPolicy`,
        isRead: true,
      }),
      [account],
    ],
    ['the service agent of eventarc', eventarcAgent, [api('eventarc')]],
    ['the service agent of servicenetworking', networkingAgent, [api('servicenetworking')]],
    ['the service agent of pubsub', noAgent('gcp-sa-pubsub'), [api('pubsub')]],
    ['the service agent of run', noAgent('serverless-robot-prod'), [api('run')]],
    [
      'the new billing link',
      answer('storage', 403, 'The billing account for the owning project is disabled in state absent'),
      [['billing-link', { project_id: 'acme-shop' }]],
    ],
    ['networks/main', noNetwork(`${P}/global/networks/main`), [network]],
    [
      'instances/main',
      answer('sqladmin', 404, 'The instance does not exist.', { path: `v1/${P}/instances/main/users` }),
      [instance],
    ],
    [
      'topics/events',
      answer('pubsub', 404, 'Resource not found (resource=events).'),
      [named('pubsub.topics', `${P}/topics/events`)],
    ],
  ] as const)('for %s', (words, refused, made) => {
    expect(explains(refused, made)).toContain(words);
  });
});

describe('a refusal is final', () => {
  it.each([
    ['another API is new', disabled, [project, api('iam')]],
    ['the API is new in another project', disabled, [api('run', 'acme-logs')]],
    ['the secret is misspelt', noSecret('kye'), [project, api('run'), account, reads('key')]],
    [
      'the grant is of another service',
      noSecret('key'),
      [account, grant(P, 'roles/logging.logWriter', `serviceAccount:${APP}`)],
    ],
    ['the account is misspelt', noActAs(TYPO), [project, api('run'), account, reads('key')]],
    [
      'the caller may not change a new resource',
      answer('compute', 403, `Required 'compute.networks.updatePolicy' permission for '${P}/global/networks/main'`),
      [network],
    ],
    [
      'the account is misspelt, and an auditor is new',
      noActAs(TYPO),
      [grant(P, 'roles/viewer', 'user:a@acme.example')],
    ],
    ['the new grant only reads', noTopics, [grant(P, 'roles/viewer', 'user:a@acme.example')]],
    ['the caller lacks a permission on a new API', noTopics, [api('pubsub')]],
    ['the new grant is to a new account', noTopics, [account, grant(P, 'roles/pubsub.admin', `serviceAccount:${APP}`)]],
    [
      'the new grant is in another project',
      noTopics,
      [grant('projects/acme-logs', 'roles/owner', 'user:a@acme.example')],
    ],
    ['the network is misspelt', noNetwork(`${P}/global/networks/mian`), [project, api('compute'), network]],
    ["the network's project is misspelt", noNetwork('projects/acme-shpo/global/networks/main'), [project, network]],
    ['the agent is misspelt', noAgent('gcp-sa-pubsbu'), [project, api('pubsub')]],
    [
      'the region is misspelt',
      answer('run', 403, 'Location europe-wset1 is not found or access is unauthorized.'),
      [project],
    ],
    [
      'the image is misspelt',
      answer('run', 9, "Image 'shop/main:1' not found."),
      [project, api('run'), account, network],
    ],
    [
      'the topic is misspelt',
      answer('pubsub', 404, 'Resource not found (resource=evnets).'),
      [project, named('pubsub.topics', `${P}/topics/events`)],
    ],
    [
      'a read finds nothing in a new parent',
      answer('sqladmin', 404, 'Not found.', { path: `v1/${P}/instances/main/users/app`, isRead: true }),
      [instance],
    ],
    [
      'a quota is used up',
      answer('container', 403, 'Insufficient regional quota to satisfy request'),
      [project, api('container')],
    ],
  ] as const)('where %s', (_, refused, made) => {
    expect(explains(refused, made)).toBeNull();
  });
});

it.each([eventarcAgent, networkingAgent])("does not blame the caller for an agent's permission", ({ failure }) => {
  expect(failure.diagnostic.code).toBe('AGENT_DENIED');
});

describe('after a deletion', () => {
  const MACHINE = `${P}/zones/us-east1-b/instances/vm`;
  const inUseBy = (user: string) => answer('compute', 400, `The subnetwork is already being used by '${user}'.`);
  const hasSessions = answer('sqladmin', 400, 'database "app" is being accessed by other users');
  const deleted = (type: string, name: string) =>
    justMade(named(type, name))
      .recentChanges()
      .map((change) => ({ ...change, isDeletion: true }));

  it('a resource may still count as a user, but only that resource', () => {
    const changes = deleted('compute.instances', MACHINE);
    expect(lateChange(inUseBy(MACHINE), changes)?.words).toBe(`the deletion of ${MACHINE}`);
    expect(lateChange(inUseBy(`${MACHINE}-2`), changes)).toBeNull();
  });

  it("a workload's sessions may still be open, but another database has none", () => {
    expect(lateChange(hasSessions, deleted('compute.instances', MACHINE))?.words).toBe('the deletion of its clients');
    expect(lateChange(hasSessions, deleted('sqladmin.instances.databases', `${P}/instances/a/databases/b`))).toBeNull();
  });
});

it.each([
  [400, 'database "app" is being accessed by other users', true],
  [16, 'The operation is unauthenticated.', true],
  [401, 'The request is unauthenticated.', false],
])('whether %i "%s" may pass although nothing has changed', (status, message, mayPass) => {
  expect(passingCause(answer('sqladmin', status, message).failure) !== null).toBe(mayPass);
});

it('exec waits for a billing link, and not for a project', () => {
  expect(justMade(['billing-link', {}], project).recentChanges().map(isAwaitedByExec)).toEqual([true, false]);
});
