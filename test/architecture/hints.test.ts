import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SRC = new URL('../../src/', import.meta.url);
const COMMAND = /['`( ]infra (plan|apply|adopt|destroy|drift|orphans|recover|forget|why|unlock|doctor|log)\b/;
const COMMENT = /^\s*(\/\*\*|\*|\/\/)/;
/** Help, reference texts and layouts. */
const NOT_SEARCHED = /^(cli|views|forge|core\/codes)\//;

/** These name a verb in prose, or build their command from the run's flags themselves. */
const EXCEPTIONS = [
  'library/flag-values.ts',
  'library/methods/orphans-plan-destroy.ts',
  'library/playbooks/overruled-flags.ts',
  'providers/google/terraform/attributes.ts',
];

// A command in a plain string would lack --emulator and --eventlog, and so act on another cloud or log.
test('a suggested command is written with `infra` of core/advice.ts', () => {
  const paths = readdirSync(SRC, { recursive: true, encoding: 'utf8' });
  const spellsCommand = (path: string) =>
    readFileSync(new URL(path, SRC), 'utf8')
      .split('\n')
      .some((line) => COMMAND.test(line) && !COMMENT.test(line));
  const found = paths.filter((path) => path.endsWith('.ts') && !NOT_SEARCHED.test(path) && spellsCommand(path));
  expect(found.sort()).toEqual(EXCEPTIONS);
});
