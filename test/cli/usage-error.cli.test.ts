import { expect, test } from 'vitest';
import { openCloudInside } from '../support/cloud/google.ts';

const run = async (line: string) => (await openCloudInside()).run(line.split(' '));

test.each([
  ['plan p.yaml --prune=canary', '--prune takes no value.', 'write --prune alone, or --no-prune'],
  ['drift --strict=canary', '--strict takes no value.', 'write --strict alone, or leave it out'],
  ['plan p.yaml --no-prune=canary', '--no-prune takes no value.', 'leave it out'],
  ['output --env=canary', '--env has no meaning for infra output.', 'name one stack with --stack'],
  ['why x --prune=canary', '--prune has no meaning for infra why.', 'infra why --help'],
])('%s is refused without its value', async (line, detail, hint) => {
  const { code, stdout, stderr } = await run(line);
  expect(code).toBe(3);
  expect(stderr).toContain(detail);
  expect(stderr).toContain(hint);
  expect(stdout + stderr).not.toContain('canary');
});

test.each(['destroy', 'adopt'])('the help of %s leaves out --offline, whose refusal gives the reason', async (verb) => {
  const { stdout } = await run(`${verb} --help`);
  expect(stdout).toContain('--emulator');
  expect(stdout).not.toContain('--offline');
  expect((await run(`${verb} p.yaml --offline`)).stderr).toContain('has to read the live resources');
});
