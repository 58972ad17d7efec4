import { parseArgs } from 'node:util';
import GUARDS from '../simulation/guards.json' with { type: 'json' };
import { ACCESS_CHOICES, accessWorlds } from './access/table.ts';
import { CONSENT_CHOICES, consentWorlds } from './consent/table.ts';
import { play } from './play.ts';
import { allWorlds, CHOICES, coverOfPairs, nameOf, type World, withoutRepeats } from './table.ts';
import type { SetUps } from './team.ts';

const DIMENSIONS = [CHOICES, ACCESS_CHOICES, CONSENT_CHOICES].flatMap((table) =>
  Object.entries<readonly string[]>(table),
);

const USAGE = `npm run worlds -- [FILTER...] [--pairs | --distinct] [--list] [--brief | --story] [--without GUARD]
  FILTER      choices with / between them, such as prune/email/failing,unready; a comma means "or"
  --pairs     only a few worlds, which have every pair of choices
  --distinct  leave out the worlds that differ little from another
  --list      print the names, and play nothing
  --brief     print no story; by default, the first failure of each sort gets one
  --story     print the story of every world
  --without   take a guard of test/whole-product/simulation/guards.json out of infra, to see a world notice it

${DIMENSIONS.map(([dimension, choices]) => `${dimension}: ${choices.join(', ')}`).join('\n')}
`;

const FLAG = { type: 'boolean', default: false } as const;
const OPTIONS = {
  pairs: FLAG,
  distinct: FLAG,
  list: FLAG,
  brief: FLAG,
  story: FLAG,
  help: FLAG,
  without: { type: 'string' },
} as const;

const print = (text: string) => process.stdout.write(`${text}\n`);

/** The flags and the worlds that they choose, or what is wrong with them. */
function parse(args: string[]) {
  try {
    const { values, positionals: filters } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
    const known = DIMENSIONS.flatMap(([, choices]) => choices);
    const unknown = filters.flatMap((filter) => filter.split(/[/,]/)).find((word) => !known.includes(word));
    if (unknown !== undefined) return `"${unknown}" is no choice.`;
    if (values.without !== undefined && !Object.hasOwn(GUARDS, values.without))
      return `--without takes: ${Object.keys(GUARDS).join(', ')}.`;
    const all = allWorlds();
    const ofRemoval = values.pairs ? coverOfPairs(all) : values.distinct ? withoutRepeats(all) : all;
    const families: World[][] = [accessWorlds(), consentWorlds()];
    const table = [...ofRemoval, ...families.flatMap((family) => (values.pairs ? coverOfPairs(family) : family))];
    const worlds = table.filter((world) => filters.length === 0 || filters.some((filter) => matches(world, filter)));
    return worlds.length === 0 ? 'No world has these choices.' : { ...values, worlds };
  } catch (error) {
    return (error as Error).message;
  }
}

function matches(world: World, filter: string): boolean {
  const choices: readonly string[] = Object.values(world);
  return filter.split('/').every((part) => part.split(',').some((word) => choices.includes(word)));
}

/** Returns the exit code: 1 if a world fails, 3 for bad usage. */
export async function main(args: string[]): Promise<number> {
  const flags = parse(args);
  if (typeof flags === 'string') {
    process.stderr.write(`${flags}\n\n${USAGE}`);
    return 3;
  }
  const { worlds } = flags;
  if (flags.help || flags.list) {
    print(flags.help ? USAGE : worlds.map(nameOf).join('\n'));
    return 0;
  }
  const setUps: SetUps = new Map();
  const failures = new Map<string, string[]>();
  for (const world of worlds) {
    const name = nameOf(world);
    const { problems } = await play(world, setUps);
    const sort = problems[0]?.sort;
    const isNewSort = sort !== undefined && !failures.has(sort);
    if (flags.story || (isNewSort && !flags.brief)) print([`=== ${name}`, ...(await play(world)).story].join('\n'));
    for (const problem of problems) print(`FAILED ${name}: ${problem.sort}: ${problem.detail}`);
    if (sort !== undefined) failures.set(sort, [...(failures.get(sort) ?? []), name]);
  }
  for (const [sort, names] of failures) print(`${names.length} × ${sort}: npm run worlds -- ${names[0]}`);
  const { user, system } = process.cpuUsage();
  const failed = [...failures.values()].flat().length;
  print(`${worlds.length} worlds, ${failed} failed, ${Math.round((user + system) / 1e6)} CPU seconds`);
  return failed === 0 ? 0 : 1;
}
