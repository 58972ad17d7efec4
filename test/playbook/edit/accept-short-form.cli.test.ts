import { expect, test } from 'vitest';
import { ACCOUNT_ID } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openAppliedFiles, playbook, reviewAndWrite } from '../../support/scenes/adopt-write.ts';

const P = 'projects/acme-shop';
const KEYS = '"project":"acme-shop","region":"{{ workload.region }}","labels":{"team":"web","env":"prod"}';
const STEPS = `  - { step: billing, action: google.cloudbilling.projects.link, input: { billing_account: ${ACCOUNT_ID} } }
  - { step: compute, action: google.serviceusage.services.enable, input: { services: [compute.googleapis.com] } }
  - step: orders
    action: google.pubsub.topics.ensure
    protect: false
    input: { name: orders }
  - { step: dead, action: google.pubsub.topics.ensure, labels: { tier: gold }, input: { name: dead } }
  - step: late
    action: google.pubsub.topics.ensure
    input:
      name: late
      labels: { team: data }
      messageStoragePolicy: { allowedPersistenceRegions: ["{{ workload.region }}"] }
  - step: readers
    loop: { in: [a, b], iterator: id }
    action: google.pubsub.subscriptions.ensure
    input: { name: "reader-{{ iter.id }}", topic: orders }
  - step: short
    action: google.pubsub.subscriptions.ensure
    input: { name: short, topic: orders, deadLetterPolicy: { deadLetterTopic: dead } }
  - step: long
    action: google.pubsub.subscriptions.ensure
    input: { name: long, topic: orders, deadLetterPolicy: { deadLetterTopic: ${P}/topics/dead } }
  - step: groups
    loop: { in: [blue, green], iterator: id }
    action: google.compute.networkEndpointGroups.ensure
    input: { name: "{{ iter.id }}", region: europe-west1, networkEndpointType: INTERNET_FQDN_PORT }
  - step: site
    action: google.compute.backendServices.ensure
    input: { name: site, region: europe-west1, backends: [{ group: networkEndpointGroups/blue, description: first }] }
`;

const standing = rewinding(() =>
  openAppliedFiles((own) => ({
    'playbook.yaml': playbook(own, STEPS, '{ region: europe-west1 }').replace('"stack":', `${KEYS},"stack":`),
  })),
);

/** Changes the cloud, adopts that, and gives the playbook before and after. */
async function adopting(changes: Readonly<Record<string, object>>) {
  const cloud = await standing();
  const before = cloud.readText('playbook.yaml');
  for (const [name, fields] of Object.entries(changes)) {
    const body = { [name.replace(/s\/.*/, '')]: fields, updateMask: Object.keys(fields).join() };
    if (name.startsWith('/')) await cloud.outOfBand('PATCH', name, fields);
    else await cloud.outOfBand('PATCH', `/v1/${P}/${name}`, body, 'pubsub');
  }
  const { values } = await reviewAndWrite(cloud);
  const { code } = await cloud.plan('--detailed-exitcode');
  return { before, after: cloud.readText('playbook.yaml'), values, isClean: code === 0 };
}

test("a label from `defaults` becomes the step's own, and one of the step's key is edited", async () => {
  const { before, after, isClean } = await adopting({
    'topics/orders': { labels: { team: 'data', env: 'test' } },
    'topics/dead': { labels: { team: 'ops', env: 'prod', tier: 'iron' } },
    'topics/late': { labels: { team: 'ml', env: 'prod' } },
  });
  expect(after).toBe(
    before
      .replace('{ team: data }', '{ team: ml }')
      .replace('    protect: false', '    labels:\n      team: data\n      env: test\n    protect: false')
      .replace('{ tier: gold }', '{ tier: iron, team: ops }'),
  );
  expect(isClean).toBe(true);
});

test('a removed label is dropped for that step alone', async () => {
  const { before, after, isClean } = await adopting({
    'topics/orders': { labels: {} },
    'topics/dead': { labels: { team: 'web', env: 'prod' } },
    'topics/late': { labels: { env: 'prod' } },
  });
  expect(after).toBe(
    before
      .replace('    protect: false', '    labels:\n      team: null\n      env: null\n    protect: false')
      .replace('{ tier: gold }', '{  }')
      .replace('    input:\n      name: late', '    labels:\n      team: null\n    input:\n      name: late')
      .replace('{ team: data }', '{  }'),
  );
  expect(isClean).toBe(true);
});

test("the label of one of a loop's resources is left alone, and so is a variable that a key reads", async () => {
  const { before, after, values } = await adopting({
    'subscriptions/reader-a': { labels: { team: 'data', env: 'prod' } },
    'topics/late': { messageStoragePolicy: { allowedPersistenceRegions: ['us-east1'] } },
  });
  expect(after).toBe(before);
  expect(values).toMatchObject([{ left_alone: 'shared' }, { left_alone: 'shared' }]);
});

test.each([
  [`${P}/topics/late`, 'late'],
  ['projects/acme-other/topics/late', 'projects/acme-other/topics/late'],
])('the reference %s is written as %s, and a full one stays full', async (deadLetterTopic, written) => {
  const fields = { deadLetterPolicy: { deadLetterTopic } };
  const { before, after, isClean } = await adopting({ 'subscriptions/short': fields, 'subscriptions/long': fields });
  expect(after).toBe(before.replace('Topic: dead', `Topic: ${written}`).replace(`${P}/topics/dead`, deadLetterTopic));
  expect(isClean).toBe(true);
});

test('an element that a short reference names is edited, and a new one is short too', async () => {
  const region = `/compute/v1/${P}/regions/europe-west1`;
  const backend = (id: string, description: string) => ({
    group: `https://www.googleapis.com${region}/networkEndpointGroups/${id}`,
    description,
  });
  const { after, isClean } = await adopting({
    [`${region}/backendServices/site`]: { backends: [backend('blue', 'old'), backend('green', 'new')] },
  });
  expect(after).toMatch(
    /\[\{ group: networkEndpointGroups\/blue, description: old \}, .*group: networkEndpointGroups\/green/,
  );
  expect(isClean).toBe(true);
});
