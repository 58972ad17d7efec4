import { parseArgs } from 'node:util';
import { eventsOf, type RunEvent } from './events.ts';
import GUARDS from './guards.json' with { type: 'json' };
import { KINDS, kindWithId } from './kinds/catalogue.ts';
import { type Kind, LOOPS } from './kinds/kind.ts';
import { Tally } from './oracle/exceptions.ts';
import { live, type Outcome } from './run.ts';

const USAGE = `npm run simulate -- [--lives N] [--seed S] [--kinds topic,pg] [--events 0,4,7] [--without GUARD] [--verbose] [--keep-going]
  --lives       how many lives to play; their seeds are S, S + 1 and so on (default: 100)
  --seed        the first seed (default: a random one)
  --kinds       draw only these kinds, by their ids in test/whole-product/simulation/kinds, with all that they need
  --events      play only these events of each life, and print its story
  --without     take a guard of test/whole-product/simulation/guards.json out of infra, to see a life notice it; shrinks nothing
  --verbose     add each write and diagnostic to a story
  --keep-going  go on after a breach, and shrink none; without --verbose, only the first of each sort gets its story
`;

const OPTIONS = {
  lives: { type: 'string', default: '100' },
  seed: { type: 'string', default: String(Math.floor(Math.random() * 1e9)) },
  kinds: { type: 'string' },
  events: { type: 'string' },
  without: { type: 'string' },
  verbose: { type: 'boolean', default: false },
  'keep-going': { type: 'boolean', default: false },
} as const;

const PROGRESS_EVERY = 50;

const print = (text: string) => process.stdout.write(`${text}\n`);

/** The flags, or what is wrong with them. */
function parse(args: string[]) {
  try {
    const { values } = parseArgs({ args, options: OPTIONS });
    const events = eventsOf(Number(values.seed)).map(({ index }) => String(index));
    if (!/^[1-9]\d{0,8}$/.test(values.lives)) return '--lives takes a number above 0.';
    if (!/^\d{1,9}$/.test(values.seed)) return '--seed takes a number of at most nine digits.';
    const unknown = values.kinds?.split(',').find((id) => !KINDS.some((kind) => kind.id === id));
    if (unknown !== undefined)
      return `No kind has the id "${unknown}". --kinds takes: ${KINDS.map(({ id }) => id).join(', ')}.`;
    if (values.without !== undefined && !Object.hasOwn(GUARDS, values.without))
      return `--without takes: ${Object.keys(GUARDS).join(', ')}.`;
    const hasEvents = values.events?.split(',').every((index) => events.includes(index)) ?? true;
    return hasEvents ? values : `--events takes numbers from 0 to ${events.at(-1)}.`;
  } catch (error) {
    return (error as Error).message;
  }
}

type Flags = Exclude<ReturnType<typeof parse>, string>;

/** Returns the exit code: 1 after a breach, 3 for bad usage. */
export async function main(args: string[]): Promise<number> {
  if (args.includes('--help')) {
    print(USAGE);
    return 0;
  }
  const flags = parse(args);
  if (typeof flags === 'string') {
    process.stderr.write(`${flags}\n\n${USAGE}`);
    return 3;
  }
  const chosen = flags.events?.split(',').map(Number);
  const settings = { isVerbose: flags.verbose, kinds: flags.kinds?.split(',').map(kindWithId) };
  const first = Number(flags.seed);
  const outcomes: Outcome[] = [];
  const startedAt = performance.now();
  for (let seed = first; seed < first + Number(flags.lives); seed += 1) {
    const events = eventsOf(seed).filter(({ index }) => chosen?.includes(index) ?? true);
    const outcome = await live(seed, events, settings);
    const isNew = outcomes.every(({ breach }) => breach?.summary !== outcome.breach?.summary);
    outcomes.push({ ...outcome, story: '' });
    if (outcomes.length % PROGRESS_EVERY === 0) process.stderr.write(`${outcomes.length} lives played\n`);
    if (outcome.breach === null) {
      if (chosen !== undefined || flags.verbose) print(`Seed ${seed}:\n${outcome.story}`);
      continue;
    }
    const shrinks = chosen === undefined && flags.without === undefined && !flags['keep-going'];
    if (isNew || flags.verbose)
      report(seed, shrinks ? await shrink(outcome, (fewer) => live(seed, fewer, settings)) : outcome, flags);
    else print(`Seed ${seed}: ${outcome.breach.message.slice(0, 300)}`);
    if (!flags['keep-going']) break;
  }
  summarise(outcomes, settings.kinds ?? KINDS);
  printTotal(outcomes, first, (performance.now() - startedAt) / 1000);
  return outcomes.some(({ breach }) => breach !== null) ? 1 : 0;
}

/** Leaves out ever smaller runs of events, as long as the same breach remains. */
async function shrink(failed: Outcome, replay: (events: RunEvent[]) => Promise<Outcome>): Promise<Outcome> {
  let smallest = failed;
  for (let size = Math.ceil(failed.played.length / 4); size >= 1; size = Math.floor(size / 2))
    for (let end = smallest.played.length; end > 0; end -= size) {
      const events: RunEvent[] = smallest.played.filter((_, at) => at < end - size || at >= end);
      if (events.length === smallest.played.length) continue;
      const tried = await replay(events);
      if (tried.breach?.summary === failed.breach?.summary) smallest = tried;
    }
  return smallest;
}

function report(seed: number, { breach, story, played }: Outcome, { kinds, without }: Flags): void {
  const flags = Object.entries({ lives: 1, seed, kinds, without, events: played.map(({ index }) => index).join() })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name} ${value}`);
  print(`\nSeed ${seed}:\n${story}${breach?.message}`);
  print(`Repeat it with: npm run simulate -- ${flags.join(' ')}\n`);
}

function summarise(outcomes: readonly Outcome[], kinds: readonly Kind[]): void {
  const reached = new Set<Kind>(outcomes.flatMap((outcome) => [...outcome.reached]));
  const isReached = (action: string) => [...reached].some((kind) => kind.action === action);
  const actions = [...new Set(kinds.map(({ action }) => action))];
  const missed = actions.filter((action) => !isReached(action));
  const loops = LOOPS.map((loop) => [
    loop,
    outcomes.filter((one) => [...one.reached].some((kind) => kind.loop === loop)).length,
  ]);
  const tally = outcomes.reduce((sum, outcome) => sum.add(outcome.tally), new Tally());
  const counted = (counts: Iterable<readonly unknown[]>) =>
    [...counts].map(([name, count]) => `${name} (${count})`).join(', ') || 'none';
  print(`Write loops, with the lives that reached each: ${counted(loops)}`);
  print(
    `Kinds written: ${actions.length - missed.length} of ${actions.length}${missed.length > 0 && missed.length <= 20 ? `; not ${missed.join(', ')}` : ''}`,
  );
  print(['Verdicts, with the share that each excuse decided:', ...tally.lines()].join('\n'));
}

function printTotal(outcomes: readonly Outcome[], first: number, seconds: number): void {
  const failed = outcomes.filter(({ breach }) => breach !== null).length;
  const commands = outcomes.reduce((sum, outcome) => sum + outcome.commands, 0);
  print(
    `${outcomes.length - failed} of ${outcomes.length} lives passed, from seed ${first}: ${commands} commands in ${seconds.toFixed(0)} s, ${((outcomes.length / seconds) * 60).toFixed(0)} lives a minute`,
  );
}
