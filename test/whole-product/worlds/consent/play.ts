import { reasonOf } from '../printed.ts';
import { SETTLING_MS, type SetUps } from '../team.ts';
import { type Command, diagnosticsOf, type Terminal } from '../terminal.ts';
import { historyOf, removalOf, type Urns } from './playbooks.ts';
import { type ConsentWorld, fateOf, keepsStep, storeOf } from './table.ts';

const FILE = 'base.yaml';

export async function playConsent(world: ConsentWorld, terminal: Terminal, setUps: SetUps): Promise<void> {
  await applyHistory(historyOf(world), terminal, setUps);
  const blue = [...terminal.look().values()].filter(({ words }) => words[0] === 'blue');
  if (blue.length === 0) throw new Error('the set-up has made no store');
  terminal.removed.clear();

  const { fate, because } = fateOf(world);
  const urns = urnsOf(await terminal.type(['plan', FILE]));
  terminal.story.push(`# The removal. Expected of the store: it ${fate}, because ${because}.`);
  terminal.save({ [FILE]: removalOf(world, urns) });
  const run = await terminal.carryOut(commandOf(world));
  // An invalid playbook would keep every store.
  if (run.shown === undefined) throw new Error(`the removal has no plan: ${reasonOf(run)}`);

  const isGone = blue.some(({ key }) => terminal.removed.has(key));
  if (isGone && fate === 'stays') terminal.fail('data is lost without consent', because);
  if (!isGone && fate === 'goes') terminal.fail('data is held needlessly', `${because}; ${reasonOf(run)}`);
  if (!isGone && run.exitCode === 0) terminal.fail('a held removal exits with 0', because);
  const isStanding = world.word === 'entry' && keepsStep(world) && world.removal !== 'destroyed';
  if (isStanding && !warnsOfEntry(run.shown))
    terminal.fail('no warning of an entry for a declared resource', urns.blue);
}

async function applyHistory(texts: readonly string[], terminal: Terminal, setUps: SetUps): Promise<void> {
  const restore = setUps.get(texts.join());
  if (restore !== undefined) {
    terminal.save({ [FILE]: texts.at(-1) ?? '' });
    return restore(terminal);
  }
  for (const text of texts) {
    terminal.save({ [FILE]: text });
    const run = await terminal.carryOut(['plan', FILE]);
    if (run.exitCode !== 0) throw new Error(`the set-up failed: ${reasonOf(run)}`);
    terminal.clouds.now += SETTLING_MS;
  }
  setUps.set(texts.join(), terminal.savepoint());
}

function urnsOf({ document }: Command): Urns {
  const urnOf = (step: string) => document.steps?.find(({ address }) => address === step)?.urn ?? undefined;
  return { blue: urnOf('blue') ?? '', parent: urnOf('parent') };
}

function commandOf(world: ConsentWorld): string[] {
  if (world.removal === 'destroyed') return ['destroy', FILE];
  const needsFlag = world.removal === 'replaced' && storeOf(world).edit === undefined;
  return ['plan', FILE, '--prune', ...(needsFlag ? ['--replace', 'blue'] : [])];
}

function warnsOfEntry(plan: Command): boolean {
  return diagnosticsOf(plan).some(({ severity, code }) => severity === 'warning' && code === 'UNPROTECT_DECLARED');
}
