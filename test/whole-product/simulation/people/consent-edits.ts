// The team writes the words that end a default protection in the plan that deletes, and takes them out again.
import { kindWithId } from '../kinds/catalogue.ts';
import { addressOf, type Resource } from '../playbooks.ts';
import { declare, type Editing, MOST_STEPS, removable, takeOut } from './editor.ts';

/** Stores with an immutable field, with a parent, and a key, which no word frees. */
const STORES = ['bucket', 'repo', 'table', 'database', 'pgdb', 'lockbox', 'kms'];

const holdsData = ({ kind }: Resource) => kind.holdsData === true;

function addStore(editing: Editing): string | null {
  if (editing.playbook.resources.length >= MOST_STEPS) return null;
  return `adds ${declare(editing, kindWithId(editing.dice.pick(STORES)), false, {}).step}`;
}

/** The team overlooks some, such as the contents of a store, or its namesake in another stack. */
function list({ dice, playbook, urnsOf }: Editing, resources: readonly Resource[]): string {
  const urns = resources
    .filter(holdsData)
    .flatMap(urnsOf)
    .filter(() => dice.chance(0.75));
  for (const urn of urns) playbook.unprotect.add(urn);
  return `lists ${urns.join(', ') || 'nothing'} under unprotect`;
}

function removeWithEntries(editing: Editing): string | null {
  const { dice, playbook } = editing;
  const target = dice.maybe(removable(playbook).filter(holdsData));
  if (target === undefined) return null;
  return `removes ${takeOut(playbook, target)}, and ${list(editing, playbook.removed)}`;
}

function replaceByWords({ dice, playbook }: Editing): string | null {
  const choices = playbook.resources.flatMap((resource) =>
    resource.kind.mutableFields.filter(({ isFixed }) => isFixed).map((field) => ({ resource, field })),
  );
  const chosen = dice.maybe(choices);
  if (chosen === undefined) return null;
  const { resource, field } = chosen;
  const path = `input.${field.input}`;
  const present = resource.edits[path] ?? field.values[0];
  const words = {
    [path]: dice.pick(field.values.filter((value) => value !== present)),
    replace: true,
    ...(dice.chance(0.6) && { protect: false }),
  };
  Object.assign(resource.edits, words);
  return `writes ${JSON.stringify(words)} in ${addressOf(resource)}`;
}

function dropWords({ playbook }: Editing): string {
  playbook.unprotect.clear();
  for (const { edits } of playbook.resources) {
    edits['replace'] = undefined;
    if (edits['protect'] === false) edits['protect'] = undefined;
  }
  return 'removes each unprotect entry, protect: false and replace: true';
}

export const CONSENT_EDITS = {
  'add store': addStore,
  'list declared': (editing) => list(editing, editing.playbook.resources),
  'remove with entries': removeWithEntries,
  'replace by words': replaceByWords,
  'drop words': dropWords,
} satisfies Record<string, (editing: Editing) => string | null>;
