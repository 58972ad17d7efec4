// A command without a version belongs to its service's default tree, which Yandex and the profile can move.
import { LISTED_KINDS } from '../actions.ts';
import type { Yc } from './reads.ts';

/** Services by the state of their default tree. */
export interface CommandTrees {
  readonly expected: readonly string[];
  readonly moved: readonly string[];
  /** The services whose help could not be read. */
  readonly unread: readonly string[];
}

const EXPECTED_TREE = 'v0';
/** The help of a service that has only one tree lacks this sentence. */
const DEFAULT_TREE = /tree (v\d+)\b[^.]*\bis the default/i;

/** Asks the help of each service whose commands infra writes without a version. Needs no network. */
export async function readTrees({ runner, profile, settings }: Yc): Promise<CommandTrees> {
  const services = LISTED_KINDS.flatMap(({ command: [service = '', tree] }) => (tree === EXPECTED_TREE ? [] : service));
  const trees: Record<keyof CommandTrees, string[]> = { expected: [], moved: [], unread: [] };
  for (const service of [...new Set(services)].sort()) {
    const help = await runner.run([service, '--help', '--profile', profile], settings.commandTimeout);
    const tree = DEFAULT_TREE.exec(`${help.stdout}\n${help.stderr}`)?.[1] ?? EXPECTED_TREE;
    if (help.isSuccess) trees[tree === EXPECTED_TREE ? 'expected' : 'moved'].push(service);
    else trees.unread.push(service);
  }
  return trees;
}
