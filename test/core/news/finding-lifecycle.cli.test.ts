// Plays seeded nights on the emulator, and holds what the job tells against a model of the cloud.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { openNights, openNightsOf } from '../../support/ci/nights.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { respond } from '../../support/cloud/responses.ts';
import { grant, setPolicy, topic } from '../../support/scenes/terraform-shop.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { adopt, byHand, FIREWALL, openShop, SHOP } from '../../support/scenes/watching.ts';
import { casesOf } from '../../support/soak.ts';

const BUCKETS = ['acme-one', 'acme-two'];
const [TOPIC, SECRET] = [`${SHOP}/topics/orders`, `${SHOP}/secrets/key`];
const VIEWER = { role: 'roles/viewer', member: 'user:eve@acme.example' };
const NIGHTS = 24;

/** By the words with which a post names each subject: the path of its read. */
const READS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(BUCKETS.map((bucket) => [bucket, `b/${bucket}$`])),
  'topics/orders': 'topics/orders$',
  'secrets/key': 'secrets/key:getIamPolicy',
};

function stepsOf(labelsOf: (bucket: string) => object) {
  return [
    ...BUCKETS.map((name) =>
      google(name, 'storage.buckets.ensure', { name, project: 'acme-shop', location: 'US', labels: labelsOf(name) }),
    ),
    google('orders', 'pubsub.topics.ensure', { name: TOPIC }),
    google('key', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } }),
  ];
}

/** A change without a value: the topic's deletion, or the grant on the secret. */
interface Switch {
  readonly name: string;
  position: 'original' | 'changed' | 'accepted';
  /** How often `infra apply` has made the resource again. */
  remakes: number;
}

/** A label of a bucket. No value is used twice, so a post that has a value tells of that change. */
interface Field {
  readonly bucket: string;
  readonly key: string;
  live: string;
  recorded: string;
}

interface Finding extends Readonly<Field> {
  /** The nights on which the job has read it. */
  nights: number;
  isTold: boolean;
}

class World {
  readonly fields: readonly Field[] = BUCKETS.flatMap((bucket) =>
    ['a', 'b'].map((key) => ({ bucket, key, live: 'v0x', recorded: 'v0x' })),
  );
  readonly deletion: Switch = { name: 'topics/orders', position: 'original', remakes: 0 };
  readonly grant: Switch = { name: 'secrets/key', position: 'original', remakes: 0 };
  readonly switches = [this.deletion, this.grant];
  isLocked = false;
  /** The bucket of each write by a person. */
  readonly byPeople: string[] = [];
  /** The buckets whose last write is Terraform's. */
  readonly applied = new Set<string>();
  readonly cloud: Cloud;
  readonly hasState: boolean;
  #values = 0;

  constructor(cloud: Cloud, hasState: boolean) {
    this.cloud = cloud;
    this.hasState = hasState;
    this.store();
  }

  of(bucket: string): readonly Field[] {
    return this.fields.filter((field) => field.bucket === bucket);
  }

  async write(person: string, field: Field, value = `v${++this.#values}x`): Promise<void> {
    field.live = value;
    if (person !== 'terraform') this.byPeople.push(field.bucket);
    this.applied[person === 'terraform' ? 'add' : 'delete'](field.bucket);
    await byHand(this.cloud, person, `PATCH storage storage/v1/b/${field.bucket}`, { labels: { [field.key]: value } });
  }

  /** A refresh of the state, or an adoption. */
  async accept(bucket: string): Promise<void> {
    if (this.of(bucket).every(({ live, recorded }) => live === recorded)) return;
    for (const field of this.of(bucket)) field.recorded = field.live;
    if (this.hasState) this.store();
    else await adopt(this.cloud, `--target ${bucket}`);
  }

  labelsOf(bucket: string): object {
    return Object.fromEntries(this.of(bucket).map(({ key, recorded }) => [key, recorded]));
  }

  /** `infra apply`, with a playbook that has the adopted values. */
  async apply(bucket: string): Promise<void> {
    this.cloud.declare(stepsOf((one) => this.labelsOf(one)));
    await this.cloud.applied('--target', bucket);
    for (const field of this.of(bucket)) field.live = field.recorded;
  }

  /** Writes the state. Without one, an `ignore` entry accepts a switch. */
  store(): void {
    const [isDropped, isGranted] = [this.deletion.position === 'accepted', this.grant.position === 'accepted'];
    const ignored = [...(isDropped ? ['*topics/orders'] : []), ...(isGranted ? ['*eve@acme.example*'] : [])];
    const ignore = this.hasState ? [] : ignored.map((urn) => ({ urn, reason: 'agreed' }));
    this.cloud.writeText('infra.yaml', JSON.stringify({ ignore }));
    const buckets = BUCKETS.map((id) =>
      stored(`storage_bucket.${id}`, { id, project: 'acme-shop', labels: this.labelsOf(id) }),
    );
    const others = [
      stored('secret_manager_secret.key', { id: SECRET }),
      ...(isDropped ? [] : [topic('orders')]),
      ...(isGranted ? [grant('member', VIEWER)] : []),
    ];
    this.cloud.writeText('tf/a.tfstate', stateOf([...buckets, ...others]));
  }

  lock(isLocked: boolean): void {
    this.isLocked = isLocked && this.hasState;
    if (this.isLocked) this.cloud.writeText('tf/a.tflock', '{}');
    else rmSync(join(this.cloud.folder, 'tf/a.tflock'), { force: true });
  }

  async playDay(draw: () => number): Promise<void> {
    for (const field of this.fields.filter(() => draw() % 5 < 2)) await this.play(draw(), field);
    for (const one of this.switches.filter(() => draw() % 5 < 2)) await this.flip(draw(), one);
  }

  async play(draw: number, field: Field): Promise<void> {
    const change = () => this.write('ann', field);
    const undo = (one: Field) => this.write('bob', one, one.recorded);
    const undoAll = async () => {
      for (const one of this.of(field.bucket)) await undo(one);
    };
    const startApply = async () => {
      this.lock(true);
      await (this.hasState ? this.write('terraform', field) : this.apply(field.bucket));
    };
    const accept = () => this.accept(field.bucket);
    const events = [change, change, () => undo(field), undoAll, accept, startApply, () => this.lock(false), () => {}];
    await events[draw % events.length]?.();
  }

  /** A change is accepted, undone, or undone and made again. */
  async flip(draw: number, one: Switch): Promise<void> {
    const isChanged = one.position === 'changed';
    if (isChanged && draw % 3 === 0) one.position = 'accepted';
    else await this.#turn(one);
    if (isChanged && draw % 3 === 1) await this.#turn(one);
    this.store();
  }

  async #turn(one: Switch): Promise<void> {
    const isUndo = one.position !== 'original';
    one.position = isUndo ? 'original' : 'changed';
    this.store();
    if (one === this.grant)
      await setPolicy(this.cloud, ...(isUndo ? [] : [{ role: VIEWER.role, members: [VIEWER.member] }]));
    else if (!isUndo) await byHand(this.cloud, 'ann', `DELETE pubsub v1/${TOPIC}`);
    else if (this.hasState) await byHand(this.cloud, 'terraform', `PUT pubsub v1/${TOPIC}`);
    else {
      await this.cloud.applied('--target', 'orders');
      one.remakes += 1;
    }
  }
}

const valuesOf = (findings: readonly Field[]) =>
  findings.map(({ key, recorded, live }) => key + recorded + live).join();

interface Observer {
  readonly name: string;
  /** Checks a night on which the subject was read. Returns whether a finding has ended, and its value is not back. */
  check(world: World, told: string): boolean;
}

class SwitchObserver implements Observer {
  readonly name: string;
  readonly #now: Switch;
  #heard: Switch;

  constructor(now: Switch) {
    [this.name, this.#now, this.#heard] = [now.name, now, { ...now }];
  }

  check(_: World, told: string): boolean {
    const [heard, now] = [this.#heard, this.#now];
    const wasOpen = heard.position === 'changed';
    const isNew = now.position === 'changed' && (!wasOpen || now.remakes > heard.remakes);
    const isKept = wasOpen && now.position === 'accepted';
    expect(told.includes(this.name), `${this.name} is told if, and only if, it is news: ${told}`).toBe(isNew || isKept);
    if (isKept) expect(told).toContain('not undone');
    this.#heard = { ...now };
    return isKept;
  }
}

class BucketObserver implements Observer {
  readonly name: string;
  findings: readonly Finding[] = [];
  /** A change of last night may have waited. */
  #mayBeLate = false;
  /** The findings as people last heard of them, or as they stood when they were undone. */
  #heard: readonly Finding[] = [];
  /** How many writes by people the open findings have told. */
  #toldWrites = 0;

  constructor(name: string) {
    this.name = name;
  }

  check(world: World, told: string): boolean {
    const bucket = this.name;
    const fields = world.of(bucket);
    const now = fields
      .filter(({ live, recorded }) => live !== recorded)
      .map(
        (field) =>
          this.findings.find((one) => valuesOf([one]) === valuesOf([field])) ?? { ...field, nights: 0, isTold: false },
      );
    for (const finding of now) {
      finding.nights += 1;
      finding.isTold ||= told.includes(finding.live);
      expect(finding.isTold || finding.nights < 2, `${finding.live} is told within two nights`).toBe(true);
    }
    const ended = this.#heard.filter(({ key }) => !now.some((one) => one.key === key));
    const liveOf = ({ key }: Finding) => fields.find((field) => field.key === key)?.live;
    const kept = ended.filter((one) => liveOf(one) === one.live);
    const notBack = ended.filter((one) => liveOf(one) !== one.recorded);
    const differs = now.length > 0 && valuesOf(now) !== valuesOf(this.#heard);
    const isMentioned = told.includes(`b/${bucket}`) || told.includes(`"${bucket}"`);
    const writes = world.byPeople.filter((one) => one === bucket).length;
    const mayWait = world.isLocked && world.applied.has(bucket) && writes === this.#toldWrites;
    if (differs && mayWait && !this.#mayBeLate && now.every(({ isTold, nights }) => isTold || nights === 1))
      expect(
        now.filter(({ nights }) => nights === 1).some(({ isTold }) => isTold),
        'a running apply waits',
      ).toBe(false);
    const waits = differs && mayWait && !isMentioned;
    if (!waits)
      expect(isMentioned, `${bucket} is told if, and only if, it is news`).toBe(differs || notBack.length > 0);
    if (!waits && kept.length > 0) expect(told).toContain('not undone');
    const isStored = this.#heard.some((one) =>
      now.some(({ key, recorded }) => key === one.key && recorded !== one.recorded),
    );
    if (isMentioned) this.#toldWrites = writes;
    if (now.length === 0) this.#toldWrites = 0;
    [this.findings, this.#mayBeLate, this.#heard] = [now, waits, waits ? this.#heard : now];
    return !waits && (isStored || notBack.length > 0);
  }
}

const seeds = Array.from({ length: casesOf(30) }, (_, seed) => seed);

test.each(seeds.flatMap((seed) => [true, false].map((hasState) => ({ seed, hasState }))))(
  'each change is told once, and only an undone one is gone: %o',
  async ({ seed, hasState }) => {
    let draws = 0;
    const draw = () => Number.parseInt(sha256Hex(`${seed} ${hasState} ${draws++}`).slice(0, 6), 16);
    const cloud = await openShop(stepsOf(() => ({ a: 'v0x', b: 'v0x' })));
    const world = new World(cloud, hasState);
    const { forge, night, log } = await (hasState ? openNights : openNightsOf)(seed % 2 ? 'gitlab' : 'github', cloud);
    const observers: readonly Observer[] = [
      ...BUCKETS.map((bucket) => new BucketObserver(bucket)),
      ...world.switches.map((one) => new SwitchObserver(one)),
    ];
    let [lastFailed, failedNights, failedNightsOfGrant, hasOtherEnds] = ['', 0, 0, false];
    for (let day = 0; day < NIGHTS; day++) {
      cloud.emulator.clearFaults();
      await world.playDay(draw);
      const drawn = [...Object.keys(READS), lastFailed, lastFailed, lastFailed][draw() % 13] ?? '';
      // A resource that has left the state is not read, so no read of it can fail.
      const failed = hasState && drawn === world.deletion.name && world.deletion.position === 'accepted' ? '' : drawn;
      [failedNights, lastFailed] = [failed === lastFailed ? failedNights + 1 : 1, failed];
      // A grant that has entered the state is a resource, whose own failed reads count from then on.
      const isGrantUnread = hasState && failed === world.grant.name && world.grant.position === 'accepted';
      failedNightsOfGrant = isGrantUnread ? failedNightsOfGrant + 1 : 0;
      // A refused policy would also fail the job.
      if (failed === 'secrets/key') respond(cloud, READS[failed] ?? '', 400, { error: { code: 400, message: 'No.' } });
      else if (failed !== '') cloud.deny(READS[failed] ?? '');
      const { told } = await night();
      const read = observers.filter(({ name }) => name !== failed);
      for (const observer of read) hasOtherEnds = observer.check(world, told.join()) || hasOtherEnds;
      const isNews = read.some(({ name }) => told.join().includes(name));
      const isSecondFailure = failed !== '' && [failedNights, failedNightsOfGrant].includes(2);
      if (!isNews && !isSecondFailure) expect(told).toEqual([]);
      if (log().includes('is gone')) expect(hasOtherEnds, 'gone means that each value is back').toBe(false);
      hasOtherEnds &&= forge.issues.some(({ isOpen }) => isOpen);
    }
    expect(forge.issues.length + forge.issueComments.length).toBeGreaterThan(3);
  },
  60_000,
);

/** A field of a resource beside a state. Its values are numbered, and a list lacks its further element at 0. */
interface Varying {
  readonly name: string;
  readonly isHidden?: true;
  readonly call: string;
  fields(value: number): object;
  inState(value: number): object;
}

const SERVICES = `${SHOP}/locations/europe-west1/services`;
const withVariable = (value: number) => ({
  containers: [{ image: 'gcr.io/acme/web:1', env: [{ name: 'PAYMENTS', value: `https://pay${value}.example` }] }],
});
const rangesOf = (value: number) => [['10.0.0.0/8'], ['0.0.0.0/0'], ['0.0.0.0/0', '10.0.0.0/8']][value];
const networksOf = (value: number) => [
  { name: 'The office', value: '198.51.100.0/24' },
  ...(value === 0 ? [] : [{ name: value === 1 ? 'all' : 'just everybody', value: '0.0.0.0/0' }]),
];
const VARYING: readonly [Varying, Varying, Varying] = [
  {
    name: 'firewalls/ssh',
    call: `PATCH compute compute/v1/${FIREWALL}`,
    fields: (value) => ({ allowed: [{ IPProtocol: 'tcp' }], sourceRanges: rangesOf(value) }),
    inState: (value) =>
      stored('compute_firewall.ssh', { id: FIREWALL, allow: [{ protocol: 'tcp' }], source_ranges: rangesOf(value) }),
  },
  {
    name: 'services/web',
    isHidden: true,
    call: `PATCH run v2/${SERVICES}/web`,
    fields: (value) => ({ template: withVariable(value) }),
    inState: (value) => stored('cloud_run_v2_service.web', { id: `${SERVICES}/web`, template: [withVariable(value)] }),
  },
  {
    name: 'instances/main',
    call: `PATCH sqladmin v1/${SHOP}/instances/main`,
    fields: (value) => ({
      settings: { tier: 'db-f1-micro', ipConfiguration: { ipv4Enabled: true, authorizedNetworks: networksOf(value) } },
    }),
    inState: (value) =>
      stored('sql_database_instance.main', {
        id: 'main',
        name: 'main',
        project: 'acme-shop',
        settings: [
          { tier: 'db-f1-micro', ip_configuration: [{ ipv4_enabled: true, authorized_networks: networksOf(value) }] },
        ],
      }),
  },
];

test.each(seeds.slice(0, casesOf(10)))(
  'with third values, hidden values and named elements, only a value that is back ends untold: %i',
  async (seed) => {
    let draws = 0;
    const draw = (choices: number) => Number.parseInt(sha256Hex(`${seed} ${draws++}`).slice(0, 6), 16) % choices;
    const [ranges, variable, networks] = VARYING;
    const cloud = await openShop([
      google('ssh', 'compute.firewalls.ensure', { name: FIREWALL, ...ranges.fields(0) }),
      google('web', 'run.services.ensure', { name: `${SERVICES}/web`, ...variable.fields(0) }),
      google('main', 'sqladmin.instances.ensure', {
        name: `${SHOP}/instances/main`,
        databaseVersion: 'POSTGRES_15',
        ...networks.fields(0),
      }),
    ]);
    const { night } = await openNights('github', cloud);
    let fields = VARYING.map((field) => ({ ...field, live: 0, recorded: 0 }));
    const ends = new Set<string>();
    for (let day = 0; day < 2 * NIGHTS; day++) {
      const before = fields;
      fields = before.map((field) => {
        const live = draw(3);
        const isRefreshed = field.live !== field.recorded && draw(3) > 0;
        return { ...field, live, recorded: isRefreshed ? live : field.recorded };
      });
      for (const field of fields) await byHand(cloud, 'ann', field.call, field.fields(field.live));
      cloud.writeText('tf/a.tfstate', stateOf(fields.map((field) => field.inState(field.recorded))));
      const told = (await night()).told.join();
      const notUndone = /not undone \(.*?The change was/s.exec(told)?.[0] ?? '';
      for (const [at, was] of before.entries()) {
        const { name, isHidden, live, recorded } = fields[at] ?? was;
        const story = `${name} went from ${was.recorded} to ${was.live}, and is ${live}: ${told}`;
        const isTold = told.includes(name);
        if (was.live === was.recorded) expect(isTold, story).toBe(live !== recorded);
        if (was.live === was.recorded || live !== recorded) continue;
        const isBack = live === was.recorded;
        ends.add(`${name} ${isBack} ${live === was.live}`);
        const isProvable = !isHidden && !(name === networks.name && live === 2);
        if (isBack) expect(isProvable ? told : notUndone, story).not.toContain(name);
        else expect(isProvable && live === was.live ? notUndone : told, story).toContain(name);
      }
    }
    expect(ends.size, 'most fields were undone, stored, and given a third value').toBeGreaterThan(6);
  },
  60_000,
);
