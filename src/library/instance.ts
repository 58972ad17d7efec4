// An open `Infra`: it checks a program's options, calls the method, and turns the result into its JSON document.

import { realpath, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { DriftReport, Infra } from '@stateless-infra/infra';
import { DiagnosticError, diagnostic, failure, messageOf } from '../core/diagnostics.ts';
import type { StreamEvent } from '../core/documents/events.ts';
import { omit } from '../core/values/value.ts';
import { adoptDocument } from '../views/json/adopt.ts';
import { diagnosticDocument, failureDocument, withDiagnostics } from '../views/json/diagnostic.ts';
import { failureEvents } from '../views/json/events.ts';
import { planOrApplyDocument } from '../views/json/plan.ts';
import {
  driftDocument,
  historyDocument,
  orphansDocument,
  outputDocument,
  showDocument,
  validateDocument,
  whyDocument,
} from '../views/json/reports.ts';
import { FailureAfterResult, MethodFailure } from './caller.ts';
import { EXIT, exitOfDiagnostics } from './exit-codes.ts';
import { flagsFrom, METHOD_FLAGS } from './flags.ts';
import { AbortListener } from './instance/abort-listener.ts';
import { detached, EventFeed } from './instance/event-feed.ts';
import { givenPlaybooks, isPlainObject } from './instance/given-playbooks.ts';
import { type FailureDocument, InfraError } from './instance/infra-error.ts';
import { type FlagValues, INSTANCE_FLAGS, PLANNED_FLAGS, readOptions } from './instance/options.ts';
import { callMethod, type OptionsOf, type ResultOf } from './methods.ts';
import type { Call } from './run/call.ts';
import { debugLeak, type System } from './system/system.ts';
import { idleFlags } from './unused-flags.ts';

type MethodName = Exclude<keyof Infra, 'close'>;
type Options = Readonly<Record<string, unknown>>;

/** Only a person who is asked can leave an apply without a report, and a program is never asked. */
type ProgramResult<Name extends MethodName> = Extract<ResultOf<Name>, { readonly report: object }>;

/** The documents of `--format json`. */
const DOCUMENTS: { readonly [Name in MethodName]: (result: ProgramResult<Name>) => object } = {
  plan: ({ report }) => planOrApplyDocument(report),
  apply: ({ report }) => planOrApplyDocument(report),
  adopt: adoptDocument,
  destroy: ({ report }) => planOrApplyDocument(report),
  drift: ({ report }) => driftDocument(report),
  orphans: ({ report }) => orphansDocument(report),
  output: ({ report }) => outputDocument(report),
  why: ({ report }) => whyDocument(report),
  validate: ({ report }) => validateDocument(report),
  show: ({ report }) => showDocument(report),
  history: ({ report }) => historyDocument(report),
};

/** The options that are operands on the command line. */
const OWN_OPTIONS: Partial<Record<MethodName, readonly string[]>> = {
  output: ['name'],
  why: ['subject'],
  show: ['subject'],
};

interface Instance {
  readonly host: System;
  readonly defaults: FlagValues;
  /** By digest: the objects and values of its plans, which a stored plan lacks. */
  readonly planned: Map<unknown, Pick<Call, 'playbookTexts' | 'plannedSets'>>;
}

export async function openInstance(system: System, given: unknown): Promise<Infra> {
  const instance = await readInstance(system, given).catch(rejectWithInfraError);
  const running = new Set<Promise<unknown>>();
  let isClosed = false;
  const start = (name: MethodName, options: unknown): Promise<object> => {
    const ran = isClosed
      ? Promise.reject(failure('USAGE', `${name} was called after close.`))
      : call(instance, name, options);
    const ended: Promise<unknown> = Promise.allSettled([ran]).then(() => running.delete(ended));
    running.add(ended);
    return ran.catch(rejectWithInfraError);
  };
  const close = async (): Promise<void> => {
    isClosed = true;
    await Promise.all(running);
    instance.planned.clear();
  };
  const names = Object.keys(DOCUMENTS) as MethodName[];
  const methods = Object.fromEntries(names.map((name) => [name, (options: unknown) => start(name, options)]));
  // The declared results are generated from the JSON schemas, and tests hold the documents against those.
  return { ...methods, close } as Infra;
}

async function readInstance(system: System, given: unknown): Promise<Instance> {
  const options = optionsObject('openInfra', given);
  const defaults = readOptions({ name: 'openInfra', flags: INSTANCE_FLAGS, own: ['cwd'] }, options);
  const leak = debugLeak(system.env);
  if (leak !== null) throw new DiagnosticError([leak]);
  const openStdin = () => {
    throw failure('USAGE', "The library does not read the program's stdin.", 'give the path of the event log');
  };
  return { host: { ...system, cwd: await folderOf(system, options['cwd']), openStdin }, defaults, planned: new Map() };
}

/** Without symbolic links, as the folder of a process is. */
async function folderOf(system: System, cwd: unknown = '.'): Promise<string> {
  if (typeof cwd !== 'string') throw failure('USAGE', 'The option cwd must be a string.');
  const path = resolve(system.cwd, cwd);
  const stats = await stat(path).catch(() => null);
  if (stats?.isDirectory() !== true) throw failure('USAGE', `The option cwd names ${path}, which is not a folder.`);
  return realpath(path);
}

async function call<Name extends MethodName>(instance: Instance, name: Name, given: unknown): Promise<object> {
  const { host } = instance;
  const written = optionsObject(name, given);
  const { signal, onEvent } = controlsOf(written);
  const { options, warnings, lacking } = checkOptions(instance, name, written);
  const listener = new EventFeed(onEvent, () => host.now());
  for (const warning of warnings) listener.warnNow(warning);
  const abort = new AbortListener(signal);
  const ended = await callMethod(name, options, { host, listener, listenForInterrupts: abort.listen })
    .then((result) => result as ProgramResult<Name>, expectedFailure)
    .finally(() => abort.dispose());
  const { events, json } = endingOf(name, ended);
  const document = detached(withDiagnostics(json, await listener.end(events)));
  if (lacking !== null && 'digest' in document) instance.planned.set(document.digest, lacking);
  abort.requireWholeResult();
  if (ended instanceof MethodFailure) throw new InfraError(document as FailureDocument, ended.exitCode);
  if ('error' in ended.report) {
    const partial = name === 'drift' && { report: document as DriftReport };
    throw new InfraError({ ...(document as FailureDocument), ...partial }, exitOfDiagnostics(ended.report.diagnostics));
  }
  return document;
}

/** The last events of a call, and its JSON document. */
function endingOf<Name extends MethodName>(name: Name, ended: ProgramResult<Name> | MethodFailure) {
  if (ended instanceof MethodFailure) {
    const { diagnostics, differences } = ended;
    return { events: failureEvents(diagnostics, differences), json: failureDocument(name, diagnostics, differences) };
  }
  const events = ended.report.diagnostics.map((diagnostic): StreamEvent => ({ type: 'diagnostic', diagnostic }));
  return { events, json: DOCUMENTS[name](ended) };
}

/** A call either resolves or rejects, so a failure after the result takes the result's place. Rethrows a bug. */
function expectedFailure(error: unknown): MethodFailure {
  const cause = error instanceof FailureAfterResult ? error.cause : error;
  if (cause instanceof MethodFailure) return cause;
  throw cause;
}

/** Checks a program's options, and adds those of `openInfra`. The warnings are about options without effect. `lacking` is for `Instance.planned`. */
function checkOptions<Name extends MethodName>({ defaults, planned }: Instance, name: Name, written: Options) {
  const operands = operandsOf(name, written);
  const own = ['playbooks', 'signal', 'onEvent', ...(OWN_OPTIONS[name] ?? [])];
  const values = readOptions({ name, flags: METHOD_FLAGS[name], own }, written);
  const isStoredPlan = name === 'apply' && operands.playbooks.length === 0 && values.stack === undefined;
  const hasStacks = values.all === true || values.stacks !== undefined;
  const replaced = hasStacks ? ['stack'] : isStoredPlan ? PLANNED_FLAGS : [];
  const inherited: FlagValues = omit(defaults, replaced);
  const flags = flagsFrom((flag) => values[flag] ?? inherited[flag]);
  const { playbookTexts } = operands;
  const hasValues = ['plan', 'apply'].includes(name) && (Boolean(playbookTexts?.size) || flags.sets.length > 0);
  return {
    options: { ...flags, ...operands, ...(isStoredPlan && planned.get(values.confirm)) } as OptionsOf<Name>,
    lacking: hasValues ? { playbookTexts, plannedSets: flags.sets } : null,
    warnings: idleFlags(name, { operands: operands.playbooks, flags: flagsFrom((flag) => values[flag]) }),
  };
}

/** A copy, so that later changes to the program's object have no effect. */
function optionsObject(taker: string, given: unknown = {}): Options {
  if (!isPlainObject(given)) throw failure('USAGE', `The options of ${taker} must be a plain object.`);
  // Left out instead, it would turn a confirmed destroy into a plan, which resolves as if all were done.
  if (given['confirm'] === null) {
    const detail = 'The option confirm is null: the plan has no digest, because it could not read the cloud.';
    throw failure('CONFIRM_REQUIRED', detail, "see the plan's diagnostics and those of its steps");
  }
  return { ...given };
}

function controlsOf({ signal, onEvent }: Options) {
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw failure('USAGE', 'The option signal must be an AbortSignal.');
  if (onEvent !== undefined && typeof onEvent !== 'function')
    throw failure('USAGE', 'The option onEvent must be a function.');
  return { signal, onEvent: onEvent && ((event: object): unknown => onEvent(event)) };
}

function operandsOf(command: MethodName, { playbooks, name, subject }: Options) {
  const given = givenPlaybooks(playbooks);
  const needsSubject = command === 'why' || (command === 'show' && subject !== undefined);
  if (needsSubject && typeof subject !== 'string') throw failure('USAGE', 'The option subject must be a string.');
  if (command === 'history' && given.playbooks.length > 0)
    throw failure('USAGE', 'history has no option playbooks.', 'choose the runs with the option stack');
  // Also without one, since `init` has a flag of that name, whose default would take its place.
  if (command === 'why' || command === 'show') return { ...given, subject };
  if (command !== 'output') return given;
  if (given.playbooks.length > 1) throw failure('USAGE', 'The option playbooks of output must have one playbook.');
  if (name !== undefined && typeof name !== 'string') throw failure('USAGE', 'The option name must be a string.');
  return { ...given, name };
}

function rejectWithInfraError(error: unknown): never {
  if (error instanceof InfraError) throw error;
  const isBug = !(error instanceof DiagnosticError);
  const reasons = isBug ? [diagnostic('BUG', messageOf(error))] : error.diagnostics;
  const document = { diagnostics: reasons.map(diagnosticDocument) } as FailureDocument;
  const isAborted = reasons.some(({ code }) => code === 'INTERRUPTED');
  throw new InfraError(document, isAborted ? EXIT.sigint : exitOfDiagnostics(reasons), isBug ? { cause: error } : {});
}
