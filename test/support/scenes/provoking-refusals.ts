// The deeds that lead a person to a refusal, and the scenes that both clouds share.
import { readFileSync, writeFileSync } from 'node:fs';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import { CLEAN_UP, type Keys, type Person, type Scene, type Steps } from './following-hints.ts';

/** Applies the steps, and then edits the one named `it`. */
export function edited<On extends AnyCloud>(
  steps: Steps,
  input: Keys,
  between?: (person: Person<On>) => unknown,
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps);
    await between?.(person);
    person.edit('it', input);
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

export const editing =
  (input: Keys, keys: Keys = {}) =>
  (person: Person) =>
    person.edit('it', input, keys);
export const passing =
  (...flags: string[]) =>
  (person: Person) =>
    person.flags.push(...flags);
export const written = (steps: Steps) => async (person: Person) => Object.assign(person, { steps });
export const applying = (person: Person) => person.deploy();
export const asBlog = (person: Person) => Object.assign(person.defaults, { stack: 'blog' });
export const asShop = (person: Person) => Object.assign(person.defaults, { stack: 'shop' });
export const running = (line: string) => (person: Person) => Object.assign(person, { line });
export const destroying = running('destroy playbook.yaml');
export const cleaningUp = running(`orphans playbook.yaml --stack shop --plan-destroy ${CLEAN_UP}`);

/** Leaves the log as a run would that is killed during its last create. */
function killedInCreate({ cloud }: Person): void {
  const rows = readFileSync(cloud.logFile, 'utf8').split(/(?<=\n)/);
  const intent = rows.findLastIndex((row) => row.includes('"operation":"create"'));
  writeFileSync(cloud.logFile, rows.slice(0, intent + 1).join(''));
}

export function pruning(person: Person): void {
  person.remove('it');
  person.flags.push('--prune');
}

/** Lists both stacks in infra.yaml. The person's present stack keeps `steps`, and the person goes on in the other. */
export const leaving =
  (steps: Steps, exclusive = false) =>
  (person: Person) => {
    const [left, own] = person.defaults['stack'] === 'shop' ? ['shop', 'blog'] : ['blog', 'shop'];
    person.write(steps, 'left.yaml');
    const stacks = { [left]: { playbooks: ['left.yaml'] }, [own]: { playbooks: ['playbook.yaml'] } };
    person.cloud.writeText('infra.yaml', JSON.stringify({ exclusive, stacks }));
    person.defaults['stack'] = own;
  };

export const forget = (person: Person) => person.paste('infra forget it');
export const onlyFind = (person: Person) => forget(person).then(() => person.deploy());
export const replacing = (person: Person) => person.flags.push('--replace', 'it');

/** `plain` and `store` are steps without and with data, each with an edit of an immutable field. */
export function onBothClouds(plain: [Steps, Keys], store: [Steps, Keys], renaming: Keys): Record<string, Scene> {
  const deletes = ['it'];
  const other = { other: { ...store[0]['it'], protect: false } };
  return {
    'an immutable field': { provoke: edited(...plain), hints: 1, deletes },
    'an immutable field of a store': { provoke: edited(...store), hints: 2, deletes },
    'an immutable field of an unowned store': { provoke: edited(...store, forget), hints: 2, deletes },
    'an immutable field of a found resource': { provoke: edited(...plain, onlyFind), hints: 1, deletes },
    'an immutable field of a found store': { provoke: edited(...store, onlyFind), hints: 2, deletes },
    'the replacement of an unowned resource': {
      provoke: edited(...plain, (person) => forget(person).then(() => replacing(person))),
      hints: 1,
      deletes,
    },
    'the prune of a found resource': {
      provoke: async (person) => {
        await person.start(plain[0]);
        await onlyFind(person);
        Object.assign(person, { steps: { other: store[0]['it'] }, flags: ['--prune'] });
      },
      hints: 1,
    },
    'a step that has moved here': {
      provoke: appliedThen(plain[0], leaving(other, true)),
      says: 'offers it to this stack',
      hints: 1,
    },
    'the destroy of a resource that another stack declares': {
      provoke: appliedThen(plain[0], asBlog, leaving(plain[0]), written(other), destroying, passing('--prune')),
      says: '--take-over shop',
      hints: 1,
    },
    'the destroy of a skipped step': {
      provoke: appliedThen({ ...plain[0], ...other }, editing({}, { when: false }), destroying),
      says: 'infra forget',
      hints: 1,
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
      hints: 1,
      deletes: ['it', 'other'],
    },
    'the clean-up of a resource that another stack declares': {
      provoke: appliedThen(plain[0], asBlog, leaving(plain[0]), written(other), cleaningUp),
      says: '--take-over shop',
      hints: 1,
    },
    'the former store of a step': {
      provoke: edited(store[0], { name: 'acme-second' }, (person) => {
        person.edit('it', {}, renaming);
        person.flags.push('--prune');
      }),
      hints: 1,
      deletes,
    },
  };
}
