// An open `Infra`: it turns a program's options into a call, and the call's report into a result or an error.
import { realpath, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Infra } from '../../types/library.d.ts';
import { DiagnosticError, diagnostic, failure, messageOf } from '../core/diagnostics.ts';
import { omit } from '../core/values/value.ts';
import { failureDocument } from '../views/json/diagnostic.ts';
import { EXIT, exitOfDiagnostics } from './exit-codes.ts';
import { flagsFrom } from './flags.ts';
import { idleFlags } from './idle-flags.ts';
import { type FailureDocument, InfraError } from './infra-error.ts';
import { type FlagValues, INSTANCE_FLAGS, PLANNED_FLAGS, readOptions } from './options.ts';
import { givenPlaybooks, isPlainObject } from './playbooks/given-playbooks.ts';
import { AbortListener } from './run/abort-listener.ts';
import { type Method, runCall } from './run/call.ts';
import { Collector } from './run/collector.ts';
import { debugLeak, type System } from './system/system.ts';

type MethodName = Exclude<keyof Infra, 'close'>;
type Options = Readonly<Record<string, unknown>>;

export const METHODS: Readonly<Record<MethodName, () => Promise<{ readonly method: Method }>>> = {
  plan: () => import('./methods/plan.ts'),
  apply: () => import('./methods/apply.ts'),
  adopt: () => import('./methods/adopt.ts'),
  destroy: () => import('./methods/destroy.ts'),
  drift: () => import('./methods/drift.ts'),
  orphans: () => import('./methods/orphans.ts'),
  output: () => import('./methods/output.ts'),
};

interface Instance {
  readonly host: System;
  readonly defaults: FlagValues;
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
  };
  const names = Object.keys(METHODS) as MethodName[];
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
  return { host: { ...system, cwd: await folderOf(system, options['cwd']), openStdin }, defaults };
}

/** Without symbolic links, as the folder of a process is. */
async function folderOf(system: System, cwd: unknown = '.'): Promise<string> {
  if (typeof cwd !== 'string') throw failure('USAGE', 'The option cwd must be a string.');
  const path = resolve(system.cwd, cwd);
  const stats = await stat(path).catch(() => null);
  if (stats?.isDirectory() !== true) throw failure('USAGE', `The option cwd names ${path}, which is not a folder.`);
  return realpath(path);
}

async function call({ host, defaults }: Instance, command: MethodName, given: unknown): Promise<object> {
  const options = optionsObject(command, given);
  const { signal, onEvent } = controlsOf(options);
  const { operands, ...named } = operandsOf(command, options);
  const { method } = await METHODS[command]();
  const own = ['playbooks', 'signal', 'onEvent', ...(command === 'output' ? ['name'] : [])];
  const values = readOptions({ name: command, flags: method.flags, own }, options);
  const isStoredPlan = command === 'apply' && operands.length === 0 && values.stack === undefined;
  const inherited: FlagValues = isStoredPlan ? omit(defaults, PLANNED_FLAGS) : defaults;
  const flags = flagsFrom((name) => values[name] ?? inherited[name]);

  const output = new Collector({ command, onEvent, now: () => host.now() });
  for (const warning of idleFlags(command, { operands, flags: flagsFrom((name) => values[name]) }))
    output.warnNow(warning);
  const abort = new AbortListener(signal);
  const nobody = { canAsk: () => false, agrees: async () => false };
  const request = {
    command,
    host,
    operands,
    ...named,
    flags,
    output,
    listenForInterrupts: abort.listen,
    ...nobody,
  };
  const exitCode = await runCall(request, method.run);
  abort.requireWholeResult();
  const document = output.document();
  if ('error' in document) throw new InfraError(document as object as FailureDocument, exitCode);
  return document;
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

function operandsOf(command: MethodName, { playbooks, name }: Options) {
  const given = givenPlaybooks(playbooks);
  if (command !== 'output') return given;
  if (given.operands.length > 1) throw failure('USAGE', 'The option playbooks of output must have one playbook.');
  if (name !== undefined && typeof name !== 'string') throw failure('USAGE', 'The option name must be a string.');
  return { ...given, outputName: name };
}

function rejectWithInfraError(error: unknown): never {
  if (error instanceof InfraError) throw error;
  const isBug = !(error instanceof DiagnosticError);
  const reasons = isBug ? [diagnostic('BUG', messageOf(error))] : error.diagnostics;
  const document = failureDocument('infra', reasons) as FailureDocument;
  const isAborted = reasons.some(({ code }) => code === 'INTERRUPTED');
  throw new InfraError(document, isAborted ? EXIT.sigint : exitOfDiagnostics(reasons), isBug ? { cause: error } : {});
}
