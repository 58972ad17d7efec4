// The limits are the requests that release 0.11.0 sent in the same clouds, and those for what is watched since.
// They hold for a night on which all findings are known. Only a new finding asks for the further lists of users.
import { expect, test } from 'vitest';
import { disable } from '../../support/cloud/responses.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { GLOBAL, leaving } from '../../support/scenes/old-project.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { EVERYTHING, openServices } from '../../support/yandex-services/steps.ts';

/** A project's HMAC keys and its metadata. */
const FURTHER_READS = 2;
/** The federations, and the API keys and federated credentials of the one service account. */
const FURTHER_COMMANDS = 3;
const FURTHER_LISTS = 20;
const SEARCH = 'orphans playbook.yaml --unmanaged';

test('a search of Google sends few more requests than in 0.11.0', async () => {
  const cloud = await openShop();
  const { compute, disk, machine, made, topic, subscription, bucket, sql } = leaving(cloud);
  await Promise.all([sql('legacy'), bucket('acme-old'), topic('old'), topic('theirs'), disk('data')]);
  await subscription('reader', 'old');
  await machine('vm', { disks: [{ boot: true, autoDelete: true, initializeParams: {} }] });
  for (const kind of ['addresses', 'images', 'snapshots']) await compute(GLOBAL, kind, 'old');
  await made(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'old-robot' }, '');
  cloud.writeText('tf.json', stateOf([stored('pubsub_topic.theirs', { id: `${SHOP}/topics/theirs` })]));
  const sentBy = async (line: string) => {
    cloud.resetRequests();
    expect((await cloud.report(`${line} --out known.json`)).code).toBe(2);
    const first = cloud.requests.length;
    cloud.resetRequests();
    expect((await cloud.report(`${line} --known known.json`)).code).toBe(0);
    expect(first - cloud.requests.length).toBeLessThanOrEqual(FURTHER_LISTS);
    return cloud.requests.length;
  };
  expect(await sentBy(SEARCH)).toBeLessThanOrEqual(38 + FURTHER_READS);
  expect(await sentBy(`${SEARCH} --from-terraform tf.json --grants --who`)).toBeLessThanOrEqual(41 + FURTHER_READS);
  disable(cloud, 'searchAll', 'cloudasset.googleapis.com', 'acme-shop');
  expect(await sentBy(SEARCH)).toBeLessThanOrEqual(91 + FURTHER_READS);
});

test('a search of Yandex Cloud runs few more commands than in 0.11.0', async () => {
  const { snapshots, ydb, ...measured } = EVERYTHING;
  const cloud = await openServices(measured, { operationPolls: 0 });
  for (const [at, words] of ['compute snapshot', 'compute image', 'managed-mysql cluster'].entries())
    plant(cloud, words, { id: `fd8manual0000000000${at}` });
  const sentBy = async (line: string) => {
    cloud.resetRequests();
    expect((await cloud.report(`${line} --out known.json`)).code).toBe(2);
    const first = cloud.commands.length;
    cloud.resetRequests();
    expect((await cloud.report(`${line} --known known.json`)).code).toBe(0);
    expect(first - cloud.commands.length).toBeLessThanOrEqual(FURTHER_LISTS);
    return cloud.commands.length;
  };
  expect(await sentBy(SEARCH)).toBeLessThanOrEqual(67 + FURTHER_COMMANDS);
  // With an empty log, each of the stack's resources is a finding, and each of their kinds is listed again.
  const federations = 1;
  cloud.writeText('none.jsonl', '');
  expect(await sentBy(`${SEARCH} --eventlog none.jsonl --from ${FOLDER}`)).toBeLessThanOrEqual(
    107 + federations + FURTHER_COMMANDS,
  );
});
