// The values that a shell offers. Only local files are read: no request is sent, and nothing is written.

import { readdir } from 'node:fs/promises';
import { CODES, DiagnosticError } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { ProviderCatalogues } from '../../library/wiring/catalogues.ts';
import { googleNames } from '../../library/wiring/providers.ts';
import { readConfiguration, stackNames } from '../../library/workspace/configuration.ts';
import { workspaceOf } from '../../library/workspace/workspace.ts';
import { isPattern } from '../../playbook/config/stacks.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { parseFile, readPlaybookFiles, readTextFile } from '../../playbook/files/playbook-files.ts';
import { loadPlaybooks } from '../../playbook/load.ts';
import { shippedNames } from '../../playbook/modules/shipped-modules.ts';
import { isOneLine } from '../../playbook/syntax/scalars.ts';
import { child, childrenOf, scalarOf } from '../../playbook/yaml/tree.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import type { Line } from './line.ts';

type Source = (call: Invocation, line: Line) => Promise<readonly string[]>;

/** By the placeholder of a flag or an operand. */
const SOURCES: Readonly<Record<string, Source>> = {
  '<address>': steps,
  '<stack>': stacks,
  '<digest>': digests,
  '<service>': async () => (await googleNames()).services(),
  '<kind>': async (_, { typed }) => (await googleNames()).listableKinds(typed),
  '<subject>': subjects,
  '[name]': outputs,
};

const MAX_LENGTH = 500;
/** A playbook may be a stranger's, and these characters would end the quotes that the user has opened. */
const ACTIVE_IN_QUOTES = /["'`$\\!]/;

/** Without a value, the shell offers files. */
export async function valuesFor(call: Invocation, command: CommandSpec, line: Line): Promise<readonly string[]> {
  const [operand = '', , operandChoices] = command.operands[line.operands.length] ?? [];
  const { syntax, choices, help } = line.flag ?? { syntax: operand, choices: operandChoices, help: '' };
  const placeholder = syntax.split(' ').at(-1) ?? '';
  const values = choices ?? listedIn(placeholder, help) ?? (await orNone(SOURCES[placeholder]?.(call, line)));
  const isPlain = (value: string) => isOneLine(value, MAX_LENGTH) && !ACTIVE_IN_QUOTES.test(value);
  return [...new Set(values)].filter((value) => value.startsWith(line.typed) && isPlain(value));
}

/** The choices that `--help` shows, where the verb checks them itself. */
function listedIn(placeholder: string, help: string): readonly string[] | undefined {
  if (['<format>', '<forge>'].includes(placeholder)) return help.split(': ')[1]?.split(/, | or /);
  return placeholder.includes('|') ? placeholder.slice(1, -1).split('|') : undefined;
}

/** A file that is missing or broken has nothing to offer. The verb itself will say why. */
async function orNone<T>(values: Promise<readonly T[]> | undefined): Promise<readonly T[]> {
  try {
    return (await values) ?? [];
  } catch (error) {
    if (error instanceof DiagnosticError) return [];
    throw error;
  }
}

const playbooksOn = ({ operands }: Line) => operands.filter((word) => /\.(ya?ml|json)$/.test(word));

async function workspaceFor(call: Invocation, line: Line) {
  const last = (flag: string) => line.given.get(flag)?.at(-1) ?? null;
  const flags = {
    ...call.flags,
    config: last('--config'),
    eventlog: last('--eventlog'),
    emulator: line.given.has('--emulator'),
  };
  return workspaceOf(call.host, flags, await readConfiguration({ ...call, flags }, playbooksOn(line)[0]), false);
}

/** The playbooks on the line, else those of infra.yaml, else those in the current folder. */
async function playbookFiles(call: Invocation, line: Line) {
  const { cwd } = call.host;
  if (playbooksOn(line).length > 0) return readPlaybookFiles(cwd, playbooksOn(line));
  const { project } = (await workspaceFor(call, line)).config;
  const { folder, playbooks } = project?.playbooks.length ? project : { folder: cwd, playbooks: ['*.yaml', '*.yml'] };
  const files = await readPlaybookFiles(folder, await expandGlobs(folder, playbooks));
  return files.filter(({ text }) => text?.includes('workflow'));
}

/** Loops and modules are expanded. The environment stays hidden, so no secret is offered. */
async function renderedSteps(call: Invocation, line: Line) {
  const { project } = (await workspaceFor(call, line)).config;
  const source = { files: await playbookFiles(call, line), sets: [], workloads: [] };
  const results = await loadPlaybooks(source, {
    catalogues: await new ProviderCatalogues().loadAll(),
    project,
    needsSecrets: false,
  });
  return results.flatMap(({ playbook, partial }) => (playbook ?? partial)?.steps ?? []);
}

/** A step's name stands for all its instances, so their addresses follow only once the name is typed. */
async function steps(call: Invocation, line: Line): Promise<readonly string[]> {
  if (/[[/]/.test(line.typed)) return (await renderedSteps(call, line)).map(({ address }) => address);
  const workflows = (await playbookFiles(call, line)).flatMap((file) => child(parseFile(file).tree, 'workflow') ?? []);
  return workflows.flatMap(childrenOf).map(([, step]) => String(scalarOf(child(step, 'step')) ?? ''));
}

async function outputs(call: Invocation, line: Line): Promise<readonly string[]> {
  const lists = (await playbookFiles(call, line)).flatMap((file) => child(parseFile(file).tree, 'outputs') ?? []);
  return lists.flatMap(childrenOf).map(([name]) => String(name));
}

async function stacks(call: Invocation, line: Line): Promise<readonly string[]> {
  const { config, eventlog } = await workspaceFor(call, line);
  const declared = (await orNone(renderedSteps(call, line))).map(({ stack }) => stack);
  const logged = eventlog.kind === 'file' ? await orNone(stacksIn(eventlog.path)) : [];
  const named = [...stackNames(config), ...config.stacks.keys()].filter((name) => !isPattern(name));
  const all = [config.stack, ...named, ...declared, ...logged];
  return all.flatMap((stack) => (stack === null || stack === UNSCOPED ? [] : stack));
}

/** Searches the text, because a proper read verifies the chain and writes a checkpoint. */
async function stacksIn(log: string): Promise<readonly string[]> {
  return (await readTextFile(log)).text.match(/(?<="outcome":"\w+","stack":")[^"]+/g) ?? [];
}

async function digests(call: Invocation, line: Line): Promise<readonly string[]> {
  const { folder } = await workspaceFor(call, line);
  await folder.check();
  const names = await readdir(folder.plans).catch(() => []);
  return names.flatMap((name) => /^([0-9a-f]{64})\.json$/.exec(name)?.[1] ?? []);
}

async function subjects(_: Invocation, { typed }: Line): Promise<readonly string[]> {
  const kinds = (await googleNames()).kindsAfter(typed.replace(/^google\./, ''));
  return [
    ...kinds.map((kind) => `google.${kind}`),
    ...shippedNames().map((name) => `infra/${name}`),
    ...Object.keys(CODES),
  ];
}
