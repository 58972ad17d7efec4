import { describe, expect, it } from 'vitest';
import { type Cloud, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { declareServices } from '../../support/yandex-services/steps.ts';

const TOPIC = `${PROJECT}/topics/orders`;
const NAME = 'steps.topic.resource.name';
const topic = google('topic', 'pubsub.topics.ensure', { name: TOPIC });
const service = (step: string, env: readonly object[] = []) =>
  google(step, 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/${step}`,
    template: { containers: [{ image: 'hello', env }] },
  });

const textOf = async (cloud: Pick<Cloud, 'run'>, ...flags: string[]) =>
  (await cloud.run(['plan', 'playbook.yaml', ...flags])).stdout;

async function planText(steps: readonly Step[], ...flags: string[]) {
  const cloud = await openProject();
  cloud.declare(steps);
  return await textOf(cloud, '--offline', ...flags);
}

describe("a plan's text shows a result that the other step declares", () => {
  it.each([
    [`{{ ${NAME} }}`, TOPIC],
    [`https://scans.example/{{ ${NAME} | basename }}/run`, 'https://scans.example/orders/run'],
    [`{{ steps.api.resource.uri }}/{{ ${NAME} | basename }}`, '(known after apply: api.resource.uri)/orders'],
  ])('in %s', async (value, shown) => {
    const text = await planText([topic, service('api'), service('web', [{ name: 'TARGET', value }])]);
    expect(text.slice(text.indexOf('? web'))).toContain(shown);
    expect(text).not.toContain('topic.resource.name');
  });

  it('in an output, while JSON keeps the placeholder', async () => {
    const cloud = await openProject();
    cloud.declare([
      topic,
      google('reader', 'pubsub.subscriptions.ensure', {
        name: `${PROJECT}/subscriptions/reader`,
        topic: `{{ ${NAME} }}`,
      }),
    ]);
    cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}outputs:\n  queue: "to:{{ ${NAME} }}"\n`);
    expect(await textOf(cloud)).toContain(`to:${TOPIC}`);
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'reader').desired).toMatchObject({ topic: '(known after apply: topic.resource.name)' });
  });

  it('on Yandex Cloud', async () => {
    const cloud = await openYcCloudInside();
    declareServices(cloud, {
      net: ['vpc.network', { name: 'main' }],
      account: [
        'iam.service_account',
        { name: 'app', description: 'In {{ steps.net.resource.name }}, {{ steps.net.resource.id }}' },
      ],
    });
    expect(await textOf(cloud, '--offline')).toContain('In main, (known after apply: net.resource.id)');
  });
});

describe('the text keeps the placeholder', () => {
  it('of a read, which has yet to find its resource', async () => {
    const read = google('topic', 'pubsub.topics.describe', { name: TOPIC });
    const text = await planText([read, service('web', [{ name: 'TARGET', value: `{{ ${NAME} }}` }])]);
    expect(text).toContain('(known after apply: topic.resource.name)');
  });

  it('where the field has that name already', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [service('web', [{ name: 'TARGET', value: TOPIC }])]);
    cloud.declare([topic, service('web', [{ name: 'TARGET', value: `{{ ${NAME} }}` }])]);
    expect(await textOf(cloud)).toContain('(known after apply: topic.resource.name)');
  });
});

it.each([
  ['TARGET', `{{ ${NAME} | basename | upper | secret }}`],
  ['TARGET', `x-{{ ${NAME} | secret | basename | upper }}`],
  ['TARGET', `{{ ${NAME} | secret }}`],
  ['DB_PASSWORD', `{{ ${NAME} | basename | upper }}`],
  ['TARGET', `postgres://app:{{ ${NAME} | basename | upper }}@db.example/shop`],
  ['TARGET', `postgres://{{ ${NAME} | basename | replace('orders', 'app:ORDERS') }}@db.example/shop`],
])('no result is shown in the secret %s=%s', async (name, value) => {
  const text = await planText([topic, service('web', [{ name, value }])], '-v');
  expect(text).toContain('? web');
  expect(text.slice(text.indexOf('? web'))).not.toMatch(/orders/i);
});

it("a key's name is shown under a field that is named like a secret", async () => {
  const ring = `${PROJECT}/locations/europe-west1/keyRings/main`;
  const text = await planText([
    google('ring', 'cloudkms.keyRings.ensure', { name: ring }),
    google('key', 'cloudkms.keyRings.cryptoKeys.ensure', {
      name: `${ring}/cryptoKeys/data`,
      purpose: 'ENCRYPT_DECRYPT',
    }),
    google('web', 'run.services.ensure', {
      name: `${PROJECT}/locations/europe-west1/services/web`,
      template: { encryptionKey: '{{ steps.key.resource.name }}', containers: [{ image: 'hello' }] },
    }),
  ]);
  expect(text).toMatch(/encryptionKey:\s+\S+\/cryptoKeys\/data/);
});
