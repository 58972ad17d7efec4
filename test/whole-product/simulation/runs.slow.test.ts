import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

test('the oracle accepts an update by id that a colleague has made first', { timeout: 180_000 }, async () => {
  const events = [...Array(29).keys()].filter((index) => index !== 8);
  const { output } = await simulate('--lives', '1', '--seed', '898657502', '--events', events.join());
  expect(output).toMatch(/while PATCH \S+notificationChannels.*channel6 changed, spoke7 deleted/s);
  expect(output).toContain('1 of 1 lives passed');
});

test('a seed tells the same story each time', { timeout: 180_000 }, async () => {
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
  const { output } = await simulate('--lives', '1', '--seed', '14', '--kinds', 'sub', '--events', '0,1,2,3,4,5');
  expect(output.match(/(?<=the team adds )[a-z]+/g)).toEqual(expect.arrayContaining(['sub']));
  expect(output).not.toMatch(/the team adds (?!sub\d)/);
  expect(output).toContain('Kinds written: 1 of 1');
});

test('bad flags get the usage', async () => {
  expect(await simulate('--lives', 'many')).toMatchObject({ exitCode: 3, output: expect.stringContaining('--seed S') });
});
