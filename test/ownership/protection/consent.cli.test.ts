// A word in the playbook ends the default protection in the plan that deletes, and waives nothing else.
import { describe, expect, it } from 'vitest';
import { boot, MACHINE, NETWORK, ZONE } from '../../providers/google/support/machine.ts';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket as bucketOfStack, openStacks, Stacks, topic } from '../../support/cloud/stacks.ts';
import { grant } from '../../support/scenes/data-stores.ts';
import { dangerTexts, group } from '../../support/scenes/groups.ts';
import { database, FREE, guard, instance, SQL } from '../../support/scenes/locked-database.ts';
import { confirmRemoval, declareOrNothing } from '../../support/scenes/removing.ts';

const KEPT = { protect: true };
const SECRET = `${PROJECT}/secrets/key`;
const RING = `${PROJECT}/locations/europe/keyRings/main`;
const bucket = (tool = {}, location = 'EU') =>
  google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-logs', location }, tool);
const secret = (tool = {}, replication: object = { automatic: {} }) =>
  google('secret', 'secretmanager.secrets.ensure', { name: SECRET, replication }, tool);
const ELSEWHERE = { userManaged: { replicas: [{ location: 'europe-west1' }] } };
const ring = google('ring', 'cloudkms.keyRings.ensure', { name: RING });
const key = google('key', 'cloudkms.keyRings.cryptoKeys.ensure', {
  name: `${RING}/cryptoKeys/data`,
  purpose: 'ENCRYPT_DECRYPT',
});
const reader = (value: string) =>
  google('shop', 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/shop`,
    template: { containers: [{ image: 'example/shop', env: [{ name: 'USES', value }] }] },
  });

/** The kinds that no consent frees, each with the steps that make it. */
const FIRM: readonly (readonly [string, readonly Step[]])[] = [
  ['project', [project('project', { project_id: 'acme-web', parent: ORG })]],
  ['folder', [folder('folder', { parent: ORG, display_name: 'web' })]],
  ['group', [group('group')]],
  ['key', [ring, key]],
];

async function urnsOf(cloud: Cloud, ...addresses: readonly string[]): Promise<string[]> {
  const { plan } = await cloud.plan();
  return addresses.map((address) => stepAt(plan, address).urn ?? '');
}

function list(cloud: Cloud, urns: readonly string[]): void {
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ${JSON.stringify(urns)}\n`);
}

const WAYS = ['prune', 'destroy', 'destroy --prune'] as const;

/** Lists the resources of the `listed` steps. Every way but `destroy` then leaves only the `staying` steps. */
async function remove(cloud: Cloud, way: (typeof WAYS)[number], listed: readonly string[], staying: Step[] = []) {
  const urns = await urnsOf(cloud, ...listed);
  if (way !== 'destroy') declareOrNothing(cloud, staying);
  list(cloud, urns);
  const flags = way === 'destroy' ? [] : ['--prune'];
  return await confirmRemoval(cloud, way === 'prune' ? 'apply' : 'destroy', 'playbook.yaml', ...flags);
}

const stores = rewinding(() => openProjectWith([bucket(), secret(), instance(false), database()]));

describe.each(WAYS)('unprotect in %s', (way) => {
  it('deletes what it lists, and nothing else', async () => {
    expect((await remove(await stores(), way, ['files'])).sent).toEqual(['acme-files']);
  });

  it('deletes a database alone, and an instance only with its database', async () => {
    expect((await remove(await stores(), way, ['orders'])).sent).toEqual(['orders']);
    expect((await remove(await stores(), way, ['main'])).sent).toEqual([]);
    expect((await remove(await stores(), way, ['main', 'orders'])).sent).toContain('main');
  });

  it.each(FIRM)('keeps a %s', async (address, steps) => {
    const { sent, said } = await remove(await openProjectWith(steps), way, [address]);
    expect(sent).toEqual([]);
    expect(said).toContain('A project, folder, group or key is protected until');
  });

  it('keeps what has an applied protect: true', async () => {
    const cloud = await openProjectWith([bucket(KEPT)]);
    cloud.declare([bucket()]);
    const { sent, said } = await remove(cloud, way, ['files']);
    expect(sent).toEqual([]);
    expect(said).toMatch(/The entry does not help for .*acme-files. It has an applied protect: true/);
  });

  it('keeps the contents of what has an applied protect: true', async () => {
    const main = google('main', 'sqladmin.instances.ensure', { name: SQL }, KEPT);
    expect((await remove(await openProjectWith([main, database()]), way, ['orders'], [main])).sent).toEqual([]);
  });

  it("keeps what has the cloud's own protection, also by hand, and its contents", async () => {
    const cloud = await stores();
    await cloud.outOfBand('PATCH', `/v1/${SQL}`, guard(true), 'sqladmin');
    const { sent, said } = await remove(cloud, way, ['main', 'orders']);
    expect(sent).toEqual([]);
    expect(said).toMatch(/The entry does not help for \S*main. The cloud's own deletion protection is on/);
  });

  it('keeps a bucket with an object', async () => {
    const cloud = await stores();
    await new Stacks(cloud).upload('acme-files', 'invoice.txt');
    const urns = await urnsOf(cloud, 'files');
    if (way !== 'destroy') declareOrNothing(cloud, []);
    list(cloud, urns);
    const plan = await cloud.json(way === 'prune' ? 'plan playbook.yaml --prune' : `${way} playbook.yaml`);
    expect(plan.steps.find(({ urn }: { urn: string }) => urn === urns[0])).toMatchObject({ change: 'blocked' });
  });

  it('keeps what the stack only found', async () => {
    const cloud = await openProject();
    await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { name: 'acme-files', location: 'EU' });
    await applySteps(cloud, [bucket()]);
    expect((await remove(cloud, way, ['files'])).sent).toEqual([]);

    // In a project with protect: true, it keeps a listed grant too.
    const home = google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-logs' }, KEPT);
    await applySteps(cloud, [home, bucket(), grant('gs://acme-files')]);
    expect((await remove(cloud, way, ['files', 'ann'], [home])).sent).toEqual([]);
  });
});

describe('unprotect', () => {
  it('keeps a resource that is declared, with the digest of a plan without the key', async () => {
    const cloud = await stores();
    const { plan } = await cloud.plan('--prune');
    list(cloud, await urnsOf(cloud, 'files', 'secret', 'main', 'orders'));
    expect((await cloud.plan('--prune')).plan).toMatchObject({
      digest: plan.digest,
      diagnostics: Array(4).fill({ code: 'UNPROTECT_DECLARED', severity: 'warning' }),
    });
  });

  it('lets a script destroy and rebuild its stack twice with standing entries, and warns only outside destroy', async () => {
    const cloud = await openProjectWith([bucket(), secret()]);
    list(cloud, await urnsOf(cloud, 'files', 'secret'));
    for (const _round of [1, 2]) {
      const { sent, said } = await confirmRemoval(cloud, 'destroy', 'playbook.yaml');
      expect(sent.sort()).toEqual(['acme-files', 'key']);
      expect(said).not.toContain('UNPROTECT');
      expect((await cloud.plan()).plan.diagnostics.map(({ code }) => code)).toEqual(
        Array(2).fill('UNPROTECT_DECLARED'),
      );
      await cloud.applied();
      expectExit(await cloud.plan('--detailed-exitcode'), 0);
    }
  });

  it('keeps a resource that is in use', async () => {
    const cloud = await openProjectWith([secret(), reader(SECRET)]);
    const { sent, said } = await remove(cloud, 'prune', ['secret'], [reader(SECRET)]);
    expect(sent).toEqual([]);
    expect(said).toContain('needed by');
  });

  it.each([[['orders']], [['main', 'orders']]])('keeps the database of an instance in use: %s', async (listed) => {
    const cloud = await openProjectWith([instance(false), database(), reader(SQL)]);
    expect((await remove(cloud, 'prune', listed, [reader(SQL)])).sent).toEqual([]);
  });

  it('keeps the database of an instance that only a live value names', async () => {
    const cloud = await openProjectWith([instance(false), database(), reader('nothing')]);
    const path = `/v2/${PROJECT}/locations/europe-west1/services/shop?updateMask=annotations`;
    await cloud.outOfBand('PATCH', path, { annotations: { uses: SQL } }, 'run');
    expect((await remove(cloud, 'prune', ['orders'], [reader('nothing')])).sent).toEqual([]);
  });

  it('does not outweigh a protect: true that is not applied yet', async () => {
    const cloud = await openProjectWith([google('main', 'sqladmin.instances.ensure', { name: SQL }), database()]);
    cloud.declare([google('main', 'sqladmin.instances.ensure', { name: SQL }, KEPT), database()]);
    const { sent, said } = await remove(cloud, 'destroy', ['main', 'orders']);
    expect(sent).toEqual([]);
    expect(said).toContain('Its step protects it.');
  });

  it('frees no replacement', async () => {
    const cloud = await stores();
    const urns = await urnsOf(cloud, 'files');
    cloud.declare([bucket({ replace: true }, 'US')]);
    list(cloud, urns);
    expect(stepAt((await cloud.plan()).plan, 'files').change).toBe('blocked');
  });

  it('leaves nothing in the log, and a digest does not outlive its entry', async () => {
    const cloud = await stores();
    const urns = await urnsOf(cloud, 'files');
    list(cloud, urns);
    await cloud.applied();
    declareOrNothing(cloud, []);
    list(cloud, urns);
    const digest = await cloud.digestOf('apply playbook.yaml --prune');
    declareOrNothing(cloud, []);
    cloud.resetRequests();
    expect((await cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', digest])).code).not.toBe(0);
    expect(cloud.writes).toEqual([]);
    expect((await confirmRemoval(cloud, 'apply', 'playbook.yaml', '--prune')).sent).toEqual([]);
  });

  it('is part of a stored plan, shows the loss, and is then said to be spent', async () => {
    const cloud = await stores();
    const urns = await urnsOf(cloud, 'secret');
    cloud.declare([bucket(), instance(false), database()], { prune: true });
    list(cloud, urns);
    const { plan, stdout } = await cloud.plan();
    expect(stdout).toContain('"data-loss"');
    expect(plan.diagnostics).toEqual([]);
    cloud.resetRequests();
    expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
    expect(cloud.writes).toEqual([`DELETE /v1/${SECRET}`]);
    const after = await cloud.plan('--detailed-exitcode');
    expectExit(after, 0);
    expect(after.plan.diagnostics).toMatchObject([{ code: 'UNPROTECT_DONE', severity: 'note', urn: urns[0] }]);
  });

  it('does not call an entry spent whose resource was only forgotten', async () => {
    const cloud = await stores();
    const urns = await urnsOf(cloud, 'secret');
    cloud.declare([bucket(), instance(false), database()]);
    list(cloud, urns);
    await cloud.confirm('forget', ...urns);
    expect((await cloud.plan()).plan.diagnostics).toEqual([]);
  });

  it('is refused in a module', async () => {
    const cloud = await openProject();
    cloud.declare([bucket()], {}, 'playbook.yaml');
    cloud.writeText('module.yaml', 'apiVersion: infra/v1\nmetadata: { name: m }\nunprotect: []\noutputs: { a: 1 }\n');
    cloud.declare([{ step: 'inner', use: './module.yaml' }]);
    const ended = await cloud.run(['plan', 'playbook.yaml']);
    expectExit(ended, 3);
    expect(ended.stderr).toContain("A module can't have `unprotect`.");
  });

  it('stands before the workflow after fmt', async () => {
    const cloud = await openProject();
    cloud.declare([bucket()]);
    list(cloud, ['google:storage:buckets:b/acme-old']);
    expectExit(await cloud.run(['fmt', 'playbook.yaml']), 0);
    expect(cloud.readText('playbook.yaml')).toMatch(/^defaults:.*^unprotect:.*acme-old.*^workflow:/ms);
  });
});

describe('unprotect with several stacks', () => {
  const urn = (stack: string) => `google:storage:buckets:b/acme-${stack}`;
  const other = topic('{{ infra.stack }}');
  const both = rewinding(async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucketOfStack(), other]);
    await stacks.cloud.confirm('apply --stacks dev,prod');
    return stacks;
  });

  it.each(['--stack dev', '--stacks dev,prod'])('frees only the listed resource under %s', async (scope) => {
    const stacks = await both();
    stacks.writeWorkflow([other], { unprotect: [urn('dev')] });
    expect((await confirmRemoval(stacks.cloud, 'apply', '--stack', 'prod', '--prune')).sent).toEqual([]);
    expect((await confirmRemoval(stacks.cloud, 'apply', ...scope.split(' '), '--prune')).sent).toEqual(['acme-dev']);
    expect(JSON.stringify(await stacks.cloud.json('plan --stack prod'))).not.toContain('UNPROTECT');
    expect(JSON.stringify(await stacks.cloud.json('plan --stack dev'))).toContain('UNPROTECT_DONE');
  });

  it('warns of a declared resource only in its own stack, also if another playbook has the step', async () => {
    const stacks = await both();
    stacks.cloud.writeText(
      'infra.yaml',
      stacks.cloud.readText('infra.yaml').replace('app.yaml', 'app.yaml, more.yaml'),
    );
    stacks.writeWorkflow([topic('more', { step: 'more' })], { unprotect: [urn('dev')] }, 'more.yaml');
    const warns = async (scope: string) =>
      (await stacks.runFlat(`plan ${scope}`)).output.includes('UNPROTECT_DECLARED');
    expect(await warns('--stack dev')).toBe(true);
    expect(await warns('more.yaml --stack dev')).toBe(true);
    expect(await warns('--stack prod')).toBe(false);
  });

  it("counts from any playbook of the stack, and from no other stack's", async () => {
    const stacks = await both();
    const { cloud } = stacks;
    const entry = (name: string, more = '') =>
      `  ${name}: { workload: [envs/${name}.yaml], playbooks: [app.yaml${more}] }\n`;
    cloud.writeText('infra.yaml', `stacks:\n${entry('dev', ', more.yaml')}${entry('prod')}`);
    stacks.writeWorkflow([other]);
    stacks.writeWorkflow([topic('more', { step: 'more' })], { unprotect: [urn('dev'), urn('prod')] }, 'more.yaml');
    const { sent } = await confirmRemoval(cloud, 'apply', '--all', '--prune');
    expect(sent.filter((name) => name.startsWith('acme-'))).toEqual(['acme-dev']);
  });
});

describe('protect: false in the plan that replaces', () => {
  const machine = (image: string, tool = {}) => {
    const disks = [
      {
        ...boot(),
        autoDelete: true,
        initializeParams: { sourceImage: `projects/debian-cloud/global/images/family/${image}` },
      },
    ];
    return google(
      'web',
      'compute.instances.ensure',
      { name: `${PROJECT}/${ZONE}/instances/web`, ...MACHINE, disks },
      tool,
    );
  };
  const REPLACE = { replace: true };
  const changeOf = async (cloud: Cloud, address: string, ...flags: readonly string[]) =>
    stepAt((await cloud.plan(...flags)).plan, address).change;

  it('gives a machine a new image, and says that the new machine is unprotected', async () => {
    const cloud = await openProjectWith([NETWORK, machine('debian-12')]);
    cloud.declare([NETWORK, machine('debian-13', REPLACE)]);
    expect(await changeOf(cloud, 'web')).toBe('blocked');
    cloud.declare([NETWORK, machine('debian-13', { ...REPLACE, ...FREE })]);
    expect(dangerTexts(await cloud.plan())).toContainEqual(
      expect.stringContaining('the new resource is unprotected too, until you apply protect: true'),
    );
    const { plan } = await applySteps(cloud, [NETWORK, machine('debian-13', { ...REPLACE, ...FREE })]);
    expect(stepAt(plan, 'web').change).toBe('replace');
  });

  it('counts only on the step itself', async () => {
    const cloud = await stores();
    cloud.declare([secret(REPLACE, ELSEWHERE)], FREE);
    expect(await changeOf(cloud, 'secret')).toBe('blocked');
    cloud.declare([secret({ ...REPLACE, ...FREE }, ELSEWHERE)]);
    expect(await changeOf(cloud, 'secret')).toBe('replace');
  });

  it('does not end an applied protect: true, of the resource or of its container', async () => {
    const main = google('main', 'sqladmin.instances.ensure', { name: SQL }, KEPT);
    const cloud = await openProjectWith([secret(KEPT), main, database()]);
    cloud.declare([secret({ ...REPLACE, ...FREE }, ELSEWHERE), main, database(FREE)]);
    expect(await changeOf(cloud, 'secret')).toBe('blocked');
    expect(await changeOf(cloud, 'orders', '--replace', 'orders')).toBe('blocked');
  });

  it('replaces no bucket with an object, and no instance with a database', async () => {
    const cloud = await stores();
    await new Stacks(cloud).upload('acme-files', 'invoice.txt');
    const main = google('main', 'sqladmin.instances.ensure', { name: SQL, ...guard(false) }, FREE);
    cloud.declare([bucket({ ...REPLACE, ...FREE }, 'US'), main, database()]);
    expect(await changeOf(cloud, 'files')).toBe('blocked');
    expect(await changeOf(cloud, 'main', '--replace', 'main')).toBe('blocked');
  });

  it.each(FIRM)('replaces no %s', async (address, steps) => {
    const cloud = await openProjectWith(steps);
    cloud.declare(steps.map((step) => ({ ...step, tool: { ...(step['tool'] as object), ...FREE } })));
    expect(stepAt((await cloud.plan('--replace', address)).plan, address)).toMatchObject({
      change: 'blocked',
      diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'PROTECTED' })]),
    });
  });
});

describe('protect: false that is not applied', () => {
  it('counts for destroy, also from defaults', async () => {
    const cloud = await stores();
    cloud.declare([bucket(), secret(), instance(false), database()], FREE);
    const { sent } = await confirmRemoval(cloud, 'destroy', 'playbook.yaml');
    expect(sent).toEqual(expect.arrayContaining(['acme-files', 'key', 'main']));
  });

  it.each(['apply', 'destroy'] as const)('does not count for the prune of %s', async (verb) => {
    const cloud = await stores();
    declareOrNothing(cloud, [], FREE);
    expect((await confirmRemoval(cloud, verb, 'playbook.yaml', '--prune')).sent).toEqual([]);
  });

  it("destroys no project, folder, group or key, and nothing with protect: true or the cloud's protection", async () => {
    const others = [...FIRM.flatMap(([, steps]) => steps), instance(), database()];
    const cloud = await openProjectWith([...others, bucket(KEPT)]);
    cloud.declare([...others, bucket(FREE)], FREE);
    expect((await confirmRemoval(cloud, 'destroy', 'playbook.yaml')).sent).toEqual([]);
  });
});

it("an old protect: false does not end a former co-owner's protection, but unprotect does", async () => {
  const cloud = await openProjectWith([bucket()], { stack: 'dev' });
  cloud.letStacksShare();
  await applySteps(cloud, [bucket(FREE)]);
  cloud.declare([bucket()], { stack: 'dev' });
  await confirmRemoval(cloud, 'destroy', 'playbook.yaml');
  cloud.declare([bucket(FREE)]);
  expect(stepAt((await cloud.plan('--replace', 'files')).plan, 'files').change).toBe('blocked');
  expect((await remove(cloud, 'destroy', [])).sent).toEqual([]);
  cloud.declare([bucket(FREE)]);
  expect((await remove(cloud, 'destroy', ['files'])).sent).toEqual(['acme-files']);
});

describe('one careless edit', () => {
  it('that loses all steps deletes nothing', async () => {
    const firm = FIRM.flatMap(([, steps]) => steps);
    const cloud = await openProjectWith([...firm, bucket(), secret(), instance(false), database()]);
    expect((await remove(cloud, 'prune', [])).sent).toEqual([]);
  });

  it('of an immutable field under replace: true replaces nothing', async () => {
    const cloud = await stores();
    cloud.declare([bucket({}, 'US'), secret({}, ELSEWHERE), instance(false), database()], { replace: true });
    const { plan } = await cloud.plan();
    expect(plan.steps.map(({ change }) => change).sort()).toEqual(['blocked', 'blocked', 'none', 'none']);
  });
});
