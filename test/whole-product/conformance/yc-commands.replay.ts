// Holds the fake's flags and infra's command lines against a transcript of yc's public reference.
import { readFileSync } from 'node:fs';
import { expect, inject, test } from 'vitest';
import { GLOBAL_FLAGS } from '../../../src/emulator/yc/cli/flags.ts';
import { COMMANDS } from '../../../src/emulator/yc/commands.ts';
import { CHILD_KINDS, LISTED_KINDS } from '../../../src/providers/yandex/actions.ts';
import { parentsOf } from '../../../src/providers/yandex/children/identity.ts';
import { beforeFlags } from '../../../src/providers/yandex/yc/errors.ts';
import { GETTABLE_KINDS, readsOfOther } from '../../../src/providers/yandex/yc/undeclarable-kinds.ts';
import { EVENTS, EVENTS_EDITS, POLICIES, POLICIES_EDITS } from '../../support/yandex-services/events.ts';
import { COMMON, COMMON_EDITS, SETTINGS, SETTINGS_EDITS } from '../../support/yandex-services/settings.ts';
import { EDITS, EVERYTHING, MACHINE, MACHINE_EDITS, openYcWithKnobs } from '../../support/yandex-services/steps.ts';
import { playLife } from '../../support/yandex-services/whole-life.ts';
import { LOOKED_UP, LOOKED_UP_VERBS } from './support/yc-looked-up.ts';

declare module 'vitest' {
  interface ProvidedContext {
    ycReference: string;
  }
}

type Flags = Readonly<Record<string, string | { readonly properties: readonly string[] }>>;

interface Reference {
  readonly globalFlags: Flags;
  readonly verbs: Readonly<Record<string, readonly string[]>>;
  readonly commands: Readonly<Record<string, { readonly flags: Flags }>>;
}

const reference: Reference = JSON.parse(readFileSync(inject('ycReference'), 'utf8'));

const named = (...flags: readonly string[]): Flags => Object.fromEntries(flags.map((flag) => [`--${flag}`, 'string']));
const TARGET = ['id', 'name'];
const BINDING = named(...TARGET, 'async', 'role', 'subject');

/** These verbs have the same flags on every page that has them. */
const UNIFORM: Readonly<Record<string, Flags>> = {
  list: named('limit'),
  get: named(...TARGET),
  delete: named(...TARGET, 'async'),
  start: named(...TARGET, 'async'),
  stop: named(...TARGET, 'async'),
  update: named(...TARGET, 'async', 'new-name', 'description', 'labels'),
  'add-labels': named(...TARGET, 'async', 'labels'),
  'remove-labels': named(...TARGET, 'async', 'labels'),
  'list-operations': named(...TARGET, 'limit'),
  'list-access-bindings': named(...TARGET, 'limit'),
  'add-access-binding': BINDING,
  'remove-access-binding': BINDING,
};

/** Null if the reference has no such command. */
function flagsOf(command: string): Flags | null {
  const words = command.replace(' v0 ', ' ');
  const own = reference.commands[words]?.flags ?? (LOOKED_UP[words] && named(...LOOKED_UP[words]));
  if (own) return own;
  const [, group = '', verb = ''] = /^(.*) (\S+)$/.exec(words) ?? [];
  return (reference.verbs[group] ?? LOOKED_UP_VERBS[group])?.includes(verb) ? (UNIFORM[verb] ?? null) : null;
}

test('the fake takes no command or flag that the reference lacks', () => {
  const unknown = COMMANDS.flatMap(({ words, flags }) => {
    const known = flagsOf(words);
    if (known === null) return [words];
    const accepted = Object.keys(flags).filter((flag) => flags[flag] !== 'missing');
    return accepted.filter((flag) => !(`--${flag}` in known)).map((flag) => `${words} --${flag}`);
  });
  expect([...unknown, ...Object.keys(GLOBAL_FLAGS).filter((flag) => !(`--${flag}` in reference.globalFlags))]).toEqual(
    [],
  );
});

test('the reference and the fake have the commands that follow from our tables of kinds', () => {
  const ofKinds = LISTED_KINDS.flatMap(({ command, requests, naming }) => {
    const labels = requests.replacesLabels ? [] : ['add-labels', 'remove-labels'];
    const operations = requests.lacksOperations || naming.asId ? [] : ['list-operations'];
    return ['list', 'get', ...(requests.subcommand ? [] : ['update']), 'delete', ...labels, ...operations].map(
      (verb) => [...command, verb],
    );
  });
  const ofChildren = CHILD_KINDS.flatMap((kind) =>
    parentsOf(kind).flatMap((parent) => [
      beforeFlags(kind.child.list({ ...parent, id: '' })),
      ...(kind.isGrant ? ['add', 'remove'].map((verb) => [...parent.kind.command, `${verb}-access-binding`]) : []),
    ]),
  );
  const ofOthers = GETTABLE_KINDS.flatMap(readsOfOther);
  const ours = [...ofKinds, ...ofChildren, ...ofOthers].map((words) => words.join(' '));
  expect(ours.filter((words) => flagsOf(words) === null || !COMMANDS.some((one) => one.words === words))).toEqual([]);
});

function problemsOf(argv: readonly string[]): readonly string[] {
  const line = `${argv.join(' ')} `;
  const { words = line } = COMMANDS.find((command) => line.startsWith(`${command.words} `)) ?? {};
  const known = { ...reference.globalFlags, ...flagsOf(words) };
  return argv.flatMap((word, index) => {
    const flag = /^--[a-z0-9-]+/.exec(word)?.[0];
    if (flag === undefined || flag === '--version') return [];
    const type = known[flag];
    if (type === undefined) return [`${words} ${flag}`];
    if (typeof type === 'string') return [];
    const keys = [...(argv[index + 1] ?? '').matchAll(/(?:^|,)([a-z0-9-]+)=/g)].map(([, key = '']) => key);
    return keys.filter((key) => !type.properties.includes(key)).map((key) => `${words} ${flag} ${key}`);
  });
}

test.each([
  ['the services', EVERYTHING, EDITS],
  // `yc` can't unset a setting of PostgreSQL, so that edit stays open.
  ['nested settings', SETTINGS, SETTINGS_EDITS, 2],
  ['triggers and log options', EVENTS, EVENTS_EDITS],
  ['the policies of Kubernetes', POLICIES, POLICIES_EDITS],
  ['common settings', COMMON, COMMON_EDITS],
  ['a machine', MACHINE, MACHINE_EDITS],
])(
  'the command lines for %s have only flags and properties of the reference',
  async (_, steps, edits, exitOfEdit = 0) => {
    const cloud = await openYcWithKnobs();
    await playLife(cloud, steps, edits, exitOfEdit);
    expect([...new Set(cloud.fake.commands().flatMap(({ argv }) => problemsOf(argv)))]).toEqual([]);
  },
);
