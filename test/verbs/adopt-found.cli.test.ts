import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isMade } from '../../src/core/log/fold.ts';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import { ORG } from '../support/cloud/google.ts';
import { enable, google, project } from '../support/cloud/playbooks.ts';
import { openProjectWith } from '../support/cloud/resources.ts';
import { ROOT } from '../support/program/cli-process.ts';
import { declareServices, EVERYTHING, edited, only, openServices } from '../support/yandex-services/steps.ts';

/** A stack that has created all its resources. `child` depends on `parent`, and `reader` is a grant. */
interface Scene {
  readonly cloud: AnyCloud;
  readonly parent: string;
  readonly child: string;
  readonly nested: readonly [container: string, content: string];
  removeGrant(): void;
  editParent(): void;
  changeParentByHand(): Promise<unknown>;
}

async function onGoogle(): Promise<Scene> {
  const place = { project: 'acme-logs' };
  const steps = (team: string) => [
    google('topic', 'pubsub.topics.ensure', { name: 'orders', labels: { team } }),
    google('worker', 'pubsub.subscriptions.ensure', { name: 'worker', topic: '{{ steps.topic.resource.name }}' }),
    google('secret', 'secretmanager.secrets.ensure', { name: 'db', replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret: 'db', generate: { length: 32 } }),
    google('media', 'storage.buckets.ensure', { name: 'acme-media', location: 'EU' }),
    google('reader', 'iam.bindings.ensure', {
      resource: '{{ steps.topic.resource }}',
      role: 'roles/pubsub.viewer',
      member: 'user:ann@acme.example',
    }),
  ];
  const cloud = await openProjectWith(steps('shop'), place);
  return {
    cloud,
    parent: 'topic',
    child: 'worker',
    nested: ['secret', 'password'],
    removeGrant: () => cloud.declare(steps('shop').slice(0, -1), place),
    editParent: () => cloud.declare(steps('web'), place),
    changeParentByHand: async () => {
      cloud.declare(steps('web'), place);
      await cloud.applied('--eventlog', 'other.jsonl');
      cloud.declare(steps('shop'), place);
    },
  };
}

async function onYandex(): Promise<Scene> {
  const kept = ['net', 'gateway', 'routes', 'account', 'kms', 'secret', 'password', 'key', 'zone', 'web'];
  const steps = only(EVERYTHING, ...kept, 'reader');
  const cloud = await openServices(steps);
  return {
    cloud,
    parent: 'net',
    child: 'routes',
    nested: ['zone', 'web'],
    removeGrant: () => declareServices(cloud, only(steps, ...kept)),
    editParent: () => declareServices(cloud, edited(steps, { net: { labels: { team: 'web' } } })),
    changeParentByHand: async () => {
      declareServices(cloud, edited(steps, { net: { labels: { team: 'web' } } }));
      await cloud.applied('--eventlog', 'other.jsonl');
      declareServices(cloud, steps);
    },
  };
}

const loseLog = ({ folder }: AnyCloud) => rmSync(join(folder, '.infra'), { recursive: true });

async function text(cloud: AnyCloud, line: string): Promise<string> {
  return (await cloud.run(line.split(' '))).stdout.replace(/\s+/g, ' ');
}

function advised({ diagnostics }: { diagnostics: readonly { code: string; hint: string | null }[] }, wanted: string) {
  return diagnostics.find(({ code }) => code === wanted)?.hint?.replace(/.*infra /, '') ?? `no ${wanted}`;
}

interface Row {
  readonly address: string;
  readonly urn: string;
  readonly change: string;
  readonly held: string | null;
}

async function destruction(cloud: AnyCloud): Promise<readonly Row[]> {
  const { steps } = await cloud.json('destroy playbook.yaml');
  return steps.map(({ address, urn, change, held }: Row) => ({ address, urn, change, held }));
}

/** The steps whose resources the log has as found. */
async function stillFound(cloud: AnyCloud): Promise<readonly (string | null)[]> {
  const { model } = await cloud.log.read((await cloud.plan()).plan.target);
  return [...model.owned.values()].flatMap((owned) => (isMade(owned) ? [] : [owned.step]));
}

describe.each([
  ['Google', onGoogle],
  ['Yandex', onYandex],
])('on %s', (_, open) => {
  async function allFound(): Promise<Scene> {
    const scene = await open();
    loseLog(scene.cloud);
    await scene.cloud.applied();
    return scene;
  }

  test("after a lost log, the apply's advice restores what destroy and prunes delete", async () => {
    const { cloud, removeGrant } = await open();
    const before = await destruction(cloud);
    loseLog(cloud);
    const advice = advised(await cloud.applied(), 'STACK_NOT_IN_LOG');
    expect(await destruction(cloud)).not.toEqual(before);
    await cloud.confirm(advice);
    expect(await destruction(cloud)).toEqual(before);
    expect(await text(cloud, advice)).toContain('Nothing to adopt');
    expect(await text(cloud, 'plan playbook.yaml')).toContain('Nothing to do');
    removeGrant();
    const { steps } = await cloud.applied('--prune');
    const reader = before.find(({ address }) => address === 'reader');
    expect(steps.filter(({ outcome }) => outcome === 'deleted')).toMatchObject([{ urn: reader?.urn }]);
  });

  test("the guide's recipe leaves an older resource found, and adopts the steps that depend on it", async () => {
    const { cloud, parent } = await allFound();
    const guide = readFileSync(join(ROOT, 'docs/guides/teams.md'), 'utf8').split('## If the log is lost')[1] ?? '';
    const recipe = guide.replaceAll('shop.yaml', 'playbook.yaml').replaceAll('legacy', parent);
    const [review = '', confirm = ''] = recipe.match(/(?<=^\$ infra ).*/gm) ?? [];
    expect(await cloud.report(confirm.replace('DIGEST', await cloud.digestOf(review)))).toMatchObject({ code: 0 });
    expect(await stillFound(cloud)).toEqual([parent]);
  });

  test('a grant on an excluded resource is adopted', async () => {
    const { cloud, parent } = await allFound();
    await cloud.confirm(`adopt playbook.yaml --include-found --exclude ${parent} --exclude secret`);
    expect(await stillFound(cloud)).not.toContain('reader');
  });

  test.each(['before', 'after'])('the contents of an excluded resource need a target, %s an apply', async (when) => {
    const { cloud, nested } = await open();
    const [container, content] = nested;
    loseLog(cloud);
    if (when === 'after') await cloud.applied();
    const line = `adopt playbook.yaml --include-found --exclude ${container}`;
    expect(await text(cloud, line)).toContain('inside a resource that --exclude leaves out');
    await cloud.confirm(line);
    await cloud.applied();
    expect(new Set(await stillFound(cloud))).toEqual(new Set(nested));
    await cloud.confirm(`${line} --target ${content}`);
    expect(await stillFound(cloud)).toEqual([container]);
  });

  test.each(['unchanged', 'changed by hand', 'forgotten'])(
    'the hint for one found resource makes no other deletable, with a dependency that is %s',
    async (state) => {
      const { cloud, parent, child, changeParentByHand } = await allFound();
      if (state === 'changed by hand') await changeParentByHand();
      if (state === 'forgotten') await cloud.confirm(`forget ${parent}`);
      const hint = advised(await cloud.json(`adopt playbook.yaml --target ${child}`), 'FOUND_NOT_ADOPTED');
      expect(hint).toBe(`adopt playbook.yaml --include-found --target ${child}`);
      expect((await text(cloud, hint)).match(/destroy and prunes may then delete it/g)).toHaveLength(1);
      const logged = cloud.rows.length;
      await cloud.confirm(hint);
      expect(JSON.stringify(cloud.rows.slice(logged)).match(/"origin":"adopted"/g)).toHaveLength(1);
      const found = await stillFound(cloud);
      expect([found.includes(parent), found.includes(child)]).toEqual([state !== 'forgotten', false]);
    },
  );

  test('a plain adoption names the found resources that it leaves', async () => {
    const { cloud } = await allFound();
    const found = await stillFound(cloud);
    const lines = ['adopt playbook.yaml', 'adopt playbook.yaml --write'];
    for (const line of lines) {
      expect(await text(cloud, line)).toMatch(
        /only found: .* --include-found --target <step>.* Nothing to adopt without/,
      );
      await cloud.confirm(line);
    }
    // Only `adopt` itself takes them over.
    await cloud.confirm('adopt playbook.yaml --baseline --include-found');
    await cloud.applied('--reconcile', 'adopt', '--prune', '--include-found');
    expect(await stillFound(cloud)).toEqual(found);
  });

  test('a digest confirms only the found resources of its own plan', async () => {
    const { cloud, parent, child } = await allFound();
    const one = `adopt playbook.yaml --include-found --target ${child}`;
    for (const [reviewed, typed] of [
      [`adopt playbook.yaml --target ${child}`, one],
      [one, `${one} --target ${parent}`],
    ] as const)
      expect(await cloud.report(typed, '--confirm', await cloud.digestOf(reviewed))).toMatchObject({ code: 5 });
  });

  test('a plan says that a found resource will stay, and an adoption that it may be deleted', async () => {
    const { cloud, parent, editParent } = await open();
    const stays = /start managing it \(destroy and prunes will leave it\)/g;
    const goes = /record as adopted \(destroy and prunes may then delete it\)/g;
    loseLog(cloud);
    expect((await text(cloud, `plan playbook.yaml --target ${parent}`)).match(stays)).toHaveLength(1);
    editParent();
    expect((await text(cloud, `plan playbook.yaml --target ${parent}`)).match(stays)).toHaveLength(1);
    await cloud.applied();
    const count = (await stillFound(cloud)).length;
    expect((await text(cloud, 'adopt playbook.yaml --include-found')).match(goes)).toHaveLength(count);
  });

  test('accepting the drift of a found resource says that it becomes deletable', async () => {
    const { cloud, parent, changeParentByHand } = await allFound();
    await changeParentByHand();
    expect(await text(cloud, 'plan playbook.yaml')).not.toContain('start managing it');
    expect((await text(cloud, 'adopt playbook.yaml --write')).match(/prunes may then delete it/g)).toHaveLength(1);
    const { steps } = await cloud.confirm('adopt playbook.yaml --write');
    expect(steps.filter((step: object) => JSON.stringify(step).includes('FOUND_ADOPTED'))).toMatchObject([
      { address: parent },
    ]);
    expect(await stillFound(cloud)).not.toContain(parent);
  });

  test("drift's advice accepts the change of a found resource", async () => {
    const { cloud, changeParentByHand } = await allFound();
    await changeParentByHand();
    const [, accept = ''] = /infra (adopt [^\n]*)/.exec((await cloud.drift()).stdout) ?? [];
    await cloud.confirm(accept);
    expect(await cloud.drift()).toMatchObject({ code: 0 });
  });

  test('the advice of a replacement, and of destroy, adopts a resource that the log lacks', async () => {
    const { cloud, child } = await open();
    loseLog(cloud);
    const refusal = async (line: string) =>
      advised(
        (await cloud.json(line)).steps.find(({ address }: Row) => address === child),
        'NOT_OURS',
      );
    const lines = ['destroy playbook.yaml', `plan playbook.yaml --replace ${child}`] as const;
    expect(await refusal(lines[0])).toContain('Adopt it first');
    await cloud.confirm(await refusal(lines[1]));
    for (const line of lines) expect(await refusal(line)).toBe('no NOT_OURS');
    const deleted = (await destruction(cloud)).filter(({ change, held }) => change === 'delete' && held === null);
    expect(deleted.map(({ address }) => address)).toEqual([child]);
  });

  test('before an apply too, --include-found says that destroy and prunes may then delete', async () => {
    const { cloud, child } = await open();
    loseLog(cloud);
    const report = await text(cloud, `adopt playbook.yaml --include-found --target ${child}`);
    expect(report.match(/destroy and prunes may then delete it/g)).toHaveLength(1);
  });
});

test('contents stay found at any depth, also if they name their parent by its result', async () => {
  const cloud = await openProjectWith(
    [
      google('pool', 'iam.workloadIdentityPools.ensure', { name: 'pipelines', location: 'global' }),
      google('issuer', 'iam.workloadIdentityPools.providers.ensure', {
        name: '{{ steps.pool.resource.name }}/providers/forge',
        attributeMapping: { 'google.subject': 'assertion.sub' },
        oidc: { issuerUri: 'https://forge.example' },
      }),
      google('data', 'bigquery.datasets.ensure', { name: 'sales', location: 'EU' }),
      google('table', 'bigquery.datasets.tables.ensure', { dataset: 'sales', name: 'orders' }),
      project('project', { project_id: 'acme-shop', parent: ORG }),
      ...['iam', 'bigquery'].map((api) =>
        enable(api, { project_id: 'acme-shop', service_name: `${api}.googleapis.com` }),
      ),
    ],
    { project: 'acme-shop' },
  );
  loseLog(cloud);
  const heldWithout = async (step: string) => {
    const { steps } = await cloud.json(`adopt playbook.yaml --include-found --exclude ${step}`);
    return steps.flatMap(({ address, held }: Row) => (held === null ? [] : address));
  };
  expect(await heldWithout('pool')).toEqual(['pool', 'issuer']);
  expect(await heldWithout('data')).toEqual(['data', 'table']);
  expect(await heldWithout('project')).toHaveLength(7);
});

// Release 0.14.0 printed these digests.
