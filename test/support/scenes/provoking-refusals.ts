// The deeds that lead a person to a refusal, and the scenes that both clouds share.
import { readFileSync, writeFileSync } from 'node:fs';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import { infraInside } from '../program/cli-host.ts';
import { CLEAN_UP, type Scene } from './following-hints.ts';
import { confirmationIn, type Keys, type Person, type Steps } from './person-in-prod.ts';

/** Applies the steps, and then edits the one named `it`, for prod alone. */
export function edited<On extends AnyCloud>(
  steps: Steps,
  input: Keys,
  between?: (person: Person<On>) => unknown,
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps);
    await between?.(person);
    person.vary('it', input);
  };
}

/** Applies the steps, and then does each of the deeds. */
export function appliedThen<On extends AnyCloud>(
  steps: Steps,
  ...deeds: ((person: Person<On>) => unknown)[]
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps);
    for (const deed of deeds) await deed(person);
  };
}

/** The same, but blog applies the steps in prod's stead. The deeds begin in blog. */
export function appliedByBlog<On extends AnyCloud>(
  steps: Steps,
  ...deeds: ((person: Person<On>) => unknown)[]
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps, 'dev');
    for (const deed of [asBlog, applying, ...deeds]) await deed(person);
  };
}

export const editing =
  (input: Keys, keys: Keys = {}) =>
  (person: Person) =>
    person.vary('it', input, keys);
export const passing =
  (...flags: string[]) =>
  (person: Person) =>
    person.flags.push(...flags);
export const written = (steps: Steps) => async (person: Person) => Object.assign(person, { steps });
export const applying = (person: Person) => person.deploy();
export const asBlog = (person: Person) => Object.assign(person, { stack: 'blog' });
export const asProd = (person: Person) => Object.assign(person, { stack: 'prod' });
export const sharing = (person: Person) => Object.assign(person.settings, { exclusive: false });
export const withoutPrune = (person: Person) => Object.assign(person.defaults, { prune: false });
export const removing = (person: Person) => person.remove('it');
export const running = (line: string) => (person: Person) => Object.assign(person, { line });
export const destroying = running('destroy --stack prod');
export const cleaningUp = running(`orphans --stack prod --plan-destroy ${CLEAN_UP}`);

/** Leaves the log as a run would that is killed during its last create. */
function killedInCreate({ cloud }: Person): void {
  const rows = readFileSync(cloud.logFile, 'utf8').split(/(?<=\n)/);
  const intent = rows.findLastIndex((row) => row.includes('"operation":"create"'));
  writeFileSync(cloud.logFile, rows.slice(0, intent + 1).join(''));
}

/** No system gives a process this number. */
const NO_PROCESS = 2 ** 22 + 1;

/** Applies, and leaves that log together with the run's locks. */
async function killedApply(person: Person): Promise<void> {
  const { cloud } = person;
  const locks = new Map<string, Keys>();
  const now = () => {
    for (const name of cloud.locks) locks.set(name, JSON.parse(cloud.readText(`.infra/locks/${name}`)));
    return Date.now();
  };
  await infraInside(confirmationIn(await person.plan()) ?? [], { cwd: cloud.folder, env: cloud.env(), now });
  killedInCreate(person);
  for (const [name, holder] of locks)
    cloud.writeText(`.infra/locks/${name}`, JSON.stringify({ ...holder, pid: NO_PROCESS }));
}

export function pruning(person: Person): void {
  person.remove('it');
  person.flags.push('--prune');
}

/** Blog keeps `steps`, and stays in infra.yaml. The person goes on in prod. */
export const leaving =
  (steps: Steps, exclusive = false) =>
  (person: Person) => {
    person.write(steps);
    person.settings['exclusive'] = exclusive;
    Object.assign(person, { listsBlog: true, stack: 'prod' });
  };

export const forget = (person: Person) => person.paste('infra forget it --stack prod');
export const onlyFind = (person: Person) => forget(person).then(() => person.deploy());
export const replacing = (person: Person) => person.flags.push('--replace', 'it');

/** `plain` and `store` are steps without and with data, each with an edit of an immutable field. */
export function onBothClouds(plain: [Steps, Keys], store: [Steps, Keys], renaming: Keys): Record<string, Scene> {
  const deletes = ['it'];
  const other = { other: { ...store[0]['it'], protect: false } };
  const locked = { it: { ...plain[0]['it'], protect: true } };
  const bystander = { bystander: { ...plain[0]['it'] } };
  return {
    'an immutable field': { provoke: edited(...plain), deletes },
    'an immutable field of a store': {
      provoke: edited(...store),
      announces: 'The old one stays until you delete it',
      deletes,
    },
    'an immutable field of an unowned store': {
      provoke: edited(...store, forget),
      announces: 'the next plan offers to replace it',
      deletes,
    },
    'a wrong value in the step of an unowned store': {
      provoke: appliedThen(store[0], forget),
      mistake: editing(store[1]),
      says: 'Keep the live value',
    },
    'an immutable field of a found resource': { provoke: edited(...plain, onlyFind), deletes },
    'an immutable field of a found store': {
      provoke: edited(...store, onlyFind),
      announces: 'The old one stays until you delete it',
      deletes,
    },
    'the replacement of an unowned resource': {
      provoke: edited(...plain, (person) => forget(person).then(() => replacing(person))),
      deletes,
    },
    'the prune of a found resource': {
      provoke: async (person) => {
        await person.start(plain[0]);
        await onlyFind(person);
        Object.assign(person, { steps: { other: store[0]['it'] }, flags: ['--prune'] });
      },
    },
    'a step that has moved here': {
      provoke: appliedByBlog(plain[0], leaving(other, true)),
      says: 'offers it to this stack',
    },
    'the destroy of a resource that another stack declares': {
      provoke: appliedThen(plain[0], asBlog, leaving(plain[0]), written(other), destroying, passing('--prune')),
      says: '--take-over prod',
    },
    'the destroy of a skipped step': {
      provoke: appliedThen(
        { it: { ...plain[0]['it'], when: true }, ...other },
        editing({}, { when: false }),
        destroying,
      ),
      says: 'infra forget',
      deletes: ['other'],
    },
    'a destroy after an interrupted create': {
      provoke: appliedThen(
        other,
        written({ ...other, ...plain[0] }),
        applying,
        killedInCreate,
        written(other),
        destroying,
      ),
      says: 'infra recover',
      deletes: ['it', 'other'],
    },
    'the clean-up of a resource that another stack declares': {
      provoke: appliedThen(plain[0], asBlog, leaving(plain[0]), written(other), cleaningUp),
      says: '--take-over prod',
    },
    'the destroy of a store': { provoke: appliedThen(store[0], destroying), deletes },
    'the destroy of a resource with protect: true': {
      provoke: appliedThen(locked, destroying),
      says: 'and apply that first',
      deletes,
    },
    'the prune of a store': { provoke: appliedThen({ ...store[0], ...bystander }, removing), deletes },
    'the prune of a resource with protect: true': { provoke: appliedThen({ ...locked, ...other }, removing), deletes },
    'an immutable field under protect: true': {
      provoke: edited(locked, plain[1]),
      says: 'Turn the protection back on',
      deletes,
    },
    'the lost step of a store': { provoke: appliedThen({ ...store[0], ...bystander }), mistake: removing },
    'the lost step of a store with protect: true': {
      provoke: appliedThen({ it: { ...store[0]['it'], protect: true }, ...bystander }),
      mistake: removing,
    },
    'a killed apply': {
      provoke: appliedThen(other, written({ ...other, ...plain[0] }), killedApply, running('doctor --stack prod')),
      reports: /infra (unlock|recover)/,
      says: 'infra unlock',
    },
    'the former store of a step': {
      provoke: edited(store[0], { name: 'acme-second' }, (person) => {
        person.vary('it', {}, renaming);
        person.flags.push('--prune');
      }),
      deletes,
    },
  };
}
