import { describe, expect, it } from 'vitest';
import {
  type Cloud,
  expectExit,
  ORG,
  ORG_ID,
  openCloudInside,
  SEED,
  stepAt,
} from '../../../../support/cloud/google.ts';
import { folder, google, grant, type Step } from '../../../../support/cloud/playbooks.ts';
import { Stacks } from '../../../../support/cloud/stacks.ts';

const URN = 'google:cloudresourcemanager:folder:';
const PROD = 'folders/by-display-name/prod';
const DEFAULTS = { guard: { require_org: ORG_ID }, protect: false };

const withProd = () =>
  openCloudInside({ seed: { ...SEED, folders: [{ id: '10', displayName: 'prod', parent: ORG }] } });

function write(cloud: Cloud, name: string, steps: readonly Step[]): void {
  cloud.write({ name, defaults: { ...DEFAULTS, stack: name }, steps }, `${name}.yaml`);
}

async function jsonOfSuccess(cloud: Cloud, ...argv: readonly string[]) {
  const ended = await cloud.run([...argv, '--format', 'json']);
  expectExit(ended, 0);
  return JSON.parse(ended.stdout);
}

/** Plans with the verb and confirms. Returns the plan. */
async function carryOut(cloud: Cloud, verb: 'apply' | 'destroy', ...words: readonly string[]) {
  const plan = await jsonOfSuccess(cloud, verb === 'apply' ? 'plan' : verb, ...words);
  await jsonOfSuccess(cloud, verb, ...words, '--confirm', plan.digest);
  return plan;
}

async function expectSettled(cloud: Cloud, ...files: readonly string[]): Promise<void> {
  expectExit(await cloud.run(['plan', ...files, '--detailed-exitcode']), 0);
  expect(await jsonOfSuccess(cloud, 'drift', ...files)).toMatchObject({ undeclared: [], summary: { untracked: 0 } });
  expect(
    (await jsonOfSuccess(cloud, 'orphans', ...files, '--stack', files.at(-1)?.split('.')[0] ?? '')).orphans,
  ).toEqual([]);
}

const owned = async (cloud: Cloud, stack: string): Promise<readonly string[]> =>
  (await jsonOfSuccess(cloud, 'log', 'owned', '--stack', stack)).owned.map(({ urn }: { urn: string }) => urn).sort();

describe('a path in a field of a generic kind', () => {
  const users = (path: string) => [
    google('policy', 'compute.firewallPolicies.ensure', { shortName: 'common' }, { options: { parentId: path } }),
    google('attach', 'compute.firewallPolicies.associations.ensure', {
      policy: '{{ steps.policy.resource.selfLink }}',
      name: 'prod',
      attachmentTarget: path,
    }),
    google('rule', 'compute.firewallPolicies.rules.ensure', {
      policy: '{{ steps.policy.resource.name }}',
      priority: 500,
      action: 'goto_next',
      direction: 'INGRESS',
      description: `for ${PROD}`,
      match: { srcIpRanges: ['10.0.0.0/8'], layer4Configs: [{ ipProtocol: 'all' }] },
    }),
    google('limit', 'orgpolicy.policies.ensure', {
      name: `${path}/policies/compute.restrictSharedVpcHostProjects`,
      spec: { rules: [{ values: { allowedValues: [`under:${path}`] } }] },
    }),
    google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'stage' }),
    google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'on',
    }),
    google('tag', 'cloudresourcemanager.tagBindings.ensure', {
      parent: `//cloudresourcemanager.googleapis.com/${path}`,
      tagValue: '{{ steps.value.resource.name }}',
    }),
  ];

  it.each([
    ['a live folder', PROD, []],
    ['a new folder', `${PROD}/web`, [folder('web', { parent: PROD, display_name: 'web' })]],
  ])('is the id of %s in every verb', async (_, path, folders) => {
    const cloud = await withProd();
    write(cloud, 'org', [...users(path), ...folders]);
    await carryOut(cloud, 'apply', 'org.yaml');
    const id = cloud.folderNamed(path.replace(/.*\//, '')).name;
    const world = JSON.stringify(cloud.state);
    expect(world).toContain(`"attachmentTarget":"${id}"`);
    expect(world).toContain(`"under:${id}"`);
    expect(world.match(/by-display-name/g)).toEqual(world.match(/(?<=for folders\/)by-display-name/g));
    await expectSettled(cloud, 'org.yaml');
    await carryOut(cloud, 'destroy', 'org.yaml');
    expect(await owned(cloud, 'org')).toEqual([]);
  });

  it('is looked up by exec too', async () => {
    const cloud = await withProd();
    cloud.write({ defaults: { ...DEFAULTS, dry_run: false }, steps: users(PROD).slice(3, 4) });
    expectExit(await cloud.exec(), 0);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('blocks the step if no folder has it', async () => {
    const cloud = await withProd();
    cloud.write({ defaults: DEFAULTS, steps: users('folders/by-display-name/porde') });
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'limit')).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'NOT_FOUND' }] });
  });

  it.each([
    ['no organisation is pinned', {}, users(PROD)[3], 'MISSING_KEY'],
    [
      'it is inside a text',
      DEFAULTS,
      google('sink', 'logging.sinks.ensure', { name: `${ORG}/sinks/all`, destination: 'x', filter: `source(${PROD})` }),
      'INVALID_VALUE',
    ],
    [
      'it is inside a member',
      DEFAULTS,
      grant('grant', {
        folder: PROD,
        role: 'roles/viewer',
        member: `principalSet://cloudresourcemanager.googleapis.com/${PROD}/type/ServiceAccount`,
      }),
      'INVALID_VALUE',
    ],
  ])('is refused if %s', async (_, defaults, step, code) => {
    const cloud = await withProd();
    cloud.write({ defaults, steps: [step ?? []].flat() });
    const ended = await cloud.fail(['plan', 'playbook.yaml']);
    expect(ended.code).toBe(3);
    expect(ended.failure.diagnostics).toContainEqual(expect.objectContaining({ code }));
    expect(cloud.requests).toEqual([]);
  });
});

describe('a path that a step of the plan may match', () => {
  it("finds a new folder whose step gives its parent's id", async () => {
    const cloud = await withProd();
    write(cloud, 'org', [
      folder('apps', { parent: `${PROD}/web`, display_name: 'apps' }),
      folder('web', { parent: 'folders/10', display_name: 'web' }),
    ]);
    await carryOut(cloud, 'apply', 'org.yaml');
    expect(cloud.folderNamed('apps').parent).toBe(cloud.folderNamed('web').name);
    await expectSettled(cloud, 'org.yaml');
    await carryOut(cloud, 'destroy', 'org.yaml');
    expect(await owned(cloud, 'org')).toEqual([]);
  });

  it('means the live folder at the top, although another playbook has a deeper one of that name', async () => {
    const cloud = await withProd();
    write(cloud, 'envs', [
      folder('team', { parent: ORG, display_name: 'team' }),
      folder('deep', { parent: '{{ steps.team.resource.name }}', display_name: 'prod' }),
    ]);
    write(cloud, 'teams', [folder('shop', { parent: PROD, display_name: 'shop' })]);
    await carryOut(cloud, 'apply', 'envs.yaml', 'teams.yaml');
    expect(cloud.folderNamed('shop').parent).toBe('folders/10');
  });
});

it("prunes a resource although another playbook's path may name one of its kind", async () => {
  const cloud = await withProd();
  const limit = (name: string) =>
    google('limit', 'orgpolicy.policies.ensure', {
      parent: PROD,
      constraint: name,
      spec: { rules: [{ enforce: true }] },
    });
  const define = (name: string, steps: readonly Step[]) =>
    cloud.write({ name, defaults: { ...DEFAULTS, stack: 'org' }, steps }, `${name}.yaml`);
  cloud.writeText('infra.yaml', 'playbooks: [a.yaml, b.yaml]\n');
  const key = google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'stage' });
  define('a', [key, limit('compute.requireOsLogin')]);
  define('b', [limit('compute.skipDefaultNetworkCreation')]);
  await carryOut(cloud, 'apply', 'a.yaml', 'b.yaml');
  define('a', [key]);
  await carryOut(cloud, 'apply', 'a.yaml', '--prune');
  expect((await owned(cloud, 'org')).filter((urn) => urn.includes('policies'))).toEqual([
    'google:orgpolicy:policies:folders/10/policies/compute.skipDefaultNetworkCreation',
  ]);
});

describe("a folder below another playbook's folder", () => {
  const TEAMS = [
    folder('team', { parent: 'folders/by-display-name/dev', display_name: 'shop' }),
    folder('apps', { parent: 'folders/by-display-name/dev/shop', display_name: 'apps' }),
    grant('view', { folder: '{{ steps.apps.resource.name }}', role: 'roles/viewer', member: 'group:a@example.com' }),
  ];

  async function twoPlaybooks(): Promise<Cloud> {
    const cloud = await openCloudInside();
    write(cloud, 'envs', [folder('stage', { parent: ORG, display_name: 'dev' })]);
    write(cloud, 'teams', TEAMS);
    return cloud;
  }

  it.each([
    ['together', [['envs.yaml', 'teams.yaml']]],
    ['alone', [['envs.yaml'], ['teams.yaml']]],
  ])("has its parent's id in its URN if it is applied %s", async (_, runs) => {
    const cloud = await twoPlaybooks();
    for (const files of runs) await carryOut(cloud, 'apply', ...files);
    const shop = `${URN}${cloud.folderNamed('dev').name}/shop`;
    expect((await owned(cloud, 'teams')).slice(0, 2)).toEqual([shop, `${shop}/apps`]);
    await expectSettled(cloud, 'teams.yaml');
    await expectSettled(cloud, 'envs.yaml', 'teams.yaml');
    await carryOut(cloud, 'destroy', ...(runs.at(-1) ?? []));
    expect(await owned(cloud, 'teams')).toEqual([]);
  });

  it.each([1, 2])('resumes under its digest after %d folders were created', async (skip) => {
    const cloud = await twoPlaybooks();
    const files = ['envs.yaml', 'teams.yaml'];
    const apply = ['apply', ...files, '--confirm', (await jsonOfSuccess(cloud, 'plan', ...files)).digest];
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
    const action = { kind: 'respond', status: 400, body } as const;
    cloud.emulator.addFault({ method: 'POST', path: '/v3/folders', nth: skip + 1, action });
    expectExit(await cloud.run(apply), 7);
    expectExit(await cloud.run(apply), 0);
    await expectSettled(cloud, 'teams.yaml');
  });

  it('is destroyed after its parent was renamed', async () => {
    const cloud = await twoPlaybooks();
    await carryOut(cloud, 'apply', 'envs.yaml', 'teams.yaml');
    write(cloud, 'envs', [folder('stage', { parent: ORG, display_name: 'test', was: { display_name: 'dev' } })]);
    await carryOut(cloud, 'apply', 'envs.yaml');
    expect((await carryOut(cloud, 'destroy', 'teams.yaml')).summary).toMatchObject({ delete: 3 });
  });

  it('is spared by the URN of its offline plan, which drift refuses as unknown', async () => {
    const cloud = await twoPlaybooks();
    await carryOut(cloud, 'apply', 'envs.yaml', 'teams.yaml');
    const words = ['teams.yaml', '--exclude', `${URN}folders/by-display-name/dev/shop`];
    expect((await jsonOfSuccess(cloud, 'destroy', ...words)).summary).toMatchObject({ delete: 2 });
    expectExit(await cloud.run(['drift', ...words]), 3);
  });

  it("is found in a fact of NoETL, which has the path in place of its parent's id", async () => {
    const folders = [
      { id: '10', displayName: 'dev', parent: ORG },
      { id: '11', displayName: 'shop', parent: 'folders/10' },
    ];
    const cloud = await openCloudInside({ seed: { ...SEED, folders } });
    write(cloud, 'teams', TEAMS.slice(0, 1));
    const parent = 'folders/by-display-name/dev';
    const provider_fact = {
      urn: `${URN}${parent}/shop`,
      provider: 'google',
      service: 'cloudresourcemanager',
      resource_type: 'folder',
      verb: 'ensure',
      stack: 'teams',
      desired: { parent, display_name: 'shop' },
      execution_id: 1,
      outcome: 'changed',
    };
    cloud.writeText('facts.jsonl', `${JSON.stringify({ provider_fact })}\n`);
    const { steps, undeclared } = await jsonOfSuccess(cloud, 'destroy', 'teams.yaml', '--read-eventlog', 'facts.jsonl');
    expect([steps, undeclared]).toMatchObject([[{ change: 'delete', urn: provider_fact.urn }], []]);
  });

  /** `exec` records the first URN. A playbook that declares the parent too records the second. */
  const asAlone = async (cloud: Cloud) => {
    await carryOut(cloud, 'apply', 'envs.yaml');
    cloud.write({ name: 'teams', defaults: { ...DEFAULTS, stack: 'teams', dry_run: false }, steps: TEAMS });
    expectExit(await cloud.exec(), 0);
  };
  const asTogether = async (cloud: Cloud) => {
    const steps = [folder('stage', { parent: ORG, display_name: 'dev' }, { stack: 'envs' }), ...TEAMS];
    cloud.write({ name: 'teams', defaults: { ...DEFAULTS, stack: 'teams' }, steps });
    await cloud.converge();
    await carryOut(cloud, 'apply', 'envs.yaml');
  };

  it.each([
    ['folders/by-display-name/dev/shop', asAlone],
    [`${ORG}/dev/shop`, asTogether],
  ])('keeps the URN %s of a release', async (name, record) => {
    const cloud = await twoPlaybooks();
    await record(cloud);
    await expectSettled(cloud, 'teams.yaml');
    await expectSettled(cloud, 'envs.yaml', 'teams.yaml');
    expect(stepAt((await cloud.planOf('teams.yaml')).plan, 'apps').urn).toBe(`${URN}${name}/apps`);
    await carryOut(cloud, 'destroy', 'teams.yaml');
    expect(await owned(cloud, 'teams')).toEqual([]);
  });
});

it('forgets a folder by its path only if the log has it under that path', async () => {
  const folders = ['dev', 'prod'].map((displayName, at) => ({ id: `1${at}`, displayName, parent: ORG }));
  const cloud = await openCloudInside({ seed: { ...SEED, folders } });
  const shops = folders.map(({ id }) => folder(`in_${id}`, { parent: `folders/${id}`, display_name: 'shop' }));
  write(cloud, 'teams', shops);
  await carryOut(cloud, 'apply', 'teams.yaml');
  expectExit(await cloud.run(['forget', `${URN}${PROD}/shop`]), 5);

  const [ofDev, ofProd, path] = [`${URN}folders/10/shop`, `${URN}folders/11/shop`, `${URN}${ORG}/prod/shop`];
  new Stacks(cloud).rewriteFacts((fact) => (fact.urn === ofProd ? { ...fact, urn: path } : fact));
  await cloud.confirm('forget', path);
  expect(await owned(cloud, 'teams')).toEqual([ofDev]);
});
