// A long apply reads before each create again, but a group's new members share a list. A rival may come in between.

import { writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { FRESH_MS } from '../../../../../src/apply/execution-state.ts';
import type { FaultAction } from '../../../../../src/emulator/google/options.ts';
import { Cloud, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { hurriedTiming } from '../../../../support/fake-clock.ts';
import { infraInside } from '../../../../support/program/cli-host.ts';

const COUNT = 8;
const LAST = COUNT - 1;
const NUMBERS = [...Array(COUNT).keys()];
const keyOf = (index: number) => ({ preferredMemberKey: { id: `person-${index}@acme.example` } });
const REPLICATED = { replication: { automatic: {} } };

const TOPICS = {
  collection: 'topics',
  method: 'PUT',
  steps: NUMBERS.map((at) => google(`it_${at}`, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/topic-${at}` })),
  createLast: (cloud: Cloud, fields = {}) => cloud.outOfBand('PUT', `/v1/${PROJECT}/topics/topic-${LAST}`, fields),
};

const SECRETS = {
  collection: 'secrets',
  method: 'POST',
  steps: NUMBERS.map((at) =>
    google(`it_${at}`, 'secretmanager.secrets.ensure', { name: `${PROJECT}/secrets/secret-${at}`, ...REPLICATED }),
  ),
  createLast: (cloud: Cloud, fields = {}) =>
    cloud.outOfBand('POST', `/v1/${PROJECT}/secrets?secretId=secret-${LAST}`, { ...REPLICATED, ...fields }),
};

const MEMBERS = {
  collection: 'memberships',
  method: 'POST',
  steps: [
    google('staff', 'cloudidentity.groups.ensure', {
      parent: 'customers/C01',
      groupKey: { id: 'staff@acme.example' },
      labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
    }),
    ...NUMBERS.map((at) =>
      google(`it_${at}`, 'cloudidentity.groups.memberships.ensure', {
        parent: '{{ steps.staff.resource.name }}',
        roles: [{ name: 'MEMBER' }],
        ...keyOf(at),
      }),
    ),
  ],
  createLast: (cloud: Cloud, fields = {}) => {
    const path = cloud.emulator.requests.at(-1)?.path ?? '';
    return cloud.outOfBand('POST', path, { ...keyOf(LAST), ...fields }, 'cloudidentity');
  },
};

interface Scene {
  /** The fields of a rival's resource. It takes the last step's name, while the run sends its `during`th create. */
  readonly rival?: { readonly during: number; readonly fields?: object };
  /** Meets the last step's first create. */
  readonly fault?: FaultAction;
  /** By how much this machine's clock is ahead of the cloud's. */
  readonly aheadMs?: number;
}

/** The earlier reads grow old during this create. */
const BEFORE_LIST = 1;
const AFTER_LIST = 3;
const RETRY = COUNT + 1;
const LOST: FaultAction = { kind: 'resetAfter' };

/** Applies the steps one by one. */
async function applySlowly({ collection, method, steps, createLast }: typeof TOPICS, scene: Scene = {}) {
  const { rival, fault, aheadMs = 0 } = scene;
  let now = Date.now();
  // The emulator calls this for a delay, whose length here is the number of the create.
  const sleep = async (nth: number) => {
    if (nth === BEFORE_LIST) now += FRESH_MS + 1;
    if (nth === rival?.during) await createLast(cloud, rival.fields).then(() => pause(5));
  };
  const { emulator } = await openProject(0, { now: () => Date.now() - aheadMs, sleep });
  const timing = hurriedTiming();
  const cloud: Cloud = new Cloud(emulator, (argv, options) =>
    infraInside(argv, { ...options, now: () => now, timing }),
  );
  cloud.declare(steps, { protect: false });
  const { digest } = (await cloud.plan()).plan;
  const creates = { method, path: `/${collection}` };
  for (const nth of new Set([BEFORE_LIST, rival?.during ?? BEFORE_LIST]))
    emulator.addFault({ ...creates, nth, action: { kind: 'delay', delayMs: nth } });
  const rivalsFirst = rival !== undefined && rival.during < COUNT ? 1 : 0;
  if (fault) emulator.addFault({ ...creates, nth: COUNT + rivalsFirst, action: fault });
  cloud.resetRequests();
  const { report } = await cloud.apply(digest, '--parallelism', '1');
  return { cloud, last: stepAt(report, `it_${LAST}`) };
}

/** Cuts the log after its last intent, as a kill would. */
function loseLastOutcome({ rows, logFile }: Cloud): void {
  const lines = rows.map((row) => `${JSON.stringify(row)}\n`);
  const intent = lines.findLastIndex((line) => line.includes('"operation":"create"'));
  expect(intent).toBeGreaterThan(0);
  writeFileSync(logFile, lines.slice(0, intent + 1).join(''));
}

/** Whether the stack, once it has converged, would delete the last step's resource. */
async function ownsLast(cloud: Cloud): Promise<boolean> {
  expectExit(await cloud.converge(), 0);
  const { steps } = await cloud.json('destroy playbook.yaml --target', `it_${LAST}`);
  return steps.some(({ change, held }: { change: string; held: unknown }) => change === 'delete' && held === null);
}

describe.each([
  { ...TOPICS, lists: 0, readsBefore: COUNT - 1 },
  { ...SECRETS, lists: 0, readsBefore: COUNT - 1 },
  { ...MEMBERS, lists: 1, readsBefore: 0 },
])('a long apply of $collection', (kind) => {
  it(`sends ${kind.lists} further lists, and ${kind.readsBefore} reads before a create`, async () => {
    const { cloud } = await applySlowly(kind);
    const first = cloud.requests.findIndex((one) => one.startsWith(kind.method) && one.includes(kind.collection));
    const reads = cloud.requests.slice(first).filter((one) => one.startsWith('GET') && one.includes(kind.collection));
    expect(reads.filter((one) => one.endsWith(kind.collection))).toHaveLength(kind.lists);
    // So few creates are each confirmed by a read.
    expect(reads).toHaveLength(COUNT + kind.lists + kind.readsBefore);
  });

  it('owns its resource after a lost response', async () => {
    const { cloud, last } = await applySlowly(kind, { fault: LOST });
    expect([last.outcome, await ownsLast(cloud)]).toEqual(['changed', true]);
  });

  it('owns its resource after a crash', async () => {
    const { cloud } = await applySlowly(kind);
    loseLastOutcome(cloud);
    expect(await ownsLast(cloud)).toBe(true);
  });

  it('sends no create for an identical resource that the new read shows, so no crash can claim it', async () => {
    const { cloud } = await applySlowly(kind, { rival: { during: BEFORE_LIST }, fault: LOST });
    expect(JSON.stringify(cloud.emulator.requests.filter(({ method }) => method !== 'GET'))).not.toMatch(
      new RegExp(`(topic|secret|person)-${LAST}`),
    );
    loseLastOutcome(cloud);
    expect(await ownsLast(cloud)).toBe(false);
  });

  it('does not own an identical resource that came after the last list', async () => {
    const { cloud } = await applySlowly(kind, { rival: { during: AFTER_LIST } });
    expect(await ownsLast(cloud)).toBe(false);
  });
});

it("a long apply owns a secret whose response was lost, though its clock is ahead of the cloud's", async () => {
  const { cloud, last } = await applySlowly(SECRETS, { fault: LOST, aheadMs: 3000 });
  expect([last.outcome, await ownsLast(cloud)]).toEqual(['changed', true]);
});

describe("a rival's resource that came after the last list is not owned", () => {
  const labelled = { labels: { team: 'theirs' } };
  const manager = { roles: [{ name: 'MEMBER' }, { name: 'MANAGER' }] };

  it.each<[string, typeof TOPICS, Scene]>([
    ['a topic, if the refusal is lost', TOPICS, { rival: { during: AFTER_LIST, fields: labelled }, fault: LOST }],
    ['an identical topic', TOPICS, { rival: { during: AFTER_LIST }, fault: LOST }],
    ['a topic, if a retry meets it', TOPICS, { rival: { during: RETRY, fields: labelled }, fault: { kind: 'reset' } }],
    ['an identical member, if the refusal is lost', MEMBERS, { rival: { during: AFTER_LIST }, fault: LOST }],
    [
      'an identical member, if a retry meets it',
      MEMBERS,
      { rival: { during: RETRY }, fault: { kind: 'respond', status: 429 } },
    ],
  ])('%s', async (_, kind, scene) => {
    const { cloud, last } = await applySlowly(kind, scene);
    // The read before a topic's create shows a rival that came earlier.
    const isStale = kind === TOPICS && scene.rival?.during === AFTER_LIST;
    expect([last.outcome, await ownsLast(cloud)]).toEqual([isStale ? 'refused' : 'noop', false]);
  });

  it.each([
    ['a topic', TOPICS, labelled],
    ['a member', MEMBERS, manager],
  ])('%s, after a crash', async (_, kind, fields) => {
    const { cloud } = await applySlowly(kind, { rival: { during: AFTER_LIST, fields } });
    loseLastOutcome(cloud);
    expect(await ownsLast(cloud)).toBe(false);
  });
});
