import { describe, expect, it } from 'vitest';
import {
  isAwaitedByExec,
  lateChange,
  passingCause,
} from '../../../../src/providers/google/write-kit/propagation-delays.ts';
import { justMade } from '../support/cloud.ts';
import {
  APP,
  account,
  answer,
  api,
  eventarcAgent,
  explains,
  grant,
  named,
  networkingAgent,
  P,
  project,
  reads,
} from '../support/propagation-delays.ts';

const TYPO = 'app-rum@acme-shop.iam.gserviceaccount.com';
const noActAs = (email: string) =>
  answer(
    'run',
    403,
    `Permission 'iam.serviceaccounts.actAs' denied on service account ${email} (or it may not exist).`,
  );
const noNetwork = (name: string) => answer('compute', 404, `The resource '${name}' was not found`);
const network = named('compute.networks', `${P}/global/networks/main`);
const instance = named('sqladmin.instances', `${P}/instances/main`);

describe('a refusal is waited out', () => {
  it.each([
    [`the new ${APP}`, noActAs(APP), [project, account]],
    [
      APP,
      answer('iam', 404, 'Unknown service account', {
        path: `v1/${P}/serviceAccounts/${APP}:getIamPolicy`,
        isRead: true,
      }),
      [account],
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
    ['the network is misspelt', noNetwork(`${P}/global/networks/mian`), [project, api('compute'), network]],
    ["the network's project is misspelt", noNetwork('projects/acme-shpo/global/networks/main'), [project, network]],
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
