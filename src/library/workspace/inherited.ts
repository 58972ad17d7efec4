import type { ShortForm } from '../../core/documents/short-form.ts';
import { filled } from '../../playbook/yaml/tree.ts';
import type { Workspace } from './workspace.ts';

/** What infra.yaml gives to an imported playbook. */
export function inheritedFrom({ stack, project }: Workspace['config']): Omit<ShortForm, 'shorten'> {
  const input = filled(project?.defaults ?? null, 'input');
  // A template may give any input.
  const defaultInputs = input === null ? [] : input.kind === 'map' ? [...input.entries.keys()] : ['project'];
  return { usualStack: stack, defaultInputs };
}
