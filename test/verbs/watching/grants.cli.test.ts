// The grants on a project or folder that only holds the checked resources.
import { describe, expect, test } from 'vitest';
import { openNightsOf } from '../../support/ci/nights.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { respond } from '../../support/cloud/responses.ts';
import { openStacks, topic as stackTopic } from '../../support/cloud/stacks.ts';
import { FOLDER, OTHER_FOLDER, type YcCloud } from '../../support/cloud/yandex.ts';
import { sensitive, topic } from '../../support/scenes/terraform-shop.ts';
import { beside, READER, reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP, sent } from '../../support/scenes/watching.ts';
import { openServices, theOne } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';
import { createYcInside } from '../../support/yc-inside.ts';

const ORDERS = google('orders', 'pubsub.topics.ensure', { name: `${SHOP}/topics/orders` });
const AGENT = 'serviceAccount:service-4200@gcp-sa-pubsub.iam.gserviceaccount.com';
const [FOUNDER, EVE, TEAM] = ['user:founder@acme.example', 'user:eve@acme.example', 'group:team@acme.example'];
const DENIED = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'denied' } };
const BESIDE = 'drift --from-terraform tf --grants';

const membersIn = ({ grants }: { grants: { member: string }[] }) => grants.map(({ member }) => member);
const blockIn = (text = '') => /^(?:<pre>)?(ignore:(?:\n {2}- .*\})+)/m.exec(text)?.[1] ?? '';
const grantStep = (member: string, project_id = 'acme-shop') =>
  google('team', 'cloudresourcemanager.projects.iam.ensure_binding', { project_id, role: 'roles/browser', member });

async function giveRole(cloud: Cloud, role: string, members: readonly string[], person = 'ann') {
  const policy = await cloud.outOfBand('POST', `/v3/${SHOP}:getIamPolicy`, {});
  const bindings = [...((policy as { bindings?: object[] }).bindings ?? []), { role, members }];
  await byHand(cloud, person, `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

async function openOldProject(): Promise<Cloud> {
  const cloud = await openShop([ORDERS]);
  await giveRole(cloud, 'roles/owner', [FOUNDER]);
  await giveRole(cloud, 'roles/pubsub.serviceAgent', [AGENT]);
  cloud.writeText('.config/infra/config.yaml', READER);
  cloud.writeText('tf/main.tfstate', stateOf([topic('orders')]));
  return cloud;
}

async function bind(cloud: YcCloud, role: string, subject: string): Promise<void> {
  const yc = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
  const line = `resource-manager folder add-access-binding --id ${FOLDER} --role ${role} --subject ${subject}`;
  expect((await yc.run([...line.split(' '), '--folder-id', FOLDER], 20)).isSuccess).toBe(true);
}

async function openOldFolder(): Promise<YcCloud> {
  const cloud = await openServices({ account: ['iam.service_account', { name: 'app' }] });
  await bind(cloud, 'admin', 'userAccount:founder');
  const { id } = theOne(cloud, 'iam service-account');
  cloud.writeText(
    'tf/main.tfstate',
    stateText({ 'yandex_iam_service_account.app': { id, folder_id: FOLDER, name: 'app' } }),
  );
  return cloud;
}

interface World {
  readonly cloud: AnyCloud;
  /** The words that check the state, in place of the playbook. */
  readonly besideState: string;
  readonly home: string;
  /** Returns the words that name the author. */
  makeEveEditor(): Promise<RegExp>;
  refusePolicy(): void;
  allowPolicy(): void;
}

const WORLDS: Readonly<Record<string, () => Promise<World>>> = {
  Google: async () => {
    const cloud = await openOldProject();
    return {
      cloud,
      besideState: `--from-terraform tf --credential reader --endpoint ${cloud.emulator.url}`,
      home: SHOP,
      makeEveEditor: () => giveRole(cloud, 'roles/editor', [EVE], 'bob').then(() => /by bob@acme\.example/),
      refusePolicy: () => respond(cloud, 'acme-shop:getIamPolicy', 403, DENIED, 'POST'),
      allowPolicy: () => cloud.emulator.clearFaults(),
    };
  },
  Yandex: async () => {
    const cloud = await openOldFolder();
    const action = { kind: 'fail', failure: 'permission_denied' } as const;
    return {
      cloud,
      besideState: '--from-terraform tf --credential yc_profile',
      home: `resourcemanager_folder/${FOLDER}`,
      makeEveEditor: () => bind(cloud, 'editor', 'userAccount:eve').then(() => /by \w/),
      refusePolicy: () => cloud.fake.addFaults({ match: 'resource-manager folder list-access-bindings', action }),
      allowPolicy: () => cloud.fake.clearFaults(),
    };
  },
};

describe.each(Object.keys(WORLDS).flatMap((name) => [[name, 'a playbook'] as const, [name, 'a state'] as const]))(
  'on %s, with %s',
  (name, source) => {
    const open = async () => {
      const world = await WORLDS[name]?.();
      if (world === undefined) throw new TypeError(name);
      return { ...world, words: source === 'a state' ? world.besideState : 'playbook.yaml' };
    };

    test('the nights tell the founders once, take one paste, and tell a role given by hand once', async () => {
      const { cloud, words, makeEveEditor } = await open();
      const { forge, night } = await openNightsOf('github', cloud, words);
      const { told: first } = await night();
      expect(first).toEqual([expect.stringContaining('founder')]);
      expect(first[0]).not.toContain('gcp-sa-pubsub');
      expect(await night()).toEqual({ code: 0, told: [] });

      cloud.writeText('infra.yaml', `${blockIn(first[0])}\n`);
      await night();
      expect(forge.issues).toMatchObject([{ isOpen: false }]);

      const author = await makeEveEditor();
      const { told } = await night();
      expect(told).toEqual([expect.stringMatching(/editor to user\w*:eve/)]);
      expect(told[0]).toMatch(author);
      expect(told[0]).not.toContain('founder');
      expect(await night()).toEqual({ code: 0, told: [] });
    });

    test('a policy that is refused is named, keeps the exit code, and ends no finding', async () => {
      const { cloud, words, home, refusePolicy, allowPolicy } = await open();
      const { forge, night } = await openNightsOf('github', cloud, words);
      await night();
      refusePolicy();
      expect(await night()).toEqual({ code: 0, told: [] });
      expect(forge.issues).toMatchObject([
        { isOpen: true, body: expect.stringMatching(/not be checked this time.*founder/s) },
      ]);
      const { code, not_checked } = await cloud.report(`drift ${words} --grants`);
      expect([code, not_checked]).toMatchObject([
        0,
        [{ reason: 'unread_policies', text: expect.stringContaining(home) }],
      ]);
      allowPolicy();
      expect(await night()).toEqual({ code: 0, told: [] });
    });

    test('orphans lists the grant once, with the entry that accepts it', async () => {
      const { cloud, words } = await open();
      const line = `orphans ${words} --unmanaged --grants`;
      const { grants, unmanaged } = await cloud.report(line);
      expect(membersIn({ grants })).toEqual([expect.stringContaining('founder')]);
      expect(JSON.stringify(unmanaged)).not.toContain('founder');
      cloud.writeText('infra.yaml', `${blockIn((await cloud.run(line.split(' '))).stdout)}\n`);
      expect((await cloud.report(line)).grants).toEqual([]);
    });
  },
);

test('why and orphans read the project too, and go on without it', async () => {
  const cloud = await openOldProject();
  const why = `why ${FOUNDER} playbook.yaml --grants`;
  expect(await cloud.report(why)).toMatchObject({ roles: [{ role: 'roles/owner', resource: SHOP, stack: null }] });
  for (const line of [why, 'orphans playbook.yaml --grants']) {
    respond(cloud, 'acme-shop:getIamPolicy', 403, DENIED, 'POST');
    expect(await cloud.report(line)).toMatchObject({ code: 0, not_checked: [{ text: expect.stringContaining(SHOP) }] });
  }
});

test('an entry that ignores the project hides none of its grants', async () => {
  const cloud = await openOldProject();
  const project = stored('project.shop', { id: SHOP, project_id: 'acme-shop', number: '4200' });
  cloud.writeText('tf/project.tfstate', stateOf([project]));
  const entries = ['google:cloudresourcemanager:project:acme-*', 'google_project.shop'];
  cloud.writeText('infra.yaml', JSON.stringify({ ignore: entries.map((urn) => ({ urn, reason: 'ours' })) }));
  expect(membersIn(await cloud.report('drift playbook.yaml --grants'))).toEqual([FOUNDER]);
  expect(membersIn(await reportBeside(cloud, BESIDE))).toEqual([FOUNDER]);
  expect(membersIn(await reportBeside(cloud, 'orphans --unmanaged --from-terraform tf --grants'))).toEqual([FOUNDER]);
});

test('the block has every grant of an old project, with a condition or not, but no public one', async () => {
  const cloud = await openOldProject();
  await giveRole(
    cloud,
    'roles/viewer',
    Array.from({ length: 30 }, (_, at) => `user:o'neil${at}@acme.example`),
  );
  const condition = { title: 'by day', expression: 'request.time.getHours("UTC") < 18' };
  const bindings = [
    { role: 'roles/pubsub.viewer', members: ['allUsers'] },
    { role: 'roles/pubsub.publisher', members: [EVE], condition },
  ];
  await byHand(cloud, 'bob', `POST pubsub v1/${SHOP}/topics/orders:setIamPolicy`, { policy: { version: 3, bindings } });
  const [ofState, ofPlaybook] = [await beside(cloud, BESIDE), await cloud.drift('--grants')];
  expect(blockIn(ofState.stdout)).toBe(blockIn(ofPlaybook.stdout));
  cloud.writeText('infra.yaml', `${blockIn(ofState.stdout)}\n`);
  expect(membersIn(await reportBeside(cloud, BESIDE))).toEqual(['allUsers']);
  expect((await cloud.drift('--grants')).stdout).not.toContain('ignore:');
});

describe('beside a state', () => {
  const member = (values: object) =>
    stored('project_iam_member.founder', {
      id: `acme-shop/roles/owner/${FOUNDER}`,
      role: 'roles/owner',
      member: FOUNDER,
      ...values,
    });

  test("a stack's grant is no finding, nor is another state's, even if that names no project", async () => {
    const cloud = await openOldProject();
    cloud.declare([ORDERS, grantStep(TEAM)]);
    await cloud.applied();
    cloud.writeText('tf/iam.tfstate', stateOf([member({ project: null })]));
    cloud.resetRequests();
    expect(await reportBeside(cloud, BESIDE)).toMatchObject({ code: 0, grants: [], not_checked: [] });
    expect(sent(cloud, 'acme-shop:getIamPolicy')).toBe(1);
  });

  test('the advice to revoke a grant warns of a state that --exclude left out', async () => {
    const cloud = await openOldProject();
    const warning = 'states that were not read';
    expect((await beside(cloud, BESIDE)).stdout).not.toContain(warning);
    cloud.writeText('tf/iam.tfstate', stateOf([member({ project: 'acme-shop' })]));
    expect((await beside(cloud, `${BESIDE} --exclude tf/iam.tfstate`)).stdout).toContain(warning);
  });

  test('an entry that hides a sensitive project is accepted as it is printed', async () => {
    const cloud = await openOldProject();
    const values = { id: `${SHOP}/topics/orders`, project: 'acme-shop', name: 'orders' };
    cloud.writeText('tf/main.tfstate', stateOf([stored('pubsub_topic.orders', values, sensitive('project'))]));
    for (const line of [BESIDE, 'orphans --unmanaged --from-terraform tf --grants']) {
      cloud.writeText('infra.yaml', 'ignore: []');
      const { stdout } = await beside(cloud, line);
      expect([stdout.includes('acme-shop'), blockIn(stdout)]).toEqual([false, expect.stringContaining(FOUNDER)]);
      cloud.writeText('infra.yaml', `${blockIn(stdout)}\n`);
      expect((await reportBeside(cloud, line)).grants).toEqual([]);
    }
  });

  test.each(['tf/iam.tfstate', '.infra/eventlog.jsonl'])(
    "while %s can't be read, the project's grants are unchecked",
    async (file) => {
      const cloud = await openOldProject();
      cloud.writeText(file, '{ "version": \n{}\n');
      const { grants, not_checked } = await reportBeside(cloud, BESIDE);
      expect(grants).toEqual([]);
      const text = expect.stringContaining(`(${SHOP}; a policy, a state or the event log could not be read)`);
      expect(not_checked).toContainEqual(expect.objectContaining({ text }));
    },
  );

  test('a project that some resources name by its number is read once, under its id', async () => {
    const cloud = await openOldProject();
    cloud.writeText('tf/more.tfstate', stateOf([stored('pubsub_topic.more', { id: 'projects/4200/topics/more' })]));
    const resourcesOf = async () =>
      (await reportBeside(cloud, BESIDE)).grants.map(({ resource }: { resource: string }) => resource);
    expect(await resourcesOf()).toEqual([SHOP]);
    cloud.writeText('tf/main.tfstate', stateOf([]));
    expect(await resourcesOf()).toEqual([SHOP]);
  });

  test('a folder that the state has, and that holds its resources, is read once', async () => {
    const cloud = await openOldFolder();
    const folder = { id: FOLDER, name: cloud.fake.state().folders[FOLDER]?.name };
    const other = { 'yandex_vpc_network.gone': { id: 'enpgone0000000000001', folder_id: OTHER_FOLDER, name: 'gone' } };
    cloud.writeText('tf/org.tfstate', stateText({ ...other, 'yandex_resourcemanager_folder.shop': folder }));
    expect(membersIn(await cloud.report(`${BESIDE} --credential yc_profile`))).toEqual(['userAccount:founder']);
    const lines = cloud.fake.commands().map(({ argv }) => argv.join(' '));
    expect(lines.filter((line) => line.includes(`list-access-bindings --id ${FOLDER}`))).toHaveLength(1);
  });
});

test('a step that grants by number keeps that name for the project, which is not read again by its id', async () => {
  const cloud = await openOldProject();
  cloud.declare([
    ORDERS,
    google('team', 'iam.bindings.ensure', { resource: 'projects/4200', role: 'roles/browser', member: TEAM }),
  ]);
  await cloud.applied();
  expect(membersIn(await cloud.report('drift playbook.yaml --grants'))).toEqual([FOUNDER]);
});

test("a folder's step does not make its settings' folder a checked one", async () => {
  const cloud = await openServices({ staging: ['resourcemanager.folder', { name: 'staging' }] });
  await bind(cloud, 'admin', 'userAccount:founder');
  expect((await cloud.report('drift playbook.yaml --grants')).grants).toEqual([]);
});

test('stacks that share a project read its policy once, and tell and trace each grant once', async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  cloud.writeText('infra.yaml', `${cloud.readText('infra.yaml')}policies: [infra/baseline]\n`);
  const input = { project_id: 'acme-dev', role: 'roles/browser', member: 'group:{{ infra.stack }}@acme.example' };
  const team = { step: 'team', action: 'google.cloudresourcemanager.projects.iam.ensure_binding', input };
  stacks.writeWorkflow([stackTopic('of-{{ infra.stack }}'), { ...team, when: "{{ infra.stack == 'prod' }}" }]);
  await stacks.confirmFlat('apply --all');
  const bindings = [
    { role: 'roles/browser', members: ['group:prod@acme.example'] },
    { role: 'roles/editor', members: [EVE] },
  ];
  await cloud.outOfBand('POST', '/v3/projects/acme-dev:setIamPolicy', { policy: { bindings } });
  for (const line of ['drift --all', 'drift --stack dev', 'orphans --all']) {
    const report = await cloud.report(`${line} --grants --who`);
    expect([line, membersIn(report), sent(cloud, 'acme-dev:getIamPolicy'), sent(cloud, 'entries:list')]).toEqual([
      line,
      [EVE],
      1,
      1,
    ]);
    if (line.startsWith('drift')) expect(report.violations).toMatchObject([{ policy: 'no-basic-role' }]);
  }
  expect((await cloud.report(`why ${EVE} --grants`)).roles).toHaveLength(1);
  expect(sent(cloud, 'acme-dev:getIamPolicy')).toBe(1);
});

test('an exemption on the project does not end while the policy is refused', async () => {
  const cloud = await openShop([ORDERS]);
  const auditConfigs = [
    { service: 'allServices', auditLogConfigs: [{ logType: 'DATA_READ', exemptedMembers: [EVE] }] },
  ];
  await cloud.outOfBand('POST', `/v3/${SHOP}:setIamPolicy`, { policy: { auditConfigs }, updateMask: 'auditConfigs' });
  const { night } = await openNightsOf('github', cloud);
  expect((await night()).told).toEqual([expect.stringContaining(EVE)]);
  respond(cloud, 'acme-shop:getIamPolicy', 403, DENIED, 'POST');
  expect(await night()).toEqual({ code: 0, told: [] });
});
