import { parseArgs } from 'node:util';
import { ACCESS_CHOICES, accessWorlds } from './access/table.ts';
import { play } from './play.ts';
import { allWorlds, CHOICES, coverOfPairs, nameOf, type World, withoutRepeats } from './table.ts';
import type { SetUps } from './team.ts';

const DIMENSIONS = { ...CHOICES, ...ACCESS_CHOICES };

const USAGE = `npm run worlds -- [FILTER...] [--pairs | --distinct] [--list] [--brief | --story]
  FILTER      choices with / between them, such as prune/email/failing,unready; a comma means "or"
  --pairs     only a few worlds, which have every pair of choices
  --distinct  leave out the worlds that differ little from another
  --list      print the names, and play nothing
  --brief     print no story; by default, the first failure of each sort gets one
  --story     print the story of every world

${Object.entries(DIMENSIONS)
  .map(([dimension, choices]) => `${dimension}: ${choices.join(', ')}`)
  .join('\n')}
`;

const FLAG = { type: 'boolean', default: false } as const;
const OPTIONS = { pairs: FLAG, distinct: FLAG, list: FLAG, brief: FLAG, story: FLAG, help: FLAG };

const print = (text: string) => process.stdout.write(`${text}\n`);

/** The flags and the worlds that they choose, or what is wrong with them. */
function parse(args: string[]) {
  try {
    const { values, positionals: filters } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
    const known: readonly string[] = Object.values(DIMENSIONS).flat();
    const unknown = filters.flatMap((filter) => filter.split(/[/,]/)).find((word) => !known.includes(word));
    if (unknown !== undefined) return `"${unknown}" is no choice.`;
    const all = allWorlds();
    const ofRemoval = values.pairs ? coverOfPairs(all) : values.distinct ? withoutRepeats(all) : all;
    const table = [...ofRemoval, ...(values.pairs ? coverOfPairs(accessWorlds()) : accessWorlds())];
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
