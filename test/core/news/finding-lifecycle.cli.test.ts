// Plays seeded nights on the emulator, and holds what the job tells against a model of the cloud.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { openNights, openNightsOf } from '../../support/ci/nights.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { adopt, byHand, openShop } from '../../support/scenes/watching.ts';
import { casesOf } from '../../support/soak.ts';

const BUCKETS = ['acme-one', 'acme-two'];
const NIGHTS = 24;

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
  isLocked = false;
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

  store(): void {
    const labelsOf = (id: string) => Object.fromEntries(this.of(id).map(({ key, recorded }) => [key, recorded]));
    const buckets = BUCKETS.map((id) =>
      stored(`storage_bucket.${id}`, { id, project: 'acme-shop', labels: labelsOf(id) }),
    );
    this.cloud.writeText('tf/a.tfstate', stateOf(buckets));
  }

  lock(isLocked: boolean): void {
    this.isLocked = isLocked && this.hasState;
    if (this.isLocked) this.cloud.writeText('tf/a.tflock', '{}');
    else rmSync(join(this.cloud.folder, 'tf/a.tflock'), { force: true });
  }

  async play(draw: number, field: Field): Promise<void> {
    const change = () => this.write('ann', field);
    const undo = (one: Field) => this.write('bob', one, one.recorded);
    const undoAll = async () => {
      for (const one of this.of(field.bucket)) await undo(one);
    };
    const startApply = async () => {
      this.lock(true);
      if (this.hasState) await this.write('terraform', field);
    };
    const accept = () => this.accept(field.bucket);
    const events = [change, change, () => undo(field), undoAll, accept, startApply, () => this.lock(false), () => {}];
    await events[draw % events.length]?.();
  }
}

const valuesOf = (findings: readonly Field[]) =>
  findings.map(({ key, recorded, live }) => key + recorded + live).join();

/** What people have seen of one bucket. */
class Observer {
  findings: readonly Finding[] = [];
  /** A change of last night may have waited. */
  #mayBeLate = false;
  /** The findings as people last heard of them, or as they stood when they were undone. */
  #heard: readonly Finding[] = [];

  /** Checks a night on which the bucket was read. Returns whether a finding has ended, and its value is not back. */
  check(world: World, bucket: string, told: string): boolean {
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
    const differs = now.length > 0 && valuesOf(now) !== valuesOf(this.#heard);
    const isMentioned = told.includes(`b/${bucket}`) || told.includes(`"${bucket}"`);
    const mayWait = world.isLocked && world.applied.has(bucket);
    if (differs && mayWait && !this.#mayBeLate && now.every(({ isTold, nights }) => isTold || nights === 1))
      expect(
        now.filter(({ nights }) => nights === 1).some(({ isTold }) => isTold),
        'a running apply waits',
      ).toBe(false);
    const waits = differs && mayWait && !isMentioned;
    if (!waits) expect(isMentioned, `${bucket} is told if, and only if, it is news`).toBe(differs || kept.length > 0);
    if (!waits && kept.length > 0) expect(told).toContain('not undone');
    const isStored = this.#heard.some((one) =>
      now.some(({ key, recorded }) => key === one.key && recorded !== one.recorded),
    );
    [this.findings, this.#mayBeLate, this.#heard] = [now, waits, waits ? this.#heard : now];
    return !waits && (isStored || ended.some((one) => liveOf(one) !== one.recorded));
  }
}

const seeds = Array.from({ length: casesOf(30) }, (_, seed) => seed);

test.each(seeds.flatMap((seed) => [true, false].map((hasState) => ({ seed, hasState }))))(
  'each change is told once, and only an undone one is gone: %o',
  async ({ seed, hasState }) => {
    let draws = 0;
    const draw = () => Number.parseInt(sha256Hex(`${seed} ${hasState} ${draws++}`).slice(0, 6), 16);
    const input = { project: 'acme-shop', labels: { a: 'v0x', b: 'v0x' } };
    const cloud = await openShop(BUCKETS.map((name) => google(name, 'storage.buckets.ensure', { name, ...input })));
    const world = new World(cloud, hasState);
    const { forge, night, log } = await (hasState ? openNights : openNightsOf)(seed % 2 ? 'gitlab' : 'github', cloud);
    const observers = new Map(BUCKETS.map((bucket) => [bucket, new Observer()]));
    let [lastFailed, failedNights, hasOtherEnds] = ['', 0, false];
    for (let day = 0; day < NIGHTS; day++) {
      cloud.emulator.clearFaults();
      for (const field of world.fields.filter(() => draw() % 5 < 2)) await world.play(draw(), field);
      const failed = [...BUCKETS, lastFailed, lastFailed][draw() % 9] ?? '';
      [failedNights, lastFailed] = [failed === lastFailed ? failedNights + 1 : 1, failed];
      if (failed !== '') cloud.deny(`b/${failed}$`);
      const { told } = await night();
      for (const [bucket, observer] of [...observers].filter(([bucket]) => bucket !== failed))
        hasOtherEnds = observer.check(world, bucket, told.join()) || hasOtherEnds;
      const isNews = BUCKETS.some((bucket) => bucket !== failed && told.join().includes(bucket));
      if (!isNews && (failed === '' || failedNights !== 2)) expect(told).toEqual([]);
      if (log().includes('is gone')) expect(hasOtherEnds, 'gone means that each value is back').toBe(false);
      hasOtherEnds &&= forge.issues.some(({ isOpen }) => isOpen);
    }
    expect(forge.issues.length + forge.issueComments.length).toBeGreaterThan(3);
  },
  60_000,
);
