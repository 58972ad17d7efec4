// The values that a shell offers. Only local files are read: no request is sent, and nothing is written.

import { readdir } from 'node:fs/promises';
import { CODES, DiagnosticError } from '../../../core/diagnostics.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { hasSeveralStacks } from '../../../library/flags.ts';
import { googleNames, ProviderCatalogues } from '../../../library/wiring/catalogues.ts';
import {
  configuredPaths,
  readConfiguration,
  selectStack,
  stackNames,
} from '../../../library/workspace/configuration.ts';
import { selectedNames } from '../../../library/workspace/selected-stack-names.ts';
import { workspaceOf } from '../../../library/workspace/workspace.ts';
import { isPattern, orderOfStacks } from '../../../playbook/config/stacks.ts';
import { expandGlobs } from '../../../playbook/files/globs.ts';
import { parseFile, readPlaybookFiles, readTextFile } from '../../../playbook/files/playbook-files.ts';
import { loadPlaybooks } from '../../../playbook/load.ts';
import { shippedNames } from '../../../playbook/modules/shipped-modules.ts';
import { isOneLine } from '../../../playbook/syntax/scalars.ts';
import { child, childrenOf, scalarOf } from '../../../playbook/yaml/tree.ts';
import type { Invocation } from '../../command.ts';

/** The operands and flags are those of an unfinished command line. */
interface Request extends Pick<Invocation, 'host' | 'flags' | 'operands'> {
  /** The beginning of the value. */
  readonly typed: string;
}

type Source = (request: Request) => Promise<readonly string[]>;

const SOURCES: Readonly<Record<string, Source>> = {
  '<address>': steps,
  '[step]': steps,
  '<stack>': stacks,
  '<a,b>': stackLists,
  '<environment>': async (request) => [...((await workspaceFor(request)).config.project?.environments.keys() ?? [])],
  '<digest>': digests,
  '<service>': async () => (await googleNames()).services(),
  '<kind>': async ({ typed }) => (await googleNames()).listableKinds(typed),
  '<subject>': subjects,
  '[name]': outputs,
};

/** The values for the placeholder of a flag or an operand, such as `<stack>`. */
export function knownValues(placeholder: string, request: Request): Promise<readonly string[]> {
  return orNone(SOURCES[placeholder]?.(request));
}

const MAX_LENGTH = 500;
/** A playbook may be a stranger's, and these characters would end the quotes that the user has opened. */
const ACTIVE_IN_QUOTES = /["'`$\\!]/;

/** Whether a value is safe to put on a command line. */
export function isOfferable(value: string): boolean {
  return isOneLine(value, MAX_LENGTH) && !ACTIVE_IN_QUOTES.test(value);
}

/** A file that is missing or broken has nothing to offer. The command itself will say why. */
async function orNone<T>(values: Promise<readonly T[]> | undefined): Promise<readonly T[]> {
  try {
    return (await values) ?? [];
  } catch (error) {
    if (error instanceof DiagnosticError) return [];
    throw error;
  }
}

const playbooksOn = ({ operands }: Request) => operands.filter((word) => /\.(ya?ml|json)$/.test(word));

async function workspaceFor(request: Request) {
  return workspaceOf(request.host, request.flags, await readConfiguration(request, playbooksOn(request)[0]), false);
}

/** The playbooks on the line, else those of infra.yaml, else those in the current folder. */
async function playbookFiles(request: Request) {
  const { cwd } = request.host;
  if (playbooksOn(request).length > 0) return readPlaybookFiles(cwd, playbooksOn(request));
  const { project } = (await workspaceFor(request)).config;
  const { folder, playbooks } = project?.playbooks.length ? project : { folder: cwd, playbooks: ['*.yaml', '*.yml'] };
  const files = await readPlaybookFiles(folder, await expandGlobs(folder, playbooks));
  return files.filter(({ text }) => text?.includes('workflow'));
}

/** Loops and modules are expanded. The environment stays hidden, so no secret is offered. */
async function renderedSteps(request: Request) {
  const { project } = (await workspaceFor(request)).config;
  const source = { files: await playbookFiles(request), sets: [], workloads: [] };
  const results = await loadPlaybooks(source, {
    catalogues: await new ProviderCatalogues().loadAll(),
    project,
    needsSecrets: false,
    needsFilesets: false,
  });
  return results.flatMap(({ playbook, partial }) => (playbook ?? partial)?.steps ?? []);
}

/** A step's name stands for all its instances, so their addresses follow only once the name is typed. */
async function steps(request: Request): Promise<readonly string[]> {
  if (hasSeveralStacks(request.flags)) return stepsOfStacks(request);
  if (/[[/]/.test(request.typed)) return (await renderedSteps(request)).map(({ address }) => address);
  const workflows = (await playbookFiles(request)).flatMap((file) => child(parseFile(file).tree, 'workflow') ?? []);
  return workflows.flatMap(childrenOf).map(([, step]) => String(scalarOf(child(step, 'step')) ?? ''));
}

async function lastingStacks(request: Request): Promise<readonly string[]> {
  const { project } = (await workspaceFor(request)).config;
  return project === null ? [] : orderOfStacks(project.stacks);
}

/** The stacks that are typed already, followed by each of the others. */
async function stackLists(request: Request): Promise<readonly string[]> {
  const before = request.typed.split(',').slice(0, -1);
  return (await lastingStacks(request)).flatMap((stack) =>
    before.includes(stack) ? [] : [...before, stack].join(','),
  );
}

/** Under `--all`, `--stacks` and `--env`, an address starts with its stack. */
async function stepsOfStacks(request: Request): Promise<readonly string[]> {
  const { host, flags } = request;
  const { config } = await workspaceFor(request);
  const selected = selectedNames(flags, config);
  const ofStack = async (stack: string) => {
    const operands = await configuredPaths(host.cwd, selectStack(config, stack));
    const own = await orNone(
      steps({ ...request, operands, flags: { ...flags, all: false, stacks: [], environments: [] } }),
    );
    return own.map((address) => `${stack}:${address}`);
  };
  return (await Promise.all(selected.map(ofStack))).flat();
}

async function outputs(request: Request): Promise<readonly string[]> {
  const lists = (await playbookFiles(request)).flatMap((file) => child(parseFile(file).tree, 'outputs') ?? []);
  return lists.flatMap(childrenOf).map(([name]) => String(name));
}

async function stacks(request: Request): Promise<readonly string[]> {
  const { config, eventlog } = await workspaceFor(request);
  const declared = (await orNone(renderedSteps(request))).map(({ stack }) => stack);
  const logged = eventlog.kind === 'file' ? await orNone(stacksIn(eventlog.path)) : [];
  const named = [...stackNames(config), ...config.stacks.keys()].filter((name) => !isPattern(name));
  const all = [config.stack, ...named, ...declared, ...logged];
  return all.flatMap((stack) => (stack === null || stack === UNSCOPED ? [] : stack));
}

/** Searches the text, because a proper read verifies the chain and writes a checkpoint. */
async function stacksIn(log: string): Promise<readonly string[]> {
  return (await readTextFile(log)).text.match(/(?<="outcome":"\w+","stack":")[^"]+/g) ?? [];
}

async function digests(request: Request): Promise<readonly string[]> {
  const { folder } = await workspaceFor(request);
  await folder.check();
  const names = await readdir(folder.plans).catch(() => []);
  return names.flatMap((name) => /^([0-9a-f]{64})\.json$/.exec(name)?.[1] ?? []);
}

async function subjects({ typed }: Request): Promise<readonly string[]> {
  const kinds = (await googleNames()).kindsAfter(typed.replace(/^google\./, ''));
  return [
    ...kinds.map((kind) => `google.${kind}`),
    ...shippedNames().map((name) => `infra/${name}`),
    ...Object.keys(CODES),
  ];
}
