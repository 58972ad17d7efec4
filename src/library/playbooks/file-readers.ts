// Which stacks of infra.yaml read a file. It loads no stack, so it also answers for one that this run could not load.
import { readFileSync } from 'node:fs';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { once } from '../../core/values/value.ts';
import type { FileReaders } from '../../plan/engine-ports.ts';
import type { StackSettings } from '../../playbook/config/stacks.ts';
import { filesMatching } from '../../playbook/files/globs.ts';
import { naming } from '../../playbook/files/path-patterns.ts';
import type { Call } from '../run/call.ts';
import { settingsOfStack } from '../workspace/configuration.ts';
import { realPath } from '../workspace/unused-configs.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

export function fileReadersOf(
  { host: { cwd }, flags }: Call,
  { config, fullSource }: LoadedPlaybook,
): FileReaders | undefined {
  const { file, project } = config;
  if (file === null || project === null || project.stacks.size === 0) return undefined;
  const real = once((path: string) => realPath(resolve(cwd, path)));
  const filesOf = once((glob: string) => filesMatching(dirname(file), naming([glob])).toSorted());
  const textOf = once(textOrNothing);
  const playbooksOf = (settings: StackSettings | null) =>
    (settings?.playbooks ?? project.playbooks ?? []).flatMap(filesOf).map(real);
  // A pattern stands for other stacks, even if `stack` matches it.
  const besides = (stack: string) => [...project.stacks].filter(([name]) => name !== stack);
  const workloadsOf = (settings: StackSettings | null) => settings?.workloads.flatMap(filesOf) ?? [];
  const othersWorkloads = (stack: string) => besides(stack).flatMap(([, other]) => workloadsOf(other));
  const othersText = (stack: string) => othersWorkloads(stack).map(textOf).join('\n');
  const ownFile = (stack: string, variable: string, suits: (text: string) => boolean) => {
    const settings = settingsOfStack(config, stack);
    const workloads = workloadsOf(settings);
    const last = workloads.at(-1);
    const isOverridden = flags.workloads.length > 0 || fullSource.sets.some((set) => set.startsWith(variable));
    if (last === undefined || isOverridden || othersWorkloads(stack).includes(last)) return undefined;
    return suits([file, ...playbooksOf(settings), ...workloads].map(textOf).join('\n'))
      ? relative(cwd, last)
      : undefined;
  };
  return {
    otherStacks(stack, [playbook, ...modules]) {
      const edited = playbook === undefined ? playbooksOf(settingsOfStack(config, stack)) : [real(playbook)];
      const reads = (path: string) => edited.includes(path) || modules.some((module) => mayUse(textOf(path), module));
      return besides(stack).flatMap(([name, settings]) => (playbooksOf(settings).some(reads) ? name : []));
    },
    isInOwnFile(stack, variable) {
      const own = workloadsOf(settingsOfStack(config, stack)).filter((path) => !othersWorkloads(stack).includes(path));
      return mentions(own.map(textOf), variable);
    },
    ownFileFor: (stack, variable) => ownFile(stack, variable, (text) => readsOf(text, variable) === 1),
    ownFileForNew: (stack, variable) =>
      ownFile(
        stack,
        variable,
        (text) => readsOf(text, variable) === 0 && !mentions([text, othersText(stack)], variable),
      ),
  };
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
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
