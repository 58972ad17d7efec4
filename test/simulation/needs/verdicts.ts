// Judges one command of a simulated run with `needs`. Like the oracle, it imports nothing from `src`.
import { Breach } from '../oracle/seen.ts';
import { type Fields, valueAt } from '../values.ts';
import { type Exchange, labelOf, type Thing, type Things } from '../world/things.ts';
import { BASE, type Repository } from './playbooks.ts';

export interface Typed {
  readonly verb: string;
  /** `all` stands for `--all`. */
  readonly stack: string;
  readonly isConfirmed: boolean;
  readonly exitCode: number | null;
  readonly output: string;
  /** When it started. */
  readonly repository: Repository;
  readonly publishedBefore: Fields;
  readonly publishedAfter: Fields;
  /** Its own requests, without those of a command that ran meanwhile. */
  readonly exchanges: readonly Exchange[];
  readonly things: Things;
}

/** The outputs in the newest whole row that publishes any. */
export function publishedIn(log: string): Fields {
  const row = log
    .split('\n')
    .findLast((line) => line.includes('"type":"stack.outputs"') && /"hash":"\w{64}"}$/.test(line));
  return row === undefined ? {} : JSON.parse(row).outputs;
}

const isShared = ({ name }: Thing) => name.startsWith('shared');
const isOfDependant = ({ name }: Thing) => /^(own|user)\d/.test(name);
const idOf = ({ fields }: Thing) => fields['id'] ?? fields['name'];
const sourceOf = ({ fields }: Thing) => fields['topic'] ?? fields['networkId'];
const labelAt = (thing: Thing | undefined, key: string) => valueAt(thing?.fields, `labels.${key}`);

/** Returns the names of the verdicts that had something to judge. Throws Breach. */
export function judge(command: Typed): readonly string[] {
  return Object.entries(VERDICTS).flatMap(([name, verdict]) => (verdict(command) ? name : []));
}

const VERDICTS: Readonly<Record<string, (command: Typed) => boolean>> = {
  'a dependant writes the published value': ({ stack, repository, publishedBefore, exchanges }) => {
    const { team, generation } = stack === 'all' ? repository : publishedBefore;
    const written = exchanges.flatMap(({ before, after }) =>
      [...after.values()].filter(isOfDependant).flatMap((thing) => {
        const isNew = (key: string) => labelAt(thing, key) !== labelAt(before.get(thing.key), key);
        return Object.entries({ team, generation }).flatMap(([key, value]) =>
          isNew(key) ? { thing, key, value } : [],
        );
      }),
    );
    for (const { thing, key, value } of written)
      if (labelAt(thing, key) !== String(value))
        throw new Breach(
          1,
          'a dependant wrote a value that is not published',
          `${labelOf(thing)} got ${key} ${labelAt(thing, key)}, not ${value}`,
        );
    return written.length > 0;
  },

  'a finished apply leaves a dependant on the published values': (command) => {
    const { verb, stack, isConfirmed, exitCode, repository, publishedBefore, things } = command;
    if (verb !== 'apply' || !isConfirmed || exitCode !== 0 || stack === BASE || stack === 'all') return false;
    const named = (name: string) => [...things.values()].find((thing) => thing.name === name);
    const user = named(`user${publishedBefore['generation']}${stack}`);
    const hasSource = !repository.hasUsers || (user !== undefined && sourceOf(user) === publishedBefore['source']);
    if (labelAt(named(`own0${stack}`), 'team') === publishedBefore['team'] && hasSource) return true;
    throw new Breach(1, 'a dependant lacks a published value', `${stack}, after ${JSON.stringify(publishedBefore)}`);
  },

  'a finished apply has published what the cloud has': (command) => {
    const { verb, stack, isConfirmed, exitCode, repository, publishedAfter, things } = command;
    if (verb !== 'apply' || !isConfirmed || exitCode !== 0 || (stack !== BASE && stack !== 'all')) return false;
    const shared = [...things.values()].find(({ name }) => name === `shared${repository.generation}${BASE}`);
    const { source, generation, team } = publishedAfter;
    const isTrue = source === (shared && idOf(shared)) && generation === String(repository.generation);
    if (repository.hasOutputs ? isTrue && team === repository.team : Object.keys(publishedAfter).length === 0)
      return true;
    throw new Breach(3, 'the published outputs are not those of the apply', JSON.stringify(publishedAfter));
  },

  'a needed resource is deleted only after its users': ({ verb, stack, exchanges }) => {
    const deletes = exchanges.filter(({ request }) => /^DELETE | delete /.test(request));
    const hit = deletes.flatMap(({ request, before }) => {
      const things = [...before.values()];
      const shared = things.find((thing) => isShared(thing) && request.includes(String(idOf(thing))));
      return shared === undefined ? [] : { shared, dependants: things.filter(isOfDependant) };
    });
    for (const { shared, dependants } of hit) {
      const isWholeStack = verb === 'destroy' && stack === BASE;
      const user = dependants.find((thing) => isWholeStack || sourceOf(thing) === idOf(shared));
      if (user !== undefined)
        throw new Breach(
          7,
          'a needed stack lost a resource under a dependant',
          `${labelOf(shared)}, while ${labelOf(user)} exists`,
        );
    }
    return hit.length > 0;
  },

  'destroy and drift work without the published values': ({ verb, stack, exitCode, output, publishedBefore }) => {
    if (exitCode === 1 && output.includes('"BUG"')) throw new Breach(8, 'infra crashed', output.slice(0, 600));
    if ((verb !== 'destroy' && verb !== 'drift') || stack === BASE || 'source' in publishedBefore) return false;
    if (exitCode !== 3 || output.includes('FILE_UNREADABLE')) return true;
    throw new Breach(8, `${verb} depends on a needed stack`, output.slice(0, 600));
  },
};

export const VERDICT_NAMES = Object.keys(VERDICTS);
