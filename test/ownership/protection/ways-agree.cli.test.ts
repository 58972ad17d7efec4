// The ways of deleting meet the same random stack, and must leave the same resources, except where a waiver says so.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { enable, folder, google, grant, link, project, type Step } from '../../support/cloud/playbooks.ts';
import { casesOf } from '../../support/soak.ts';
import * as yandex from '../../support/yandex-services/steps.ts';

const TEAM = 'folders/by-display-name/team';
const SHOP = 'projects/acme-shop';
const EMAIL = 'runner@acme-shop.iam.gserviceaccount.com';
const IN_SHOP = { project_id: 'acme-shop' };
const SALES = `${SHOP}/datasets/sales`;

type Tool = { readonly protect?: boolean };

interface Kind {
  readonly step: (tool: Tool) => Step;
  /** The resource's direct container. */
  readonly inside?: string;
  /** The step that deletes the resource. */
  readonly removal?: Step;
  /** A container with a default protection, which may cover its contents. */
  readonly shields?: true;
}

function kind(name: string, type: string, input: object, more: object = {}, inside = 'shop'): Kind {
  return {
    step: (tool) => google(name, `${type}.ensure`, { ...input, ...more }, tool),
    removal: google(name, `${type}.delete`, { ...input }),
    inside,
  };
}

const KINDS: Readonly<Record<string, Kind>> = {
  team: { step: (tool) => folder('team', { parent: ORG, display_name: 'team' }, tool), shields: true },
  admins: {
    step: (tool) => {
      const input = { role: 'roles/resourcemanager.folderAdmin', member: 'group:admins@acme.example' };
      return grant('admins', { folder: TEAM, organization: ORG, ...input, authoritative: 'policy' }, tool);
    },
    inside: 'team',
  },
  shop: {
    step: (tool) => project('shop', { ...IN_SHOP, parent: TEAM, organization: ORG }, tool),
    removal: google('shop', 'cloudresourcemanager.projects.delete', IN_SHOP),
    inside: 'team',
    shields: true,
  },
  billing: { step: (tool) => link('billing', { ...IN_SHOP, billing_account: ACCOUNT }, tool), inside: 'shop' },
  api: { step: (tool) => enable('api', { ...IN_SHOP, service: 'pubsub.googleapis.com' }, tool), inside: 'shop' },
  orders: kind('orders', 'pubsub.topics', { name: `${SHOP}/topics/orders` }),
  runner: kind('runner', 'iam.serviceAccounts', { name: `${SHOP}/serviceAccounts/${EMAIL}` }),
  viewer: {
    step: (tool) => grant('viewer', { ...IN_SHOP, role: 'roles/viewer', member: `serviceAccount:${EMAIL}` }, tool),
    inside: 'shop',
  },
  sales: { ...kind('sales', 'bigquery.datasets', { name: SALES }, { location: 'EU' }), shields: true },
  totals: kind('totals', 'bigquery.datasets.tables', { name: `${SALES}/tables/totals` }, {}, 'sales'),
};
const NAMES = Object.keys(KINDS);
const NEEDS: Readonly<Record<string, string>> = { viewer: 'runner' };

interface Resource {
  readonly name: string;
  readonly protect: boolean | undefined;
  /** Another playbook of the stack declares the resource, so no way of deleting chooses it. */
  readonly stays: boolean;
}

const sometimes = (one: number, of: number) => fc.nat(of - 1).map((drawn) => drawn < one);
const choice = fc.record({
  exists: sometimes(3, 4),
  protect: fc.constantFrom(false, false, false, false, false, undefined, undefined, true),
  stays: sometimes(1, 8),
});
const stacks = fc.array(choice, { minLength: NAMES.length, maxLength: NAMES.length }).map((choices) => {
  const stack: Resource[] = [];
  const has = (name: string | undefined) => name === undefined || stack.some((one) => one.name === name);
  for (const [index, { exists, protect, stays }] of choices.entries()) {
    const name = NAMES[index] ?? '';
    const isPossible = has(KINDS[name]?.inside) && has(NEEDS[name]);
    if (name === 'team' || (exists && isPossible)) stack.push({ name, protect, stays });
  }
  return stack;
});

function declarePlaybook(cloud: Cloud, name: string, steps: readonly Step[]): void {
  const defaults = { stack: 'prod', poll: { interval_ms: 1 } };
  cloud.write({ name, defaults, steps: [...steps, { step: 'end' }] }, `${name}.yaml`);
}

function stepsOf(resources: readonly Resource[]): readonly Step[] {
  return resources.flatMap(({ name, protect }) => KINDS[name]?.step(protect === undefined ? {} : { protect }) ?? []);
}

async function apply(cloud: Cloud, file: string, ...flags: readonly string[]) {
  const { plan } = await cloud.planOf(file, ...flags);
  return await cloud.run(['apply', file, '--confirm', plan.digest ?? '', ...flags]);
}

async function built(stack: readonly Resource[]): Promise<Cloud> {
  const cloud = await openCloudInside();
  declarePlaybook(cloud, 'playbook', stepsOf(stack));
  expectExit(await apply(cloud, 'playbook.yaml'), 0);
  declarePlaybook(cloud, 'everything', stepsOf(stack));
  declarePlaybook(cloud, 'playbook', stepsOf(stack.filter(({ stays }) => !stays)));
  declarePlaybook(cloud, 'other', stepsOf(stack.filter(({ stays }) => stays)));
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, other.yaml]');
  expectExit(await apply(cloud, 'other.yaml'), 0);
  return cloud;
}

const WAYS = {
  destroy: (cloud: Cloud) => confirmed(cloud, 'destroy', 'playbook.yaml'),
  'destroy --prune': (cloud: Cloud) => {
    declarePlaybook(cloud, 'playbook', []);
    return confirmed(cloud, 'destroy', 'playbook.yaml', '--prune');
  },
  '--prune': (cloud: Cloud) => {
    declarePlaybook(cloud, 'playbook', []);
    return apply(cloud, 'playbook.yaml', '--prune');
  },
  'clean-up': async (cloud: Cloud) => {
    declarePlaybook(cloud, 'playbook', []);
    const written = await cloud.run(['orphans', '--stack', 'prod', '--plan-destroy', 'clean-up.yaml']);
    if (written.stdout.includes('infra plan clean-up.yaml')) await apply(cloud, 'clean-up.yaml');
  },
};

/** The resources that still exist. A resource in a deleted project or folder does not. */
async function survivors(cloud: Cloud): Promise<readonly string[]> {
  const { plan } = await cloud.planOf('everything.yaml');
  return NAMES.filter((name) => plan.steps.some(({ address, change }) => address === name && change === 'none'));
}

function containersOf(name: string): readonly string[] {
  const inside = KINDS[name]?.inside;
  return inside === undefined ? [] : [inside, ...containersOf(inside)];
}

/** Whether the waiver of a declared container's default protection can matter. */
function hasDeclaredShield(stack: readonly Resource[]): boolean {
  return stack.some(({ name, protect, stays }) => stays && protect === undefined && KINDS[name]?.shields);
}

/** Whether the waiver of a declared resource's billing link can matter. */
function hasDeclaredPayer(stack: readonly Resource[]): boolean {
  const isLinked = stack.some(({ name, stays }) => name === 'billing' && !stays);
  const isInDeclared = stack.some(({ name, stays }) => name === 'shop' && stays);
  return isLinked && isInDeclared && stack.some(({ name, stays }) => stays && containersOf(name).includes('shop'));
}

/** A container's protection guards no role from `--prune`. An account that stayed only for that role may then go too. */
function goingWithRole(stack: readonly Resource[]): readonly string[] {
  const isReleased = stack.some(({ name, protect }) => name === 'runner' && protect === false);
  return isReleased ? ['viewer', 'runner'] : ['viewer'];
}

const resource = (name: string, protect: boolean | undefined = false, stays = false) => ({ name, protect, stays });
const EXAMPLES: [Resource[]][] = [
  [[resource('team'), resource('admins')]],
  [[resource('team'), resource('shop'), resource('billing'), resource('api'), resource('orders', false, true)]],
  [[resource('team'), resource('shop'), resource('orders', true), resource('runner')]],
  [[resource('team'), resource('shop', false, true), resource('billing'), resource('sales', false, true)]],
];
const RUNS = { numRuns: EXAMPLES.length + casesOf(60), seed: 46, examples: EXAMPLES, endOnFailure: true };

it('destroy, --prune and a clean-up leave the same resources', { timeout: 600_000 }, async () => {
  const agree = async (stack: readonly Resource[]) => {
    const cloud = await built(stack);
    const rewind = cloud.savepoint();
    const left: Record<string, readonly string[]> = {};
    for (const [way, remove] of Object.entries(WAYS)) {
      await remove(cloud);
      left[way] = await survivors(cloud);
      rewind();
    }
    await cloud.close();
    const { destroy = [], '--prune': pruned = [], 'clean-up': cleaned = [] } = left;
    const isWaived = (name: string) => name === 'billing' && hasDeclaredPayer(stack) && !pruned.includes(name);
    const afterCleanUp = hasDeclaredShield(stack) ? cleaned : destroy.filter((name) => !isWaived(name));
    const revoked = afterCleanUp.includes('viewer') && !pruned.includes('viewer') ? goingWithRole(stack) : [];
    const afterPrune = afterCleanUp.filter((name) => pruned.includes(name) || !revoked.includes(name));
    expect(left).toEqual({ destroy, 'destroy --prune': destroy, '--prune': afterPrune, 'clean-up': afterCleanUp });
    expect(destroy).toEqual(expect.arrayContaining([...cleaned]));
    const untouchable = stack.filter(({ protect, stays }) => protect === true || stays).map(({ name }) => name);
    expect(pruned).toEqual(expect.arrayContaining(untouchable.flatMap((name) => [name, ...containersOf(name)])));
  };
  await fc.assert(fc.property(stacks, agree), RUNS);
});

it('a delete step and a replacement keep what nobody waives', { timeout: 600_000 }, async () => {
  const agree = async (stack: readonly Resource[]) => {
    const cloud = await built(stack);
    const destroyed = (await cloud.json('destroy', 'playbook.yaml')).steps;
    for (const { name } of stack) {
      const removal = KINDS[name]?.removal;
      if (removal === undefined) continue;
      const going = stack.filter((one) => [one.name, ...containersOf(one.name)].includes(name));
      declarePlaybook(cloud, 'removal', [removal]);
      declarePlaybook(cloud, 'playbook', []);
      const [step] = (await cloud.planOf('removal.yaml')).plan.steps;
      const isKept = going.some(({ protect, stays }) => protect === true || stays);
      expect({ name, isHeld: step?.held != null }).toEqual({ name, isHeld: isKept });

      if (going.some(({ stays }) => stays) || hasDeclaredShield(stack)) continue;
      declarePlaybook(cloud, 'playbook', stepsOf(stack.filter(({ stays }) => !stays)));
      const { plan } = await cloud.planOf('playbook.yaml', '--replace', name);
      const isReplaced = plan.steps.some(({ change }) => change === 'replace');
      const { held } = destroyed.find(({ address }: { address: string }) => address === name);
      // A replacement leaves the containers alone, so their default protection does not reach the resource.
      if (isReplaced && !/^kept with/.test(held ?? '')) expect({ name, held }).toEqual({ name, held: null });
    }
    await cloud.close();
  };
  await fc.assert(fc.property(stacks, agree), RUNS);
});

// Only Yandex Cloud has rollbacks. The network is never protected, because a rollback waives a container's protection.
const PARTS = yandex.only(yandex.EVERYTHING, 'gateway', 'routes', 'sub', 'account', 'editor', 'logs');
const protections = fc.array(fc.constantFrom(false, false, false, undefined, true), { minLength: 6, maxLength: 6 });

it('a rollback, destroy and prunes leave the same Yandex resources', { timeout: 600_000 }, async () => {
  const agree = async (protects: readonly (boolean | undefined)[]) => {
    const parts = Object.entries(PARTS).map(([name, [type, input]], at) => [
      name,
      [type, input, { protect: protects[at] }],
    ]);
    const steps: yandex.Steps = { ...yandex.only(yandex.EVERYTHING, 'net'), ...Object.fromEntries(parts) };
    const rolledBack = await yandex.openYcWithKnobs();
    const last = ['lockbox.secret', { name: 'last' }, { depends_on: Object.keys(steps) }] as const;
    yandex.declareServices(rolledBack, { ...steps, last });
    rolledBack.fake.addFaults({ match: 'lockbox secret create', action: { kind: 'fail', failure: 'unknown_flag' } });
    expect(stepAt((await rolledBack.converge()).report, 'last').outcome).toBe('failed');
    const destroyed = await yandex.openServices(steps);
    await yandex.destroy(destroyed);
    const pruned = await yandex.openServices(steps);
    yandex.declareServices(pruned, { last: ['lockbox.secret', { name: 'last' }, { enabled: false }] });
    await pruned.apply((await pruned.plan('--prune')).plan.digest, '--prune');
    const left = yandex.census(destroyed);
    expect({ rollback: yandex.census(rolledBack), prune: yandex.census(pruned) }).toEqual({
      rollback: left,
      prune: left,
    });
  };
  await fc.assert(fc.property(protections, agree), { numRuns: 2 + casesOf(20), seed: 46, endOnFailure: true });
});
