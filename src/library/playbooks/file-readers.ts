// Which stacks of infra.yaml read a file. It loads no stack, so it also answers for one that this run could not load.

import { readFileSync } from 'node:fs';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { once, orNull } from '../../core/values/value.ts';
import type { FileReaders } from '../../plan/engine-ports.ts';
import type { StackSettings } from '../../playbook/config/stacks.ts';
import { filesMatching } from '../../playbook/files/globs.ts';
import { naming } from '../../playbook/files/path-patterns.ts';
import { realPath } from '../../playbook/files/unrecorded-path.ts';
import type { Call } from '../run/call.ts';
import { settingsOfStack } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

/**
 * Tells a hint which other stacks an advised edit would reach, and in which file a variable would reach only one stack.
 * Undefined if infra.yaml lists no stacks.
 */
export function fileReadersOf({ host, flags }: Call, { config, fullSource }: LoadedPlaybook): FileReaders | undefined {
  const { file, project } = config;
  if (file === null || project === null || project.stacks.size === 0) return undefined;
  const textOf = once(textOrNothing);
  const filesOf = stackFiles(config, dirname(file));
  /** The stack's last workload file, if a value there would count for that stack alone, and its files' text `suits`. */
  const ownFile = (stack: string, variable: string, suits: (text: string) => boolean) => {
    const { playbooks, workloads, othersWorkloads } = filesOf(stack);
    const last = workloads.at(-1);
    const isOverridden = flags.workloads.length > 0 || fullSource.sets.some((set) => set.startsWith(variable));
    if (last === undefined || isOverridden || othersWorkloads.includes(last)) return undefined;
    return suits([file, ...playbooks, ...workloads].map(textOf).join('\n')) ? relative(host.cwd, last) : undefined;
  };
  return {
    otherStacks(stack, [playbook, ...modules]) {
      const { playbooks, others } = filesOf(stack);
      const edited = playbook === undefined ? playbooks : [realPath(resolve(host.cwd, playbook))];
      const reads = (path: string) => edited.includes(path) || modules.some((module) => mayUse(textOf(path), module));
      return others.filter((other) => other.playbooks.some(reads)).map(({ name }) => name);
    },
    isInOwnFile(stack, variable) {
      const { workloads, othersWorkloads } = filesOf(stack);
      return mentions(workloads.filter((path) => !othersWorkloads.includes(path)).map(textOf), variable);
    },
    ownFileFor: (stack, variable) => ownFile(stack, variable, (text) => readsOf(text, variable) === 1),
    ownFileForNew(stack, variable) {
      const isNew = (text: string) => !mentions([text, ...filesOf(stack).othersWorkloads.map(textOf)], variable);
      return ownFile(stack, variable, (text) => readsOf(text, variable) === 0 && isNew(text));
    },
  };
}

/** Returns a function that gives the files which infra.yaml, in `folder`, lists for a stack and for the others. */
function stackFiles(config: LoadedPlaybook['config'], folder: string) {
  const matching = once((glob: string) => filesMatching(folder, naming([glob])).toSorted());
  const real = once(realPath);
  const listed = (settings: StackSettings | null) => ({
    playbooks: (settings?.playbooks ?? config.project?.playbooks ?? []).flatMap(matching).map(real),
    workloads: settings?.workloads.flatMap(matching) ?? [],
  });
  return once((stack: string) => {
    // A pattern stands for other stacks, even if `stack` matches it.
    const besides = [...(config.project?.stacks ?? [])].filter(([name]) => name !== stack);
    const others = besides.map(([name, settings]) => ({ name, ...listed(settings) }));
    return {
      ...listed(settingsOfStack(config, stack)),
      others,
      othersWorkloads: others.flatMap((one) => one.workloads),
    };
  });
}

function mayUse(playbook: string, module: string): boolean {
  const uses = [...playbook.matchAll(/\buse"?: *["']?([^\s,"'}]+)/g)].map(([, path = '']) => basename(path));
  return uses.some((name) =>
    [basename(module), basename(module, extname(module)), basename(dirname(module))].includes(name),
  );
}

/** A template that takes the whole workload may read any variable, and a YAML alias may repeat any template. */
function readsOf(text: string, variable: string): number {
  if (/[:-] \*\w/.test(text)) return Infinity;
  const templates = text.match(/\{\{.*?\}\}|\b(?:when|enabled|until|in):.*?$/gms) ?? [];
  const reads = [...templates.join('\n').matchAll(/\bworkload\b(?:\.(\w+))?/g)];
  return reads.filter(([, name = variable]) => name === variable).length;
}

function mentions(texts: readonly string[], variable: string): boolean {
  return texts.some((text) => text.split(/\W+/).includes(variable));
}

function textOrNothing(path: string): string {
  return orNull(() => readFileSync(path, 'utf8')) ?? '';
}
