// Provokes a refusal, and does what its hint says. Two hints must lead to a plan that applies, and that deletes only
// what they named.
import { describe, expect, it } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { FOLDER, openYcCloudInside, YcCloud } from '../../support/cloud/yandex.ts';
import { expectExit } from '../../support/program/cli-process.ts';
import { EVERYTHING, stored } from '../../support/yandex-services/steps.ts';

type Keys = Record<string, unknown>;
type Steps = Record<string, Keys & { input?: Keys }>;

interface Finding {
  readonly severity: string;
  readonly address: string | null;
  readonly hint: string | null;
}

class Person {
  steps: Steps = {};
  applied: Steps = {};
  flags: string[] = [];
  /** The steps whose resources the applies have deleted. */
  deleted: string[] = [];
  readonly cloud: AnyCloud;
  readonly defaults: Keys;

  constructor(cloud: AnyCloud, defaults: Keys) {
    this.cloud = cloud;
    this.defaults = { ...defaults, stack: 'shop', reconcile: 'enforce' };
  }

  edit(name: string, input: Keys, keys: Keys = {}): void {
    const step = this.steps[name];
    this.steps = { ...this.steps, [name]: { ...step, ...keys, input: { ...step?.input, ...input } } };
  }

  async apply(steps = this.steps, ...flags: string[]): Promise<void> {
    this.#write(steps);
    const report = await this.cloud.confirm('apply playbook.yaml', ...flags);
    for (const { address, change, held } of report.steps) {
      const pruned = report.undeclared.find(({ urn }: Keys) => urn === address);
      if (held === null && ['delete', 'replace'].includes(change)) this.deleted.push(pruned?.step ?? address);
    }
    this.applied = steps;
  }

  async start(steps: Steps): Promise<void> {
    this.steps = steps;
    await this.apply();
  }

  /** Runs a command of a hint as it is printed, and confirms it. */
  async run(command: string): Promise<void> {
    const [program, ...words] = command.replaceAll("'", '').split(' ');
    if (program === 'infra') await this.cloud.confirm(words.join(' '));
    else if (this.cloud instanceof YcCloud) await this.cloud.yc(...words.slice(0, words.indexOf('--folder-id')));
  }

  /** The first hint of a step that is blocked or held, or of a plan that fails. */
  async refusal(): Promise<Finding | undefined> {
    this.#write(this.steps);
    const { steps = [], diagnostics } = await this.cloud.json('plan playbook.yaml', ...this.flags);
    const stopped = steps.filter(({ change, held }: Keys) => change === 'blocked' || held !== null);
    const found: Finding[] = steps.length === 0 ? diagnostics : stopped.flatMap((step: Keys) => step['diagnostics']);
    return found.find(({ severity, hint }) => severity !== 'note' && hint !== null);
  }

  #write(steps: Steps): void {
    const workflow = Object.entries(steps).map(([step, keys]) => ({ step, ...keys }));
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: this.defaults, workflow };
    this.cloud.writeText('playbook.yaml', JSON.stringify(playbook));
  }
}

type Way = (
  person: Person,
  found: { readonly words: readonly string[]; readonly step: string; readonly hint: string },
) => unknown;

const respell = (person: Person, from: string, to = '') => {
  person.steps = JSON.parse(JSON.stringify(person.steps).replace(from, to));
};

/** What a person does on reading these words. The first that a hint has counts. */
const WAYS: readonly (readonly [RegExp, Way])[] = [
  [
    /plan with (--(?:replace|take-over) \w+(?: --include-found)?)/,
    (person, { words }) => person.flags.push(...String(words[0]).split(' ')),
  ],
  [/name the step after --replace/, (person, { step }) => person.flags.push('--replace', step)],
  [
    /Apply with (--take-over .*) first/,
    (person, { words }) => person.apply(person.applied, ...String(words[0]).split(' ')),
  ],
  [
    /Apply protect: false to|Turn (\w+) off.*protect: false/,
    async (person, { step, words: [guard] }) => {
      const [off, live] = [guard ? { [guard]: false } : {}, person.applied[step]];
      person.edit(step, off, { protect: false });
      await person.apply({ ...person.applied, [step]: { ...live, protect: false, input: { ...live?.input, ...off } } });
    },
  ],
  [
    /another (?:name|logical_id).*--prune/,
    (person, { step, hint }) => {
      person.edit(
        step,
        hint.includes('another name') ? { name: 'second' } : {},
        hint.includes('logical_id') ? { logical_id: 'second' } : {},
      );
      person.flags = ['--prune'];
    },
  ],
  [
    /Step (\w+) now means another resource.*in a new step/,
    (person, { words: [step = ''], hint }) => {
      const old = { ...person.applied[step], protect: false, ...(hint.includes('logical_id') && { logical_id: step }) };
      return person.apply({ ...person.steps, old });
    },
  ],
  [
    /\binfra (?:forget|adopt) /,
    async (person, { step, hint }) => {
      if (hint.includes('with protect: false')) person.edit(step, {}, { protect: false });
      await person.refusal();
      for (const [command] of hint.matchAll(/\b(?:infra (?:forget|adopt)|yc) [^`)]+/g)) await person.run(command);
    },
  ],
  [/allow_restart: true/, (person, { step }) => person.edit(step, {}, { allow_restart: true })],
  [/call it (secret_(\w+))/, (person, { words: [to, from = ''] }) => respell(person, from, to)],
  [/did you mean "(resource\.(\w+))"/, (person, { words: [to, from] }) => respell(person, `.${from} `, `.${to} `)],
];

interface Scene {
  readonly provoke: (person: Person) => Promise<unknown>;
  readonly hints: number;
  readonly deletes?: readonly string[];
}

async function follow(person: Person, { provoke, hints, deletes = [] }: Scene): Promise<void> {
  await provoke(person);
  const followed: string[] = [];
  for (let found = await person.refusal(); found !== undefined; found = await person.refusal()) {
    const hint = found.hint ?? '';
    followed.push(hint);
    const [pattern, way] = WAYS.find(([words]) => words.test(hint)) ?? [];
    if (way === undefined || followed.length > 2) throw new Error(`These hints lead nowhere:\n${followed.join('\n')}`);
    await way(person, { words: pattern?.exec(hint)?.slice(1) ?? [], step: found.address ?? '', hint });
  }
  expect(followed, followed.join('\n')).toHaveLength(hints);
  await person.apply(person.steps, ...person.flags);
  expect(person.deleted).toEqual(deletes);
  expectExit(await person.cloud.plan('--detailed-exitcode'), 0);
}

/** Applies the steps, and then edits the one named `it`. */
function edited(steps: Steps, input: Keys, between?: (person: Person) => unknown): Scene['provoke'] {
  return async (person) => {
    await person.start(steps);
    await between?.(person);
    person.edit('it', input);
  };
}

const forget = (person: Person) => person.run('infra forget it');
const onlyFind = (person: Person) => forget(person).then(() => person.apply());
const replacing = (person: Person) => person.flags.push('--replace', 'it');

/** `plain` and `store` are steps without and with data, each with an edit of an immutable field. */
function onBothClouds(plain: [Steps, Keys], store: [Steps, Keys], renaming: Keys): Record<string, Scene> {
  const deletes = ['it'];
  return {
    'an immutable field': { provoke: edited(...plain), hints: 1, deletes },
    'an immutable field of a store': { provoke: edited(...store), hints: 2, deletes },
    'an immutable field of an unowned store': { provoke: edited(...store, forget), hints: 2, deletes },
    'an immutable field of a found resource': { provoke: edited(...plain, onlyFind), hints: 1, deletes },
    'an immutable field of a found store': { provoke: edited(...store, onlyFind), hints: 2, deletes },
    'the replacement of an unowned resource': {
      provoke: edited(...plain, (person) => forget(person).then(() => replacing(person))),
      hints: 1,
      deletes,
    },
    'the prune of a found resource': {
      provoke: async (person) => {
        await person.start(plain[0]);
        await onlyFind(person);
        Object.assign(person, { steps: { other: store[0]['it'] }, flags: ['--prune'] });
      },
      hints: 1,
    },
    'the former store of a step': {
      provoke: edited(store[0], { name: 'acme-second' }, (person) => {
        person.edit('it', {}, renaming);
        person.flags.push('--prune');
      }),
      hints: 1,
      deletes: ['old'],
    },
  };
}

describe('on Google', () => {
  const step = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `google.${kind}.ensure`, input, ...keys });
  const address = { it: step('compute.addresses', { name: 'front', networkTier: 'PREMIUM' }) };
  const tier = { networkTier: 'STANDARD' };
  const bucket = { it: step('storage.buckets', { name: 'acme-files', location: 'EU' }) };
  const machine = {
    machineType: 'e2-small',
    disks: [{ boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/debian-12' } }],
  };
  const used = (keys: Keys = {}) => ({
    it: step('compute.instanceTemplates', { name: 'first', properties: machine }, keys),
    group: step('compute.instanceGroupManagers', {
      name: 'web',
      baseInstanceName: 'web',
      targetSize: 0,
      instanceTemplate: '{{ steps.it.resource.selfLink }}',
    }),
  });
  const larger = { properties: { ...machine, machineType: 'e2-medium' } };
  const asBlog = (person: Person) => Object.assign(person.defaults, { stack: 'blog' });
  const written = (steps: Steps) => async (person: Person) => Object.assign(person, { steps });
  const scenes: Record<string, Scene> = {
    ...onBothClouds([address, tier], [bucket, { location: 'US' }], {}),
    'an immutable field of a resource in use': { provoke: edited(used(), larger), hints: 1, deletes: ['it'] },
    'the replacement of a protected resource in use': {
      provoke: edited(used({ protect: true }), larger, replacing),
      hints: 2,
      deletes: ['old'],
    },
    'an immutable field of a shared resource': {
      provoke: edited(address, tier, (person) => asBlog(person) && person.apply()),
      hints: 2,
      deletes: ['it'],
    },
    "an immutable field under the cloud's own protection": {
      provoke: edited(
        {
          it: step(
            'compute.instances',
            { name: 'web', ...machine, hostname: 'a.example', deletionProtection: true },
            { protect: true },
          ),
        },
        { hostname: 'b.example' },
      ),
      hints: 2,
      deletes: ['it'],
    },
    "another stack's resource": {
      provoke: edited(
        bucket,
        { labels: { team: 'blog' } },
        (person) => asBlog(person) && person.cloud.writeText('infra.yaml', 'exclusive: true'),
      ),
      hints: 1,
    },
    'a Spot machine that becomes standard': {
      provoke: edited(
        { it: step('compute.instances', { name: 'web', ...machine, scheduling: { provisioningModel: 'SPOT' } }) },
        { scheduling: { provisioningModel: 'STANDARD' } },
      ),
      hints: 1,
    },
    'a variable that is named like a password': {
      provoke: written({
        login: step('secretmanager.secrets', { name: 'login', replication: { automatic: {} } }),
        app: { use: 'infra/run-service', with: { image: 'acme/app', env_from: { DB_PASSWORD: 'login' } } },
      }),
      hints: 1,
    },
    "a field outside a result's resource": {
      provoke: written({
        web: step('run.services', { name: 'web', template: { containers: [{ image: 'acme/app' }] } }),
        it: step('compute.addresses', { name: 'front', description: '{{ steps.web.uri }}' }),
      }),
      hints: 1,
    },
  };

  it.each(Object.entries(scenes))('%s', async (_, scene) => {
    const cloud = await openProject();
    const place = { project: 'acme-logs', region: 'europe-west1', zone: 'europe-west1-b' };
    await follow(new Person(cloud, { ...cloud.defaults, ...place, poll: { interval_ms: 1 } }), scene);
  });
});

describe('on Yandex', () => {
  const step = (kind: string, input: Keys) => ({ action: `yandex.${kind}.ensure`, input });
  const stock = (name: string, input: Keys = {}) =>
    step(EVERYTHING[name]?.[0] ?? '', { ...EVERYTHING[name]?.[1], ...input });
  const stocks = (...names: string[]) => Object.fromEntries(names.map((name) => [name, stock(name)]));
  const network = { net: stock('net'), sub: stock('sub', { route_table_dependency: undefined }) };
  const group = (name: string) =>
    step('vpc.security_group', {
      name,
      network_dependency: 'net',
      rules: [{ direction: 'ingress', protocol: 'any', cidr: '10.0.0.0/8' }],
    });
  const nodes = {
    ...network,
    ...stocks('account', 'editor', 'k8s'),
    a: group('first'),
    b: group('second'),
    it: stock('nodes', { security_group_dependency: 'a' }),
  };

  /** A restore makes a second cluster, with the users and databases of the first. */
  async function restore(person: Person): Promise<void> {
    const { cloud } = person;
    if (!(cloud instanceof YcCloud)) throw new TypeError('this scene is for Yandex');
    await person.start({ ...network, ...stocks('pg', 'db'), owner: stock('owner', { password: undefined }) });
    const creates = cloud.fake
      .commands()
      .filter(({ argv }) => argv[0] === 'managed-postgresql' && argv[2] === 'create');
    const idOf = (name: string) =>
      stored(cloud, 'managed-postgresql cluster').find(({ row }) => row['name'] === name)?.id ?? '';
    for (const { argv } of creates) {
      const line = argv
        .join(' ')
        .replace(/ --labels \S+| --async.*/g, '')
        .replace('--name pg', '--name restored');
      await cloud.yc(...line.replace(idOf('pg'), idOf('restored')).split(' '));
    }
    person.edit('pg', { name: 'restored' }, { resource_id: idOf('restored') });
  }

  const scenes: Record<string, Scene> = {
    ...onBothClouds(
      [{ it: stock('tls') }, { domains: ['blog.example.com'] }],
      [{ it: stock('registry') }, { registry_kind: 'npm' }],
      { logical_id: 'second' },
    ),
    "a grant's role": {
      provoke: edited({ account: stock('account'), it: stock('editor') }, { role: 'viewer' }),
      hints: 1,
      deletes: ['it'],
    },
    "a node group's security group": { provoke: edited(nodes, { security_group_dependency: 'b' }), hints: 0 },
    "a node group's type of scaling": {
      provoke: edited(nodes, { fixed_size: undefined, auto_scale: { min: 1, max: 2, initial: 1 } }),
      hints: 1,
      deletes: ['it'],
    },
    'a restored cluster': { provoke: restore, hints: 1 },
    'a restored cluster, once the old one is forgotten': {
      provoke: (person) => restore(person).then(() => person.run('infra forget pg')),
      hints: 1,
    },
  };

  it.each(Object.entries(scenes))('%s', async (_, scene) => {
    const access = {
      auth: { type: 'yc_profile' },
      settings: { folder_id: FOLDER },
      identity: { project: 'acme', owner: 'platform' },
    };
    await follow(new Person(await openYcCloudInside(), { provider: 'yandex', ...access }), scene);
  });
});
