// Follows the recipe for a restored cluster in prod, beside dev, with the shipped modules.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copying } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import { expectExit, ROOT } from '../../support/program/cli-process.ts';
import { Person, type Steps } from '../../support/scenes/person-in-prod.ts';
import { adviceOn, commandsIn } from '../../support/scenes/reading-advice.ts';
import { stored } from '../../support/yandex-services/steps.ts';

const TITLE = 'Switch to a restored cluster';
const GUIDE = readFileSync(join(ROOT, 'docs/reference/yandex-services.md'), 'utf8');
const RECIPE = GUIDE.split(/\n#+ /).find((section) => section.startsWith(TITLE)) ?? '';
const [RESTORE = [], RELEASE = [], SWITCH = [], DELETE = []] = [...RECIPE.matchAll(/```sh\n(.*?)```/gs)].map(
  ([, block = '']) =>
    block
      .replace(/ \\\n +/g, ' ')
      .trim()
      .split(/\n */),
);
const NAME = /`name: ([\w-]+)`/.exec(RECIPE)?.[1];

const CLUSTERS = 'managed-postgresql cluster';
const PLACES = { variable: 'folder_id', dev: 'b1gexamplefolder0dev', prod: FOLDER };
const idOf = (step: string) => `{{ steps.${step}.resource.id }}`;
const vpc = (kind: string, input: object) => ({
  action: `yandex.vpc.${kind}.ensure`,
  input: { name: 'shop', ...input },
});
const [zone_id, network_id] = ['ru-central1-a', idOf('network')];
const STEPS: Steps = {
  network: vpc('network', {}),
  subnet: vpc('subnet', { network_dependency: 'network', zone_id, ipv4_cidr: '10.0.0.0/24' }),
  firewall: vpc('security_group', {
    network_dependency: 'network',
    rules: [{ direction: 'ingress', protocol: 'tcp', port: 6432, cidr: '198.19.0.0/16' }],
  }),
  db: {
    use: 'infra/yandex-postgres',
    with: {
      name: 'shop',
      network_id,
      hosts: [{ zone_id, subnet_id: idOf('subnet') }],
      security_group_id: idOf('firewall'),
    },
  },
  app: {
    use: 'infra/yandex-container',
    with: {
      name: 'shop-{{ infra.stack }}',
      image: 'cr.yandex/crpexample/shop:1',
      database: '{{ steps.db.outputs.connection }}',
    },
  },
};

const ofProd = (cloud: YcCloud, words: string) => stored(cloud, words).filter(({ folderId }) => folderId === FOLDER);
const clusterNamed = (cloud: YcCloud, name: unknown) => ofProd(cloud, CLUSTERS).find(({ row }) => row['name'] === name);
const passwordIn = (cloud: YcCloud, name: unknown) =>
  clusterNamed(cloud, name)?.parts['user']?.find((user) => user['name'] === 'app')?.['password_sha256'];

const everythingOfDev = (cloud: YcCloud) =>
  Object.values(cloud.fake.state().services).flatMap((table) =>
    Object.values(table).filter(({ folderId }) => folderId === PLACES.dev),
  );

/** Prod's password is newer than its backup. */
const openShop = copying(async () => {
  const folders = [{ id: FOLDER }, { id: PLACES.dev, cloudId: 'b1gexamplecloud00dev' }];
  const cloud = await openYcCloudInside({ folders });
  cloud.fake.setKnobs({ operationPolls: 0 });
  rmSync(join(cloud.folder, 'playbook.yaml'));
  expectExit(await cloud.run(['init', '--provider', 'yandex', '--folder-id', PLACES.dev, '--yes']), 0);
  const person = new Person(cloud, PLACES);
  await person.start(STEPS);
  await cloud.yc(...`${CLUSTERS} backup --name shop`.split(' '));
  person.vary('db', { rotation: 2 });
  await person.deploy();
  return cloud;
});

async function openWorstDay(restoreCopies: boolean) {
  const cloud = await openShop();
  cloud.fake.setKnobs({ operationPolls: 0, services: { restoreCopies } });
  const person = new Person(cloud, PLACES);
  person.steps = STEPS;
  person.vary('db', { rotation: 2 });
  const old = clusterNamed(cloud, 'shop');
  const ids: Readonly<Record<string, unknown>> = {
    FOLDER_ID: FOLDER,
    OLD_ID: old?.id,
    NETWORK_ID: old?.row['network_id'],
    SUBNET_ID: old?.parts['hosts']?.[0]?.['subnet_id'],
    BACKUP_ID: ofProd(cloud, 'managed-postgresql backup')[0]?.id,
  };
  const filled = (line: string) => line.replace(/[A-Z]+_ID/g, (word) => String(ids[word]));
  const type = async (lines: readonly string[]) => {
    for (const line of lines) {
      // A delete prints nothing, and a person confirms an apply's plan.
      if (line.includes(' delete ')) await person.paste(`${filled(line)} --async`);
      else await person.paste(filled(line).replace('infra apply', 'infra plan'));
    }
  };
  return { cloud, person, old, filled, type };
}

const SEE = `See "${TITLE}" in docs/reference/yandex-services.md`;
const hintOf = async (person: Person) => adviceOn(await person.plan())?.hint ?? '';

test.each([
  { restoreCopies: false, isDeleted: false },
  { restoreCopies: true, isDeleted: false },
  { restoreCopies: false, isDeleted: true },
  { restoreCopies: true, isDeleted: true },
])('the recipe takes prod to the restored cluster: %o', { timeout: 60_000 }, async (day) => {
  const { restoreCopies, isDeleted } = day;
  const { cloud, person, old, type } = await openWorstDay(restoreCopies);
  const [password, ofDev] = [passwordIn(cloud, 'shop'), everythingOfDev(cloud)];
  if (isDeleted) await type(DELETE);
  await type(RESTORE);
  expect(passwordIn(cloud, NAME)).not.toBe(password);
  if (isDeleted || restoreCopies) expect((await person.plan()).stdout).toContain(SEE);

  cloud.resetRequests();
  person.vary('db', { name: NAME });
  person.write();
  if (!isDeleted) await type(RELEASE);
  await type(SWITCH);
  const restored = clusterNamed(cloud, NAME);
  expect(restored?.row).toMatchObject({
    deletion_protection: true,
    security_group_ids: old?.row['security_group_ids'],
  });
  expect(passwordIn(cloud, NAME)).toBe(password);
  const [app] = ofProd(cloud, 'serverless container');
  const running = app?.parts['deployments']?.filter(({ status }) => status === 'ACTIVE');
  expect(JSON.stringify(running)).toContain(`c-${restored?.id}.rw`);
  expect(cloud.writes.filter((words) => /delete|destruction/.test(words))).toEqual([]);
  expect(everythingOfDev(cloud)).toEqual(ofDev);

  for (const line of ['plan --stacks dev,prod --prune --detailed-exitcode', 'drift --stack prod']) {
    const { code, stdout, stderr } = await person.look(line.split(' '));
    expect({ code, stderr }, stdout).toEqual({ code: 0, stderr: '' });
    expect(stdout).not.toMatch(/warning|no longer declared/i);
  }
  if (isDeleted) return;
  expect(clusterNamed(cloud, 'shop')).toMatchObject({ parts: old?.parts, row: { deletion_protection: true } });
  await type(DELETE);
  expect(ofProd(cloud, CLUSTERS).map(({ id }) => id)).toEqual([restored?.id]);
  expectExit(await person.look(['drift', '--stack', 'prod']), 0);
});

test.each([false, true])("the hint has the recipe's remaining commands (restoreCopies: %s)", async (restoreCopies) => {
  const { person, filled, type } = await openWorstDay(restoreCopies);
  const sortedWords = (line: string) => line.split(' ').sort();
  const expectLeft = async (lines: readonly string[]) => {
    const hint = await hintOf(person);
    expect(hint).toContain(SEE);
    expect(commandsIn(hint).map(sortedWords)).toEqual(lines.map(filled).map(sortedWords));
  };
  await type(RESTORE);
  if (restoreCopies)
    expect(await hintOf(person)).toMatch(/write name: shop-2 under with in the step db; the next plan/);
  person.vary('db', { name: NAME });
  await expectLeft(RELEASE);
  await type(RELEASE.slice(1));
  await expectLeft(RELEASE.slice(0, 1));
});

test("another tool's cluster is never offered as the restored one", async () => {
  const { person, type } = await openWorstDay(false);
  await type(RESTORE.map((line) => line.replace(' --name', ' --labels managed-by=terraform --name')));
  person.vary('db', { name: NAME });
  expect(await hintOf(person)).toContain('Choose another name');
});
