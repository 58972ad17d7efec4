// Finds the origin of a value, and the other stacks that read it, for the advice "declare the live value".

import type { ValueOrigin } from '../../core/advised-edits.ts';
import type { Step } from '../../core/steps/step.ts';
import { editableValues, nearestKeys } from '../../playbook/edit/input-edits.ts';
import { Trace } from '../../playbook/edit/trace-to-source.ts';
import { StepInFile } from '../../playbook/edit/written-steps.ts';
import { scalarOf } from '../../playbook/yaml/tree.ts';
import type { FileReaders } from '../engine-ports.ts';

const ENVIRONMENT = /(?<![\w.])env(?:\.(\w+)|\[['"](\w+)['"]\])/g;

/** Where the step's value at `path` comes from. For a value that it lacks, that is the list or map around it. */
export function originOfValue(step: Step, stack: string, path: string, readers?: FileReaders): ValueOrigin {
  const keys = nearestKeys(editableValues(step), path);
  const { source, variables } = new Trace(step, { kind: 'replace', keys, value: null });
  const templates = String(scalarOf(source?.node ?? null)).match(/\{\{.*?\}\}/gs) ?? [];
  const fromEnv = [...templates.join().matchAll(ENVIRONMENT)].map(([, dotted, quoted]) => dotted ?? quoted ?? '');
  const isOwn = variables.some(([variable]) => readers?.isInOwnFile(stack, String(variable)));
  return { path, fromEnv, sharedWith: fromEnv.length > 0 || isOwn ? [] : otherReadersOf(step, stack, readers) };
}

/** The other stacks that read the step, or the use of its shipped module. */
export function otherReadersOf(step: Step, stack: string, readers?: FileReaders): readonly string[] {
  const files = StepInFile.chainOf(step).flatMap(({ file, isInShippedModule }) => (isInShippedModule ? [] : file));
  return readers?.otherStacks(stack, files) ?? [];
}
