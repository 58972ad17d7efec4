import { existsSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import {
  type Command,
  commandText,
  type Hint,
  hintText,
  joinHints,
  mapTexts,
  PLAYBOOK,
  rewordPublicParts,
  type Word,
} from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { EngineEvent } from '../../core/documents/events.ts';
import type { ApplyReport, Plan, PlanStep, PlanVerb } from '../../core/documents/plan.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { isUrn, withinStack } from '../../core/steps/address.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import { CONFIG_NAME } from '../../playbook/config/project.ts';
import { type Operands, whyOperandsAreNeeded } from '../../playbook/files/operands.ts';
import { SHELL_PIPE } from '../../playbook/files/read-bytes.ts';
import { shellCommand, shellQuote } from '../../views/shell.ts';
import { type Flags, flagWords, hasSeveralStacks, OVERRIDE_FLAGS, STACKS_FLAGS } from '../flags.ts';
import { stackNames } from '../workspace/configuration.ts';
import { planFolders } from '../workspace/infra-folder.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { emulatorHint, withoutConsoleLinks, withoutRealCloud, withRealCloudWarning } from './emulator-hints.ts';

/** Every command that a run prints must lead to the same cloud, log and configuration as the run itself. */
export interface HintContext {
  readonly command?: string;
  readonly flags: Flags;
  readonly host: { readonly cwd: string };
  readonly usedEndpoints?: ReadonlySet<unknown>;
  readonly loaded?: LoadedPlaybook | null;
}

/** The hint with the run's flags in each of its commands. */
export function completeAdvice(run: HintContext, hint: Hint): Hint {
  const completed = withRunFlags(run, hint);
  return run.flags.emulator ? rewordPublicParts(withoutRealCloud(completed), withoutConsoleLinks) : completed;
}

/** The same as a string, for a file or a line of JSON. */
export function completeCommands(run: HintContext, hint: Hint): string {
  return hintText(completeAdvice(run, hint));
}

/** `address` is that of the step which the hint is about. */
function withRunFlags(run: HintContext, hint: Hint, address: string | null = null): Hint {
  if (typeof hint === 'string') return hint;
  const completed = hint.map((part) => {
    if (typeof part === 'string' || !('verb' in part)) return part;
    const command = completeCommand(run, forOneStack(run, part, address));
    return { text: commandText(command, shellQuote), isHarmless: true, command };
  });
  const warned = withRealCloudWarning(completed);
  return warned !== completed && isAtEndpoint(run) ? warned : completed;
}

/** A run without a playbook may take an endpoint from the log, or from the playbook that lends its auth. */
function isAtEndpoint({ flags, loaded, usedEndpoints }: HintContext): boolean {
  if (flags.emulator) return false;
  if (flags.endpoint !== null) return true;
  if (!loaded) return (usedEndpoints?.size ?? 0) > 0;
  const { steps, defaults = [] } = loaded.playbook;
  return [...steps, ...defaults].some(({ endpoint }) => endpoint !== null);
}

/** `adopt` takes one stack at a time, and that stack's own addresses. */
function forOneStack({ flags }: HintContext, command: Command, address: string | null): Command {
  if (command.verb !== 'adopt' || !hasSeveralStacks(flags) || command.words.includes('--stack')) return command;
  const stack = address === null || isUrn(address) ? undefined : address.split(':')[0];
  const own = command.words.map((word) => (typeof word === 'string' ? (withinStack(word, stack) ?? word) : word));
  return { ...command, words: [...own, '--stack', stack ?? { placeholder: '<stack>' }] };
}

function completeCommand(run: HintContext, { verb, words: given }: Command): Command {
  if (verb === 'recover') return { verb, words: recoverWords(run, given) };
  const stack = given.includes('--stack') ? [] : flagWords(run.flags, 'stack', ...STACKS_FLAGS);
  const playbook = run.loaded && [...typedWords(run.loaded), ...stack];
  const isPlaybook = (word: Word) => typeof word !== 'string' && word.placeholder === PLAYBOOK.placeholder;
  const isPruning = verb === 'plan' && prunesAnyway(run, given.some(isPlaybook));
  const words = given
    .filter((word) => !(isPruning && word === '--prune'))
    .flatMap<Word>((word) => (isPlaybook(word) ? (playbook ?? word) : word));
  const [first] = words;
  // A stack of infra.yaml stands for its playbooks.
  const hasOperand =
    given.some(isPlaybook) || (first !== undefined && !(typeof first === 'string' && first.startsWith('-')));
  const hasOwnStacks = given.some((word) => STACK_WORDS.includes(word));
  return { verb, words: [...words, ...contextWords(run, verb, hasOperand || hasOwnStacks)] };
}

/**
 * Whether an advised plan can do without `--prune`. Another stack is taken to have the default too. A run that was given
 * the flag may need it for its leftovers or to lift a mix-up. `--no-prune` makes leftovers, and `orphans` advises it only
 * for those.
 */
function prunesAnyway({ loaded, flags, command }: HintContext, isOfPlaybook: boolean): boolean {
  if (!loaded) return false;
  const { playbook } = loaded;
  const isOfLeftovers = flags.prune === false || command === 'orphans';
  const mayNeedFlag = playbooksIn(playbook).some(({ isOwnSyntax, byDefault }) =>
    flags.prune ? isOwnSyntax : byDefault !== undefined && isOfLeftovers,
  );
  return !mayNeedFlag && playbook.prune === true && (isOfPlaybook || playbook.byDefault === 'prunes');
}

const STACK_WORDS: readonly Word[] = ['--stack', '--stacks', '--env', '--all'];

/** `recover` stays in one stack: the run's, unless the words start with `--stack <stack>`. */
function recoverWords(run: HintContext, given: readonly Word[]): readonly Word[] {
  const [first, second] = given;
  const named = first === '--stack' && typeof second === 'string' ? second : null;
  const words = named === null ? given : given.slice(2);
  const stack = named ?? stackOfRun(run);
  const playbooks = authWords(run, stack);
  const context = [
    ...playbooks,
    ...(stack === null || stack === UNSCOPED ? [] : ['--stack', stack]),
    ...contextWords(run, 'recover'),
    ...(playbooks.length === 0 ? [] : flagWords(run.flags, 'allowPaths')),
    // A rollback writes, so the run's policies must bind it too.
    ...(words.includes('--rollback') ? flagWords(run.flags, 'policies', 'rulesFrom') : []),
  ];
  // The URN to abandon stays last, where its reader looks for it.
  return words.includes('--abandon') ? [...context, ...words] : [...words, ...context];
}

/** Null if the run has steps of several stacks, or is a `recover` of all. */
function stackOfRun({ command, flags, loaded }: HintContext): string | null {
  if (!loaded || command === 'recover') return flags.stack;
  const usual = loaded.options.stack;
  const [only = usual, ...others] = new Set(
    loaded.playbook.steps.flatMap(({ skip, stack }) => (skip ? [] : [stack ?? usual])),
  );
  return others.length === 0 ? only : null;
}

/** The playbooks that give `recover` its auth and endpoint. Without them, it takes the auth of its stack in infra.yaml. */
function authWords(run: HintContext, stack: string | null): readonly string[] {
  const { flags, host, loaded } = run;
  if (!loaded || flags.emulator || hasSeveralStacks(flags)) return [];
  const isOthers = stack !== stackOfRun(run) && stackNames(loaded.config).length > 0;
  // Neither a pipe nor a program's playbook can be named again.
  const { files } = loaded.source;
  const isReadable = files.every(({ path }) => !SHELL_PIPE.test(path) && existsSync(resolve(host.cwd, path)));
  return isOthers || !isReadable ? [] : sourceWords({ ...(loaded.typedSource ?? loaded.source), files });
}

type Problem = Pick<Diagnostic, 'hint'> & Partial<Pick<Diagnostic, 'code' | 'severity' | 'detail' | 'address'>>;

/** The result's commands are finished, so completing it again on its way out changes nothing. */
function completeHint<T extends Problem>(run: HintContext, item: T): T {
  const { emulator } = run.flags;
  const { detail, hint: given } = item;
  if (!Array.isArray(given) && !Array.isArray(detail) && !emulator) return item;
  const safe = emulator ? emulatorHint(given, item) : given;
  const hint = safe && withRunFlags(run, safe, item.address);
  if (!detail) return { ...item, hint };
  // A detail may repeat the hint.
  const withHint = (text: string) => (given && hint ? joinHints(text.split(hintText(given)), hint) : text);
  return { ...item, hint, detail: completeAdvice(run, mapTexts(detail, withHint)) };
}

export function completeHints<T extends Problem>(run: HintContext, items: readonly T[]): readonly T[] {
  return items.map((item) => completeHint(run, item));
}

/** Most steps have no diagnostic, and are not copied. */
function completeStep<T extends PlanStep>(run: HintContext, step: T): T {
  if (step.diagnostics.length === 0) return step;
  return { ...step, diagnostics: completeHints(run, step.diagnostics) };
}

export function completeReport<T extends Plan | ApplyReport>(run: HintContext, report: T): T {
  const steps = report.steps.map((step) => completeStep(run, step));
  return { ...report, steps, diagnostics: completeHints(run, report.diagnostics) };
}

export function completeEvent<T extends EngineEvent>(run: HintContext, event: T): T {
  if (event.type === 'diagnostic') return { ...event, diagnostic: completeHint(run, event.diagnostic) };
  return 'step' in event ? { ...event, step: completeStep(run, event.step) } : event;
}

/** The flags of `verb` that select this run's cloud, log and configuration. */
export function contextWords(given: HintContext, verb: string, hasOperand = true): readonly string[] {
  const run = withConfigNamed(given);
  const { flags } = run;
  // A command that has its operand is not given the run's playbook too.
  const unnamed = hasOperand ? null : (run.loaded ?? null);
  if (['plan', 'apply', 'adopt', 'destroy'].includes(verb)) return planningWords(flags, unnamed);
  if (verb === 'log copy') return flagWords(flags, 'impersonate');
  if (verb === 'unlock') return flagWords(flags, 'emulator', 'eventlog', 'config', 'impersonate');
  if (['why', 'log show', 'log verify'].includes(verb)) return logWords(flags);
  if (['forget', 'log owned'].includes(verb)) {
    const endpoint = flags.endpoint ?? declaredEndpoint(run);
    return [...logWords(flags), ...flagWords({ ...flags, endpoint }, 'endpoint')];
  }
  return cloudWords(run, verb, unnamed);
}

/** A command names infra.yaml unless it is found from the current folder. */
function withConfigNamed(run: HintContext): HintContext {
  const file = run.loaded?.config.file ?? null;
  const config = run.flags.config ?? (isFoundFrom(file, run.host.cwd) ? null : file);
  return { ...run, flags: { ...run.flags, config } };
}

function planningWords(flags: Flags, playbook: LoadedPlaybook | null): readonly string[] {
  const allowEndpoints = [...new Set([...flags.allowEndpoints, ...originsOf([flags.endpoint])])];
  const operands = playbook === null ? [] : [...typedWords(playbook), ...flagWords(flags, 'stack', ...STACKS_FLAGS)];
  return [...operands, ...callerWords({ ...flags, allowEndpoints })];
}

/** For the commands that reach the cloud without a plan, such as `orphans`, `recover` and `doctor`. */
function cloudWords(run: HintContext, verb: string, playbook: LoadedPlaybook | null): readonly string[] {
  const { flags } = run;
  // `--endpoint` would send the caller's own token to a playbook's endpoint, so the playbook is named instead.
  const needsPlaybook = verb === 'orphans' || (declaredEndpoint(run) !== null && verb !== 'doctor');
  const operands = needsPlaybook && playbook !== null ? operandWords(flags, playbook) : [];
  const access = flagWords(flags, 'endpoint', 'allowEndpoints', 'credential', 'impersonate', 'yc');
  const dataFolders = operands.length === 0 ? [] : flagWords(flags, 'allowPaths');
  return [...operands, ...logWords(flags), ...access, ...dataFolders];
}

function operandWords(flags: Flags, loaded: LoadedPlaybook): readonly string[] {
  return [
    ...typedWords(loaded),
    ...(loaded.config.selected ? flagWords(flags, 'stack') : flagWords(flags, ...STACKS_FLAGS)),
  ];
}

function logWords(flags: Flags): readonly string[] {
  return flagWords(flags, 'emulator', 'eventlog', 'config', 'readEventlogs', 'skipInvalid');
}

/** The origin of the playbook's first `endpoint`. The emulator replaces it. */
function declaredEndpoint({ flags, loaded }: HintContext): string | null {
  const step = flags.emulator ? undefined : loaded?.playbook.steps.find(({ endpoint }) => endpoint !== null);
  return originsOf(Object.values(step?.endpoint ?? {}))[0] ?? null;
}

function originsOf(urls: readonly unknown[]): readonly string[] {
  return urls.flatMap((url) => (typeof url === 'string' ? (URL.parse(url)?.origin ?? []) : []));
}

interface ApplyContext extends Omit<HintContext, 'loaded'> {
  readonly loaded: Pick<LoadedPlaybook, 'source' | 'typedSource'> & {
    readonly config: { readonly file: string | null };
  };
}

/** The command that applies a plan, without ` --confirm <digest>`. */
export function applyCommandFor(planned: PlanVerb, { flags, loaded, host }: ApplyContext, isSaved: boolean): string {
  const verb = planned === 'plan' ? 'apply' : planned;
  const own = [...callerWords(flags), ...flagWords(flags, 'preflight')];
  // Only `apply` can find a saved plan by its digest alone.
  const isFound = verb === 'apply' && isSaved && isFoundFrom(loaded.config.file, host.cwd);
  if (isFound && whyOperandsAreNeeded(loaded.source, planFolders(host.cwd, loaded.config.file)) === null)
    return shellCommand(['infra', verb, ...own]);
  // With neither a playbook nor a stack, `apply` would look for the stored plan.
  const namesNothing = verb === 'apply' && flags.stack === null && !hasSeveralStacks(flags);
  const operands =
    namesNothing && loaded.typedSource?.files.length === 0 ? sourceWords(loaded.source) : typedWords(loaded);
  const options = flagWords(
    flags,
    'stack',
    ...STACKS_FLAGS,
    'reconcile',
    'targets',
    'excludes',
    'replaces',
    ...OVERRIDE_FLAGS,
    'retired',
    'prune',
    'revert',
    'rollback',
    'write',
    'baseline',
  );
  return shellCommand(['infra', verb, ...operands, ...options, ...own]);
}

/** Flags that a stored plan never keeps, because only the caller may set them. */
function callerWords(flags: Flags): readonly string[] {
  const logs = flagWords(flags, 'emulator', 'config', 'eventlog', 'readEventlogs', 'skipInvalid');
  const rules = flagWords(flags, 'guardOrg', 'policies', 'rulesFrom');
  return [...logs, ...rules, ...flagWords(flags, 'allowEndpoints', 'impersonate', 'yc', 'allowPaths')];
}

/** The playbooks as the user named them. */
function typedWords({ typedSource, source }: Pick<LoadedPlaybook, 'source' | 'typedSource'>): readonly string[] {
  return sourceWords(typedSource ?? source);
}

/** The playbooks and their workload. */
function sourceWords({ files, sets, workloads }: Operands): readonly string[] {
  return [
    ...files.map(({ path }) => pathWord(pipeWord(path))),
    ...sets.flatMap((set) => ['--set', set]),
    ...workloads.flatMap(({ path }) => ['--workload', pipeWord(path)]),
  ];
}

/** The shell has replaced `<(...)` with a path that leads nowhere once the run has ended. */
function pipeWord(path: string): string {
  return SHELL_PIPE.test(path) && path !== '/dev/stdin' ? '<(...)' : path;
}

/** A run of a stored plan with the flags that it was planned with, so that its hints repeat them. */
export function asPlanned<Run extends HintContext>(
  run: Run,
  { options, config }: Pick<LoadedPlaybook, 'options' | 'config'>,
): Run {
  const { guard, stack, all = false, stacks = [], ...planned } = options;
  const selection = { stack: stack === config.stack ? null : stack, all, stacks: all ? [] : stacks };
  return { ...run, flags: { ...run.flags, ...planned, ...selection } };
}

export function pathWord(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}

/** Whether a command without a playbook would find this infra.yaml from the current folder, or none either. */
function isFoundFrom(file: string | null, cwd: string): boolean {
  if (file === null) return !existsSync(join(cwd, CONFIG_NAME));
  return `${cwd}${sep}`.startsWith(dirname(file) + sep);
}
