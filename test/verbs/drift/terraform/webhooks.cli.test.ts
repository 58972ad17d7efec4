import { expect, test } from 'vitest';
import { google } from '../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { DRIFT, SERVICE, service } from '../../../support/scenes/terraform-shop.ts';
import { beside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { openShop, SHOP } from '../../../support/scenes/watching.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const [TOPIC, MAIL] = [`${SHOP}/topics/orders`, `${SHOP}/subscriptions/mail`];
const LIVE = 'https://shop.acme.example/push?token=canary1';
const CASES = [
  [LIVE, 0],
  ['https://shop.acme.example/push?token=canary2', 2],
  ['https://elsewhere.example/push?token=canary1', 2],
] as const;

const shop = rewinding(() =>
  openShop([
    google('orders', 'pubsub.topics.ensure', { name: TOPIC }),
    google('mail', 'pubsub.subscriptions.ensure', { name: MAIL, topic: TOPIC, pushConfig: { pushEndpoint: LIVE } }),
    google('web', 'run.services.ensure', {
      name: SERVICE,
      template: { containers: [{ image: 'gcr.io/acme/web:1', env: [{ name: 'NOTIFY', value: LIVE }] }] },
    }),
  ]),
);

const RESOURCES = {
  subscription: (address: string) =>
    stored('pubsub_subscription.mail', { id: MAIL, topic: TOPIC, push_config: [{ push_endpoint: address }] }),
  variable: (value: string) =>
    service({ template: [{ containers: [{ image: 'gcr.io/acme/web:1', env: [{ name: 'NOTIFY', value }] }] }] }),
};

test.each(Object.entries(RESOURCES))("a %s's webhook is compared, and never shown", async (_, resourceWith) => {
  const cloud = await shop();
  for (const [address, exit] of CASES) {
    cloud.writeText('tf.json', stateOf([resourceWith(address)]));
    const { code, stdout, stderr } = await beside(cloud, `${DRIFT} -v --out report.json --out report.html`);
    expect(code, stdout).toBe(exit);
    expect([stdout, stderr, cloud.readText('report.json'), cloud.readText('report.html')].join()).not.toContain(
      'canary',
    );
  }
});

test('on Yandex too', async () => {
  const cloud = await openYcCloudInside();
  const { id } = Object(await cloud.yc('vpc', 'network', 'create', '--name', 'main', '--description', LIVE));
  for (const [description, exit] of CASES) {
    const network = { id, folder_id: FOLDER, name: 'main', description };
    cloud.writeText('tf.json', stateText({ 'yandex_vpc_network.main': network }));
    const { code, stdout } = await cloud.run(`${DRIFT} --credential yc_profile --format json`.split(' '));
    expect([code, stdout]).toEqual([exit, expect.not.stringContaining('canary')]);
  }
});
