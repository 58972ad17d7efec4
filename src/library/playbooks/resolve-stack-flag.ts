// A stack of infra.yaml stands for its playbooks and workload, and a run stays inside it.
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { ITS_FILE, listingWords, relistingWords } from '../../core/advised-listings.ts';
import { advice, type Hint, infra } from '../../core/command-hints.ts';
import { diagnostic, failure, shortList, throwErrors } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { allClaims, type OwnershipModel } from '../../core/log/fold.ts';
import { type Playbook, playbooksIn, type Step } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { isObjectPath } from '../../playbook/files/playbook-files.ts';
import { flagWords, hasSeveralStacks, STACKS_FLAGS } from '../flags.ts';
import type { Call } from '../run/call.ts';
import { withLogs } from '../wiring/logs.ts';
import {
  type Configuration,
  configuredPaths,
  readConfiguration,
  refuseMissedPlaybooks,
  settingsOfStack,
  stackNames,
} from '../workspace/configuration.ts';
import { listedPath, listingOf } from '../workspace/listings.ts';
import { checkUnusedConfigs } from '../workspace/unused-configs.ts';
import { hasLogOnStdin, type LoadedPlaybook, workspaceOf } from '../workspace/workspace.ts';

const OF_OTHERS = 'Another repository on this log may own it.';

/**
 * Checks `--stack` against infra.yaml. A call without playbooks gets those of its stack, or of `playbooks:`.
 * Throws DiagnosticError.
 */
export async function inStack<Given extends Call>(call: Given): Promise<Given> {
  const { flags, playbooks: given, command } = call;
  if (hasSeveralStacks(flags)) refuseFlagsOfOneStack(call);
  if (hasSeveralStacks(flags) || (given.length > 0 && flags.stack === null)) return call;
  const config = await readConfiguration(call, given[0]);
  if (stackNames(config).length === 0) {
    // `orphans` opens each file of `playbooks:` by itself, under the infra.yaml that is nearest to it.
    if (given.length > 0 || config.playbooks.length === 0 || command === 'orphans') return call;
    return withListedPlaybooks(call, config);
  }
  await requireKnownStack(call, config);
  // The playbooks may say nothing of a stack that only the log knows, such as the bootstrap.
  if (given.length > 0 || (command === 'drift' && config.selected === null)) return call;
  const stack = chosenStack(call, config);
  const chosen = { ...call, flags: { ...flags, stack }, ...(flags.stack === null && { hasDefaultStack: true }) };
  const listed = await withListedPlaybooks(chosen, config);
  if (listed.playbooks.length === 0 && command !== 'drift') {
    const retire = advice`${OF_OTHERS} If it is yours, and has left infra.yaml: ${infra('destroy', '--stack', stack, '--retired')}`;
    const unlisted = command === 'destroy' ? retire : `${OF_OTHERS} If it is yours, add it to infra.yaml.`;
    const hint = config.selected === null ? unlisted : listingWords(listingOf(config, stack), ITS_FILE);
    throw failure('CONFIG_INVALID', `infra.yaml has no playbook for the stack ${stack}.`, hint);
  }
  return listed;
}

const USUAL_PLAYBOOK = 'playbook.yaml';

/** Gives a call without playbooks the playbook.yaml of the current folder, unless there is an infra.yaml. */
export async function withUsualPlaybook(call: Call): Promise<Call> {
  if (call.playbooks.length > 0 || hasSeveralStacks(call.flags)) return call;
  if (!existsSync(join(call.host.cwd, USUAL_PLAYBOOK)) || (await readConfiguration(call)).file !== null) return call;
  call.listener.note(`using ${USUAL_PLAYBOOK} of the current folder`);
  return { ...call, playbooks: [USUAL_PLAYBOOK] };
}

async function withListedPlaybooks<Given extends Call>(call: Given, config: Configuration): Promise<Given> {
  const { flags, host } = call;
  await refuseMissedPlaybooks(config);
  const paths = await configuredPaths(host.cwd, config);
  const playbooks = paths.map((path) => ({ path, fullPath: resolve(host.cwd, path) }));
  await checkUnusedConfigs(call, config, playbooks);
  // A playbook in a subfolder may have another infra.yaml nearer to it, or find none.
  const isFound = async (path: string) => (await readConfiguration(call, path)).file === config.file;
  const pinned = (await Promise.all(paths.map(isFound))).includes(false) ? { config: config.file } : {};
  return { ...call, playbooks: paths, hasStackPlaybooks: true, flags: { ...flags, ...pinned } };
}

function refuseFlagsOfOneStack({ flags, playbooks }: Call): void {
  const [word, second] = flagWords(flags, ...STACKS_FLAGS);
  if (flags.all && second !== undefined)
    throw failure('USAGE', `--all and ${second} both select stacks.`, 'give only one of the two');
  if (playbooks.length > 0)
    throw failure('USAGE', `${word} takes the playbooks of each stack from infra.yaml.`, 'leave the playbooks out');
  const given = (...names: readonly (keyof typeof flags)[]) => names.flatMap((name) => flagWords(flags, name)[0] ?? []);
  const [valueFlag] = given('stack', 'sets', 'workloads');
  if (valueFlag !== undefined) {
    const detail = `${valueFlag} can't be used with ${word}: each stack has its own name and values in infra.yaml.`;
    throw failure('USAGE', detail, `leave ${valueFlag} out, or run one stack with --stack`);
  }
  const [other] = given('record', 'replay', 'planDestroy');
  if (other !== undefined)
    throw failure('USAGE', `${other} works on one stack at a time.`, `use --stack in place of ${word}`);
}

function chosenStack({ flags, command }: Call, config: Configuration): string {
  const stack = flags.stack ?? config.stack;
  if (stack !== null) return stack;
  const hint = `add --stack with one of ${shortList(stackNames(config))}`;
  throw failure('USAGE', `infra ${command} needs a stack of infra.yaml, or a playbook.`, hint);
}

/** The log's stacks count too, so that one that has left infra.yaml can still be checked and destroyed. */
export async function requireKnownStack(call: Call, config: Configuration): Promise<void> {
  const { stack } = call.flags;
  if (stack === null || stackNames(config).length === 0 || settingsOfStack(config, stack) !== null) return;
  if (await isInLog(call, config, stack)) return;
  const names = stackNames(config);
  const detail = `infra.yaml has no stack ${JSON.stringify(stack)}, and the event log does not know it. Its stacks are ${shortList(names)}.`;
  throw failure('STACK_NOT_NAMED', detail, didYouMean(stack, names) ?? 'add it to stacks: in infra.yaml');
}

export async function isInLog(call: Call, config: Configuration, stack: string): Promise<boolean> {
  const workspace = workspaceOf(call.host, call.flags, config, false);
  // Stdin can be read only once, and no command that writes takes its log from there.
  if (hasLogOnStdin(workspace)) return true;
  await call.catalogues.loadAll();
  return withLogs(call, workspace, async ({ log }) => {
    for (const target of new Set(['cloud', ...(await log.read('cloud')).targets])) {
      const { model, openIntents } = await log.read(target);
      if (knows(model, stack) || openIntents.some(({ intent }) => intent.provider_fact.stack === stack)) return true;
    }
    return false;
  });
}

function knows(model: OwnershipModel, stack: string): boolean {
  const entries = [...allClaims(model), ...model.tombstones.values()];
  return entries.some((entry) => entry.stack === stack);
}

/** `infra output url` names an output, and `infra output shop.yaml` a playbook. */
export function isPlaybookWord(cwd: string, word: string): boolean {
  return isObjectPath(word) || /\.(ya?ml|json)$/i.test(word) || existsSync(resolve(cwd, word));
}

/** The workload files of the selected stack, relative to the current folder. Throws DiagnosticError. */
export async function stackWorkloads(cwd: string, { file, selected }: Configuration): Promise<readonly string[]> {
  if (file === null || selected === null) return [];
  const paths: string[] = [];
  for (const pattern of selected.workloads) {
    const found = await expandGlobs(dirname(file), [pattern]);
    if (found.length === 0) {
      const or = selected.environment === null ? '' : ` or its environment ${selected.environment}`;
      const detail = `In the workload of stack ${selected.name}${or} in infra.yaml, "${pattern}" matches no file.`;
      throw failure('CONFIG_INVALID', detail, 'correct the entry; a symbolic link is not followed');
    }
    paths.push(...found.map((path) => relative(cwd, join(dirname(file), path))));
  }
  return paths;
}

type Loaded = Pick<LoadedPlaybook, 'playbook' | 'options' | 'config' | 'fullSource'>;

/** The steps that run, and the `defaults`, whose stack a prune works in. */
function stackedSteps(playbook: Playbook): readonly Step[] {
  const steps = playbook.steps.filter(({ skip }) => skip === null);
  return [...steps, ...playbooksIn(playbook).flatMap(({ defaults = [] }) => defaults.slice(0, 1))];
}

/** The one stack that all steps name themselves, if it is not the run's. Its settings are the ones that they need. */
export function ownStackOf({ playbook, options, config }: Loaded): string | null {
  if (stackNames(config).length === 0) return null;
  const [only = null, ...others] = new Set(playbook.steps.flatMap(({ skip, stack }) => (skip ? [] : [stack])));
  return others.length === 0 && only !== options.stack ? only : null;
}

/**
 * Where infra.yaml has `stacks`, `--stack` admits no step of another one. Without the flag, only steps that would run
 * with another stack's settings are refused. Throws DiagnosticError.
 */
export function refuseOtherStacks(call: Call, loaded: Loaded): void {
  const { flags, command } = call;
  const { playbook, options, config } = loaded;
  // A clean-up of named resources may be for a stack that the playbook has left.
  const isCleanUp = command === 'orphans' && flags.planDestroy !== null && flags.targets.length > 0;
  if (stackNames(config).length === 0 || isCleanUp) return;
  const { selected } = config;
  const isAlone = flags.stack !== null || selected?.isEphemeral === true;
  const isMisplaced = (stack: string) => isAlone || (selected !== null && settingsOfStack(config, stack) !== null);
  const strays = stackedSteps(playbook).filter(({ stack }) => stack !== null && stack !== options.stack);
  const firstOfStack = new Map(strays.toReversed().map((step) => [step.stack ?? UNSCOPED, step]));
  throwErrors(
    [...firstOfStack]
      .filter(([stack]) => isMisplaced(stack))
      .map(([stack, { address, source, positions }]) => {
        const detail = `${address} is in the stack ${stack}, but this run is for ${options.stack}. Nothing was sent.`;
        const hint = strayHint(call, loaded, stack);
        return diagnostic('STEP_IN_OTHER_STACK', detail, { address, source: positions.get('stack') ?? source, hint });
      }),
  );
}

/** Without its `stack:`, a playbook that was written for that stack, as by an import, would give its resources to this one. */
function strayHint(
  { flags, hasStackPlaybooks }: Call,
  { playbook, options, config, fullSource }: Loaded,
  stack: string,
): Hint {
  const rerun = `run it with --stack ${stack}`;
  const parts = playbooksIn(playbook);
  const whole = parts.find((part) => part.steps.length > 0 && part.steps.every((step) => step.stack === stack));
  const file = fullSource.files.find(({ path }) => path === whole?.path);
  const isListed = hasStackPlaybooks || hasSeveralStacks(flags);
  if (file === undefined || settingsOfStack(config, stack) === null || (isListed && parts.length === 1))
    return `remove stack: from the playbook, or ${rerun}`;
  return isListed
    ? relistingWords(listedPath(config, file), options.stack ?? UNSCOPED, listingOf(config, stack))
    : rerun;
}
