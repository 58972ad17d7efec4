// The engine's front door. The command line and `openInfra` both run every command through `callMethod`.
import { withTimeLimit } from '../apply/time-limit.ts';
import { DiagnosticError } from '../core/diagnostics.ts';
import { emptyParseCache } from '../playbook/parse-cache.ts';
import { type Caller, FailureAfterResult, MethodFailure } from './caller.ts';
import { type FlagName, type FlagNameOf, type Flags, flagsFrom, type METHOD_FLAGS } from './flags.ts';
import { completeHints } from './hints/next-command.ts';
import type { Call, VerbName } from './run/call.ts';
import { ProviderCatalogues } from './wiring/catalogues.ts';
import { EarlyLogs } from './wiring/logs-read-while-loading.ts';

/** Each method loads when it is called. */
const METHODS = {
  // `openInfra` exposes these, so their options and documents are promised.
  plan: async () => (await import('./methods/plan.ts')).plan,
  apply: async () => (await import('./methods/apply.ts')).apply,
  adopt: async () => (await import('./methods/adopt.ts')).adopt,
  destroy: async () => (await import('./methods/destroy.ts')).destroy,
  drift: async () => (await import('./methods/drift.ts')).drift,
  orphans: async () => (await import('./methods/orphans.ts')).orphans,
  output: async () => (await import('./methods/output.ts')).output,
  why: async () => (await import('./methods/why.ts')).why,
  validate: async () => (await import('./methods/validate.ts')).validate,
  show: async () => (await import('./methods/show.ts')).show,
  history: async () => (await import('./methods/history.ts')).history,

  // Only the command line calls these.
  ci: async () => (await import('./methods/ci.ts')).selectChanged,
  console: async () => (await import('./methods/console.ts')).openConsole,
  doctor: async () => (await import('./methods/doctor.ts')).doctor,
  exec: async () => (await import('./methods/exec.ts')).exec,
  forget: async () => (await import('./methods/forget.ts')).forget,
  graph: async () => (await import('./methods/graph.ts')).graph,
  import: async () => (await import('./methods/import.ts')).importResources,
  init: async () => (await import('./methods/init.ts')).deriveAccess,
  inventory: async () => (await import('./methods/inventory.ts')).inventory,
  'log copy': async () => (await import('./methods/log/copy.ts')).logCopy,
  'log owned': async () => (await import('./methods/log/owned.ts')).logOwned,
  'log show': async () => (await import('./methods/log/show.ts')).logShow,
  'log verify': async () => (await import('./methods/log/verify.ts')).logVerify,
  recover: async () => (await import('./methods/recover.ts')).recover,
  unlock: async () => (await import('./methods/unlock.ts')).unlock,
} satisfies Record<VerbName, () => Promise<(call: Call, own: never) => Promise<object>>>;

export type MethodName = keyof typeof METHODS;
type Method<Name extends MethodName> = Awaited<ReturnType<(typeof METHODS)[Name]>>;

type FlagsOf<Name extends MethodName> = Name extends keyof typeof METHOD_FLAGS
  ? FlagNameOf<(typeof METHOD_FLAGS)[Name][number]>
  : FlagName;

/** The options that are no flags: the playbooks, and the method's second parameter, such as the URN of `forget`. */
export type OperandsOf<Name extends MethodName> = Partial<Pick<Call, 'playbooks' | 'playbookTexts' | 'plannedSets'>> &
  (Parameters<Method<Name>> extends [Call, infer Own] ? Own : unknown);

/** A flag that is left out has its default. */
export type OptionsOf<Name extends MethodName> = Partial<Pick<Flags, FlagsOf<Name>>> & OperandsOf<Name>;

export type ResultOf<Name extends MethodName> = Awaited<ReturnType<Method<Name>>>;

/**
 * Runs a method, and resolves with its result. It rejects with a MethodFailure for an expected problem, or with a
 * FailureAfterResult. Any other error is a bug.
 */
export async function callMethod<Name extends MethodName>(
  name: Name,
  options: OptionsOf<Name>,
  caller: Caller,
): Promise<ResultOf<Name>> {
  // The compiler can't tie the name to its row of the table.
  const method = (await METHODS[name]()) as (call: Call, own: unknown) => Promise<ResultOf<Name>>;
  const given = options as Partial<Flags>;
  const flags = flagsFrom((flag) => given[flag]);
  const call: Call = {
    ...caller,
    command: name,
    flags,
    playbooks: options.playbooks ?? [],
    playbookTexts: options.playbookTexts,
    plannedSets: options.plannedSets,
    deadline: withTimeLimit(new AbortController().signal, flags.timeoutMs),
    catalogues: new ProviderCatalogues(),
    parseCache: emptyParseCache(),
    earlyLogs: new EarlyLogs(),
    signIns: new Map(),
    usedEndpoints: new Set(),
    providersFiles: new Set(),
  };
  try {
    if (flags.known === null) return await method(call, options);
    const { readKnown } = await import('./run/earlier-report.ts');
    return await method({ ...call, known: await readKnown(call, flags.known) }, options);
  } catch (error) {
    throw await forCaller(call, error);
  } finally {
    await call.earlyLogs.close();
    await caller.listener.names?.complete();
  }
}

/** Completes the hints of an expected problem. */
async function forCaller(call: Call, error: unknown): Promise<unknown> {
  if (error instanceof FailureAfterResult)
    return new FailureAfterResult(error.result, await forCaller(call, error.cause));
  if (error instanceof MethodFailure || !(error instanceof DiagnosticError)) return error;
  const { explainMistakes } = await import('./hints/playbook-mistakes.ts');
  return new MethodFailure(completeHints(call, await explainMistakes(error.diagnostics)));
}
