// The listings from which a hint advises an edit of `playbooks` in infra.yaml.
import { dirname, join, relative } from 'node:path';
import type { Listing } from '../../core/advised-listings.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { type PlaybookFile, readTextFile } from '../../playbook/files/playbook-files.ts';
import { playbookNameIn } from '../../playbook/files/playbook-name.ts';
import { type Configuration, selectStack, settingsOfStack, stackNames } from './configuration.ts';

/** The run's `files` stand in for a list that the stack lacks. */
export function listingOf(config: Configuration, stack: string | null, files: readonly PlaybookFile[] = []): Listing {
  const listed = selectStack(config, stack).playbooks;
  const playbooks = listed.length > 0 ? listed : files.map((file) => listedPath(config, file));
  const names = stackNames(config);
  if (stack === null || stack === UNSCOPED || names.length === 0) return { entry: null, playbooks };
  // A preview's entry is its pattern. One of its own name would not be ephemeral.
  const settings = settingsOfStack(config, stack);
  const entry = names.includes(stack) ? stack : names.find((name) => config.project?.stacks.get(name) === settings);
  return { entry: entry ?? stack, playbooks };
}

export function listedPath({ file }: Configuration, { path, fullPath }: PlaybookFile): string {
  return file === null ? path : relative(dirname(file), fullPath);
}

/** The file of the playbook with this name, beside infra.yaml or one folder below. Null unless exactly one is found. */
export async function findPlaybook({ file }: Configuration, name: string | null): Promise<string | null> {
  if (file === null || name === null) return null;
  const folder = dirname(file);
  const found: string[] = [];
  // An unreadable file must not fail a run for the sake of a hint.
  for (const path of await expandGlobs(folder, ['*.yaml', '*.yml', '*/*.yaml', '*/*.yml']).catch(() => [])) {
    const { text } = await readTextFile(join(folder, path)).catch(() => ({ text: '' }));
    if (/^workflow:/m.test(text) && text.includes(name) && playbookNameIn(text) === name) found.push(path);
  }
  return found.length === 1 ? (found[0] ?? null) : null;
}
