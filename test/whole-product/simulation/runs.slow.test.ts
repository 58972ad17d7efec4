import { expect, test } from 'vitest';
import { casesOf, IS_SOAK } from '../../support/soak.ts';
import type { Subject } from './oracle/exceptions.ts';
import { simulate } from './simulate.ts';

/** The summary lists only those that had a verdict. */
const JUDGED: readonly Subject[] = [
  'requests before the judge',
  'removals of the second phase',
  'steps that must be in effect',
  'writes that needed another step',
  'published outputs',
  'outputs that were held back',
  "values from another stack's output",
  'removals in a needed stack',
  'commands without the published values',
];

const ALL_LIVES = 40;
const LIVES = casesOf(ALL_LIVES);

test('the nine rules hold in simulated runs, of which 40 reach every write loop', { timeout: 900_000 }, async () => {
  const { exitCode, output } = await simulate('--lives', String(LIVES), '--seed', '590297');
  expect(output).toContain(`${LIVES} of ${LIVES} lives passed`);
  expect(exitCode).toBe(0);
  if (LIVES < ALL_LIVES) return;
  expect(output).not.toContain('(0)');
  for (const subject of JUDGED) expect(output).toContain(subject);
  expect(output).toMatch(/\d+ deletes\n +[\d.]+% \(\d+\): /);
});

test.runIf(IS_SOAK)(
  'the oracle accepts an update by id that a colleague has made first',
  { timeout: 180_000 },
  async () => {
    const { output } = await simulate('--lives', '1', '--seed', '898657502', '--events', [...Array(29).keys()].join());
    expect(output).toMatch(/while PATCH \S+notificationChannels.*channel7 changed, spoke8 deleted/s);
    expect(output).toContain('1 of 1 lives passed');
  },
);

test.runIf(IS_SOAK)('a seed tells the same story each time', { timeout: 180_000 }, async () => {
  // The fake yc gives random ids, and they enter the digests.
  const story = async () => {
    const { output } = await simulate('--lives', '1', '--seed', '7', '--events', [...Array(48).keys()].join());
    return output
      .split('\n')
      .filter((line) => line.startsWith('  '))
      .map((line) => line.replace(/--confirm \S+|(:|while) (yc|[A-Z]+ \/).*/, ''));
  };
  const first = await story();
  expect(first.length).toBeGreaterThan(40);
  expect(await story()).toEqual(first);
});

test('a simulated run draws only the kinds that were asked for', { timeout: 180_000 }, async () => {
  const { output } = await simulate('--lives', '1', '--seed', '3', '--kinds', 'sub', '--events', '0,1,2,3,4,5');
  expect(output.match(/(?<=the team adds )[a-z]+/g)).toEqual(expect.arrayContaining(['sub']));
  expect(output).not.toMatch(/the team adds (?!sub\d)/);
  expect(output).toContain('Kinds written: 1 of 1');
});

test('bad flags get the usage', async () => {
  expect(await simulate('--lives', 'many')).toMatchObject({ exitCode: 3, output: expect.stringContaining('--seed S') });
});
