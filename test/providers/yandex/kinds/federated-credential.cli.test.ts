import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { byHand } from '../support/events.ts';

const STEPS = only(EVERYTHING, 'account', 'github', 'pipeline');
const SUBJECT = 'repo:acme@1/shop@2:environment:prod';
const OTHER = 'repo:acme@1/blog@3:pull_request';
const [ACCOUNT, FEDERATION] = ['iam service-account', 'iam workload-identity oidc federation'];
const CREDENTIAL = 'iam workload-identity federated-credential';

const credentials = (cloud: YcCloud) => theOne(cloud, ACCOUNT).parts['federated_credentials'] ?? [];
const subjects = (cloud: YcCloud) => credentials(cloud).map((one) => one['external_subject_id']);

function addByHand(cloud: YcCloud, subject: string) {
  const ids = `--service-account-id ${theOne(cloud, ACCOUNT).id} --federation-id ${theOne(cloud, FEDERATION).id}`;
  return byHand(cloud, `${CREDENTIAL} create ${ids} --external-subject-id ${subject}`);
}

function withKeys(steps: Steps, name: string, keys: object): Steps {
  const [kind = '', input = {}] = steps[name] ?? [];
  return { ...steps, [name]: [kind, input, keys] };
}

const REPLACING = withKeys(STEPS, 'pipeline', { replace: true });

test('a new subject takes a replacement, whose plan says who may then act as the account', async () => {
  const cloud = await openServices(STEPS);
  const edit = { pipeline: { external_subject_id: OTHER } };
  declareServices(cloud, edited(STEPS, edit));
  expect(await changes(cloud)).toEqual({ pipeline: 'blocked' });
  declareServices(cloud, edited(REPLACING, edit));
  expect(flat((await cloud.run(['plan', 'playbook.yaml'])).stdout)).toMatch(
    /pull_request"? may act as the service account/,
  );
  await settled(cloud);
  expect(subjects(cloud)).toEqual([OTHER]);
});

test("a credential moves to its federation's successor in one apply", async () => {
  const cloud = await openServices(STEPS);
  const successor = edited(REPLACING, { github: { name: 'other', issuer: 'https://other.example.com' } });
  declareServices(cloud, withKeys(successor, 'github', { logical_id: 'other' }));
  await settled(cloud, '--prune');
  const { id, row } = theOne(cloud, FEDERATION);
  expect(row['issuer']).toBe('https://other.example.com');
  expect(credentials(cloud)).toMatchObject([{ federation_id: id }]);
});

test('a credential that is deleted by hand is drift, and an apply restores it', async () => {
  const cloud = await openServices(STEPS);
  inConsole(cloud, ACCOUNT, ({ parts }) => parts['federated_credentials']?.pop());
  expectExit(await driftOfLog(cloud), 2);
  await settled(cloud);
  expect(subjects(cloud)).toEqual([SUBJECT]);
});

test("a prune deletes a credential with its duplicates, and leaves other subjects' credentials", async () => {
  const cloud = await openServices(STEPS);
  for (const subject of [SUBJECT, OTHER]) await addByHand(cloud, subject);
  declareServices(cloud, only(STEPS, 'account', 'github'));
  await cloud.applied('--prune');
  expect(subjects(cloud)).toEqual([OTHER]);
});

test('a credential does not keep the roles of its account from being revoked', async () => {
  const cloud = await openServices({ ...STEPS, ...only(EVERYTHING, 'editor') });
  declareServices(cloud, STEPS);
  await cloud.applied('--prune');
  expect(writesOf(cloud)).toEqual([expect.stringContaining('remove-access-binding')]);
});

test('a destroy deletes the credential first', async () => {
  const cloud = await openServices(STEPS);
  expectExit(await destroy(cloud), 0);
  expect(writesOf(cloud)).toHaveLength(3);
  expect(writesOf(cloud)[0]).toContain(CREDENTIAL);
});

test("a federation stays while somebody else's credential uses it", async () => {
  const cloud = await openServices(STEPS);
  await addByHand(cloud, OTHER);
  declareServices(cloud, only(STEPS, 'account'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
  expect(flat(stdout)).toContain(`credential ${credentials(cloud)[1]?.['id']} of the service account app uses it`);
  expect(Object.values(await changes(cloud, '--prune')).filter((change) => change === 'delete')).toHaveLength(1);
});

test('a hand-made credential of a managed account is one finding, with its subject', async () => {
  const cloud = await openServices(STEPS);
  const orphans = () => cloud.run(['orphans', 'playbook.yaml', '--unmanaged']);
  expectExit(await orphans(), 0);
  for (const subject of [OTHER, OTHER]) await addByHand(cloud, subject);
  const found = await orphans();
  expectExit(found, 2);
  expect(flat(found.stdout).split(`for ${OTHER}`)).toHaveLength(2);
});

test('a create whose response is lost is not sent twice', async () => {
  const cloud = await openServices(only(STEPS, 'account', 'github'));
  declareServices(cloud, STEPS);
  cloud.fake.addFaults({ match: `${CREDENTIAL} create`, nth: 1, action: { kind: 'exit', when: 'after' } });
  await expect(cloud.applied()).rejects.toThrow();
  expect(await planned(cloud, 'pipeline')).toMatch(/^none\nOPEN_INTENT/);
  await settled(cloud);
  expect(subjects(cloud)).toEqual([SUBJECT]);
});

test("a delete without a response is not repeated unasked, since the account's operations can't tell its outcome", async () => {
  const cloud = await openServices(STEPS);
  declareServices(cloud, only(STEPS, 'account', 'github'));
  cloud.fake.addFaults({ match: `${CREDENTIAL} delete`, nth: 1, action: { kind: 'exit', when: 'before' } });
  await expect(cloud.applied('--prune')).rejects.toThrow();
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune', '--format', 'json']);
  expect(stdout).toContain('a read does not show whether the request succeeded');
});
