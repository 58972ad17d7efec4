import { describe, expect, test } from 'vitest';
import { differences, newDangerOf, searchedMetadata } from './compare.ts';
import { json, leftFolder, released } from './left-folder.ts';
import { commandsNamed, expectSameOutcomes, PENDING, STACKS, STAGED } from './pending-plans.ts';

/** How the reports of `STACKS` differ today, by the command's name. The CHANGELOG names each correction. */
const CORRECTIONS: Readonly<Record<string, readonly unknown[]>> = {
  'plan-updates': newDangerOf(0),
  'plan-services': newDangerOf(18),
  'log-owned': [41, 42, 43, 45, 46, 50].map((at) => `owned[${at}].protected: false became true`),
  'drift-yc': [
    'not_checked: 2 became 3',
    'not_checked[1].reason: "grants" became "unrecorded_fields"',
    'not_checked[1].count: 23 became 12',
    expect.stringMatching(/12 settings that an earlier release left out of the baseline .*dhcp_options/),
  ],
};

/** The baselines of 0.4.0 also lack 8 settings of a container, 1 of a route table, and 1 of each bucket. */
const CORRECTIONS_OF_0_4: typeof CORRECTIONS = {
  ...CORRECTIONS,
  'drift-yc': [
    'not_checked: 2 became 3',
    'not_checked[1].reason: "grants" became "unrecorded_fields"',
    'not_checked[1].count: 23 became 22',
    expect.stringContaining('22 settings that an earlier release left out of the baseline'),
  ],
  'drift-yc-pr-12': [
    'not_checked: 1 became 2',
    'not_checked[0].reason: "grants" became "unrecorded_fields"',
    'not_checked[0].count: 2 became 1',
    expect.stringContaining('1 setting that an earlier release left out of the baseline'),
  ],
};

/** A topic's cleared retention now has the danger `data-expiry`, which ranks before the one that it had. */
const CLEARED_RETENTION = [
  'steps[0].dangers: 1 became 2',
  'steps[0].dangers[0]: "dropped-field" became "data-expiry"',
  'steps[0].danger_details: 1 became 2',
  'steps[0].danger_details[0].name: "dropped-field" became "data-expiry"',
  expect.stringContaining('messageRetentionDuration is cleared, which may delete data'),
];
/** A plan that undoes an accepted value now keeps its danger. */
const UNDOES_ACCEPTED = ['steps[0].dangers: 0 became 1', 'steps[0].danger_details: 0 became 1'];
/** An object's delete now names the generation that was read. No digest covers that. */
const ONE_GENERATION = expect.stringMatching(/url: "(\S+)" became "\1\?ifGenerationMatch=\d+"$/);
/** The apply now ends a `protect: false` that the step has lost. No digest covers that. */
const endedOptOut = (step: number) => `steps[${step}].diagnostics: no PROTECTION_UNCHANGED`;
/** The delete of a queue, or of a topic that retains messages, is now a loss of data. */
const lostMessages = (step: number) => [
  `steps[${step}].dangers[0]: "deletion" became "data-loss"`,
  `steps[${step}].danger_details[0].name: "deletion" became "data-loss"`,
  expect.stringMatching(/Deleting it also deletes (its waiting tasks|the messages that it retains)\."$/),
];
const CORRECTIONS_BY_FIXTURE: Readonly<Record<string, typeof CORRECTIONS>> = {
  [STAGED]: { 'plan-environments': [ONE_GENERATION, ONE_GENERATION], 'plan-files': [ONE_GENERATION] },
  '0.8.0/edited': {
    'plan-cleared': CLEARED_RETENTION,
    'plan-replaced': CLEARED_RETENTION,
    'plan-adopted': UNDOES_ACCEPTED,
  },
  '0.13.0/freed': {
    'plan-lapsed-create': [0, 1].flatMap((step) => [`steps[${step}].record: null became "protect"`, endedOptOut(step)]),
    'plan-lapsed-prune': [endedOptOut(0)],
  },
  '0.14.0/newer': {
    'plan-prune': [5, 6].flatMap(lostMessages),
    'plan-destroy-app': [3, 4, 5, 6].flatMap(lostMessages),
  },
  '0.12.0/priced': { 'orphans-app': searchedMetadata(0) },
};

/** The service of `JOINED` now also waits for its account's grant, the step `publisher`. No digest covers that. */
function dropAwaitedGrant({ steps = [] }: { steps?: { action?: string; depends_on?: string[] }[] }): void {
  for (const step of steps)
    if (step.action === 'google.run.services.ensure' && step.depends_on !== undefined)
      step.depends_on = step.depends_on.filter((address) => !/^(app:)?publisher$/.test(address));
}

describe.each(PENDING)('$fixture', ({ fixture, plans }) => {
  const named = (pattern: string) => commandsNamed(fixture, pattern);

  test.each(
    named(
      `(settled|drift|orphans)-.*|plan-(${plans.join('|')}|adopt|destroy-.*)|output|why|log-owned|validate|show.*|history`,
    ),
  )('$name gives the same exit code, digest and JSON keys', async ({ name, code, argv }) => {
    const [before, now] = [released(fixture, name), await json(leftFolder(fixture), ...argv)];
    const ofRelease = fixture === '0.4.0/stacks' ? CORRECTIONS_OF_0_4 : CORRECTIONS;
    const ofOthers = CORRECTIONS_BY_FIXTURE[fixture] ?? {};
    const corrections = (STACKS.includes(fixture) ? ofRelease : ofOthers)[name];
    if (fixture.endsWith('/joined')) dropAwaitedGrant(now.document);
    expect(differences(before, now.document)).toEqual(corrections ?? []);
    expect([now.code, now.document.digest]).toEqual([code, before.digest]);
  });

  test.each(named(`confirmed-(?!(${plans.join('|')})$).*`))('$name has the same outcomes', async ({ name }) => {
    await expectSameOutcomes(json, fixture, name);
  });
});
