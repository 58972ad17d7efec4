// The team declares workloads that get hotfixes in the console, and lists their fields under `replace_on`.
import { kindWithId } from '../kinds/catalogue.ts';
import { hasVariable, hotfixFields, withoutPositions } from '../kinds/kind.ts';
import type { Resource } from '../playbooks.ts';
import { declare, type Editing, MOST_STEPS, setting } from './editor.ts';

const WORKLOADS = ['workers', 'lambda'];

function listable({ kind }: Resource): string[] {
  return hotfixFields(kind).map(({ input }) => withoutPositions(input));
}

function addWorkload(editing: Editing): string | null {
  const { dice, playbook } = editing;
  if (playbook.resources.length >= MOST_STEPS) return null;
  const resource = declare(editing, kindWithId(dice.pick(WORKLOADS)), false, {});
  if (dice.chance(0.3)) return `adds ${resource.step}`;
  resource.edits['replace_on'] = listable(resource);
  return `adds ${resource.step}, with replace_on`;
}

export const HOTFIX_EDITS = {
  'add workload': addWorkload,
  'edit workload': setting(({ kind }) => hotfixFields(kind).map(({ input, values }) => [`input.${input}`, ...values])),
  'edit replace_on': setting((resource) =>
    hasVariable(resource.kind) ? [['replace_on', ...listable(resource).map((path) => [path]), undefined]] : [],
  ),
} satisfies Record<string, (editing: Editing) => string | null>;
