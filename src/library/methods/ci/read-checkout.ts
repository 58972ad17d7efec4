// Loads each stack of one checkout offline, and keeps what it has read.

import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { type Diagnostic, diagnosticsOf, failure, nullIfExpected, throwErrors } from '../../../core/diagnostics.ts';
import type { StackDifference } from '../../../core/documents/stack-selection.ts';
import { isInPackage, isInside } from '../../../core/file-paths.ts';
import { compareText } from '../../../core/graph.ts';
import type { StackRow } from '../../../core/log/stack-rows.ts';
import { type NeededStacks, uncheckedIn } from '../../../core/steps/needed-outputs.ts';
import type { Output } from '../../../core/steps/step.ts';
import { matchesName } from '../../../core/text/pattern.ts';
import { withDeclared } from '../../../core/values/declared-results.ts';
import {
  type JsonObject,
  listAt,
  mapAt,
  objectOf,
  omit,
  once,
  sha256Hex,
  type ValueObject,
} from '../../../core/values/value.ts';
import { skippedLog } from '../../../eventlog/stand-in-logs.ts';
import type { PreparedStep } from '../../../plan/prepare/link-steps.ts';
import { checkLocally, prepare } from '../../../plan/prepare/prepare.ts';
import { ConfigFile } from '../../../playbook/config/config-file.ts';
import { CONFIG_NAME, PROJECT_KEYS } from '../../../playbook/config/project.ts';
import { orderOfStacks, pipelineStacks, stacksNeeding } from '../../../playbook/config/stacks.ts';
import { realPathOf } from '../../../playbook/files/allowed-paths.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import { readBytes } from '../../../playbook/files/read-bytes.ts';
import { type ReadRecorder, readRecorder } from '../../../playbook/files/read-recorder.ts';
import { isFolder } from '../../../playbook/files/unrecorded-path.ts';
import { literalValue } from '../../../playbook/yaml/parse-with-schema.ts';
import { readStackSource } from '../../playbooks/load-one-stack.ts';
import { foreseenNeeds } from '../../playbooks/needed-outputs.ts';
import { openSource, optionsOf } from '../../playbooks/open.ts';
import type { Call } from '../../run/call.ts';
import { withPorts } from '../../wiring/providers.ts';
import {
  type Configuration,
  type ConfigurationRequest,
  refuseMissedPlaybooks,
  selectStack,
} from '../../workspace/configuration.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import { type Lookups, sameFilesIn } from './same-files.ts';

/** A checksum with the executable bit for each file, by its path in the checkout. */
export type FileStates = ReadonlyMap<string, string>;

/** The state of a fileset's file that no step opens. */
export const ONLY_LISTED = 'listed';

export interface StackReading {
  readonly environment: string | null;
  readonly needs: readonly string[];
  /** The names and patterns of the stacks that need it, previews included. */
  readonly readers: readonly string[];
  /** The values of infra.yaml that can change its resources. */
  readonly settings: ValueObject;
  /** After a failure, only those that were read until then. */
  readonly files: FileStates;
  readonly sources: readonly string[];
  readonly doubt: 'fails' | 'files_unknown' | null;
  readonly outputs: readonly Output[];
  /** With infra.yaml, these decide how it loads. Null if it fails, or uses a package: only the job has installed those. */
  readonly loadedFrom: { readonly root: string; readonly lookups: Lookups; readonly needed: string } | null;
}

export interface Checkout {
  /** Of infra.yaml. */
  readonly configText: string;
  /** Needed stacks come first. */
  readonly stacks: ReadonlyMap<string, StackReading>;
  readonly pipeline: FileStates;
}

export interface CheckoutRequest {
  /** Its `cwd` is the checkout, without symbolic links. */
  readonly call: Call;
  readonly config: Configuration;
  /** The job's own checkout. */
  readonly jobFolder: string;
  /** The published outputs. Without them, a stack gets the outputs that its needs give offline. */
  readonly stackRows?: readonly StackRow[];
}

const LOCK_FILES = ['package-lock.json', 'npm-shrinkwrap.json', 'yarn.lock', 'pnpm-lock.yaml'];
const FILE_INPUT = /\b(?:(?:\w+_)?file|archive|source_path)["']?\s*:/;
const OWNER_EXECUTES = 0o100;

/** A comparison with the job's own files would select nothing, for ever. Throws DiagnosticError. */
export function otherCheckout(jobFolder: string, configPath: string, flag: string, given: string): string {
  const folder = realPathOf(resolve(jobFolder, given));
  const hint = `check the ${flag === '--latest' ? "branch's newest commit" : "change's base"} out into a folder of its own`;
  if (!isFolder(folder)) throw failure('USAGE', `${flag} ${given} is not a folder.`, hint);
  if (realPathOf(join(folder, configPath)) === realPathOf(join(jobFolder, configPath)))
    throw failure('USAGE', `${flag} ${given} is the job's own folder.`, hint);
  return folder;
}

/** The call as it would be in that checkout. `--rules-from` still means the job's file. */
export function callIn(call: Call, cwd: string, config = call.flags.config): Call & ConfigurationRequest {
  const own = realPathOf(call.host.cwd);
  const rulesFrom = call.flags.rulesFrom && resolve(own, call.flags.rulesFrom);
  return {
    ...call,
    isOtherCheckout: cwd !== own,
    host: { ...call.host, cwd },
    flags: { ...call.flags, rulesFrom, config },
  };
}

/** A stack is not loaded again if one of the `earlier` checkouts has loaded it from the same files and values. */
export async function readCheckout(
  request: CheckoutRequest & { readonly pipelineFiles: readonly string[] },
  earlier: readonly Checkout[] = [],
): Promise<Checkout> {
  const { file, project } = request.config;
  const stacks = new Map<string, StackReading>();
  const configText = file === null ? '' : (await readTextFile(file)).text;
  const sameReading = sameReadingAmong(
    earlier.filter((one) => one.configText === configText),
    request,
  );
  if (file !== null && project !== null) {
    const { root } = new ConfigFile(CONFIG_NAME, PROJECT_KEYS, file, configText);
    const written = objectOf(root && literalValue(root));
    const ordered = orderOfStacks(project.stacks);
    // The stacks of a base may need each other in a cycle.
    for (const name of ordered.length > 0 ? ordered : pipelineStacks(project.stacks, '')) {
      const known = await sameReading(name, stacks);
      stacks.set(name, known ?? { settings: settingsOf(written, name), ...(await readStack(request, name, stacks)) });
    }
  }
  const pipeline = new Recording(request);
  await pipeline.addExisting(request.pipelineFiles);
  // Under its absolute name, a file above the job's folder would differ in each checkout.
  const given = new Map(request.pipelineFiles.map((path) => [resolve(request.call.host.cwd, path), path]));
  const named = [...pipeline.files].map(([name, state]) => [given.get(name) ?? name, state] as const);
  return { configText, stacks, pipeline: new Map(named) };
}

/** Finds the reading that a load in this checkout would only repeat. The `others` have the same infra.yaml. */
function sameReadingAmong(others: readonly Checkout[], request: CheckoutRequest) {
  const comparisonWith = once((root) => sameFilesIn(root, request.call.host.cwd));
  return async (stack: string, earlier: Checkout['stacks']): Promise<StackReading | undefined> => {
    if (others.length === 0) return undefined;
    const needed = neededText(await neededBy(request, stack, earlier));
    return others
      .flatMap(({ stacks }) => stacks.get(stack) ?? [])
      .find(({ loadedFrom: from }) => from?.needed === needed && comparisonWith(from.root)(from.lookups));
  };
}

function neededBy({ config, stackRows = [] }: CheckoutRequest, stack: string, earlier: Checkout['stacks']) {
  return foreseenNeeds(selectStack(config, stack), { stackRows }, async (need) => earlier.get(need)?.outputs ?? []);
}

/** It keeps the order of a map's keys, which a template can see. */
function neededText(needed: NeededStacks): string {
  return JSON.stringify([...needed].map(([stack, { outputs }]) => [stack, [...outputs]]));
}

/** It leaves out the rules, which only judge a plan, and all that concerns other stacks. A new key counts. */
function settingsOf(written: JsonObject, stack: string): ValueObject {
  const [environment = null, keys] =
    Object.entries(mapAt(written, 'environments')).find(([, one]) =>
      listAt(objectOf(one), 'stacks').some((pattern) => matchesName(String(pattern), stack)),
    ) ?? [];
  return {
    top: omit(written, ['stacks', 'environments', 'policies', 'ignore', 'exempt', 'allow_paths', 'requires']),
    entry: omit(mapAt(mapAt(written, 'stacks'), stack), ['policies']),
    environment,
    keys: omit(objectOf(keys), ['stacks', 'after', 'policies']),
  };
}

export async function readStack(request: CheckoutRequest, stack: string, earlier: Checkout['stacks'] = new Map()) {
  // As `validate` loads it: without a cloud, a log or a secret.
  const flags = { ...request.call.flags, stack, offline: true, emulator: false };
  const call: Call = { ...request.call, command: 'validate', flags, standInLog: skippedLog('', 'validate') };
  const config = selectStack(request.config, stack);
  const needed = await neededBy(request, stack, earlier);
  const recording = new Recording(request);
  let sources: readonly string[] = [];
  const load = async () => {
    await refuseMissedPlaybooks(config);
    const source = await readStackSource(call, config);
    sources = [...source.files, ...source.workloads].map(({ path }) => withSlashes(path));
    // A bystander does not ask the playbooks of other stacks which variables they take.
    const loaded = await openSource(call, {
      config,
      source,
      options: optionsOf(flags, config),
      needed,
      isBystander: true,
    });
    sources = [...sources, ...ownModules(loaded, call.host.cwd)];
    await openProvidersFiles(call, loaded);
    return loaded;
  };
  const loaded = await readRecorder.run(recording, load).catch(nullIfExpected);
  await recording.addExisting([...recording.lockFiles]);
  const doubt: StackReading['doubt'] = loaded === null ? 'fails' : mayReadMore(loaded) ? 'files_unknown' : null;
  const { environment = null, needs = new Map<string, string>() } = config.selected ?? {};
  const isRepeatable = loaded !== null && !recording.usesPackages;
  return {
    environment,
    needs: [...new Set(needs.values())],
    readers: stacksNeeding(config.project?.stacks ?? new Map(), stack),
    files: recording.files,
    sources,
    doubt,
    // A name that a step declares is known before its apply.
    outputs: (loaded?.playbook.outputs ?? []).map((output) => ({ ...output, value: withDeclared(output.value) })),
    loadedFrom: isRepeatable ? { root: call.host.cwd, lookups: recording.lookups, needed: neededText(needed) } : null,
  };
}

/** The modules that a pull request can edit: neither shipped nor installed. */
function ownModules({ fullSource }: LoadedPlaybook, root: string): readonly string[] {
  const paths = fullSource.files.flatMap(({ fullPath, modules = {} }) =>
    Object.values(modules).flatMap(({ path, home }) => (home === null ? [] : resolve(dirname(fullPath), path))),
  );
  const inCheckout = [...new Set(paths)].filter((path) => isInside(path, root)).map((path) => relative(root, path));
  return inCheckout.filter((path) => !isInPackage(path)).map(withSlashes);
}

/** An edited file comes first, because it may be why another is read. A failed load has not come to all its files. */
export function firstDifference(before: FileStates, after: FileStates, isWhole: boolean): StackDifference | null {
  const first = (kind: StackDifference['kind'], files: FileStates, holds: (path: string) => boolean) => {
    const [path] = [...files.keys()].filter(holds).sort(compareText);
    return path === undefined ? null : { kind, path };
  };
  const isOpened = (path: string) => ![before, after].some((files) => (files.get(path) ?? ONLY_LISTED) === ONLY_LISTED);
  const changed = first('changed', after, (path) => isOpened(path) && before.get(path) !== after.get(path));
  if (changed !== null || !isWhole) return changed;
  return (
    first('added', after, (path) => !before.has(path)) ??
    first('removed', before, (path) => !after.has(path)) ??
    first('changed', after, (path) => before.get(path) !== after.get(path))
  );
}

/**
 * A provider opens some of a step's files itself, such as a machine's user data. `forStep` decides when that happens
 * for each step. Throws DiagnosticError.
 */
export async function openProvidersFiles(
  call: Call,
  loaded: LoadedPlaybook,
  forStep = (_item: PreparedStep, openFiles: () => Promise<void>) => openFiles(),
): Promise<void> {
  const prepared = prepare(call, loaded.playbook, loaded.options, 'plan');
  const context = { call, workspace: loaded, playbooks: [loaded], mayWrite: false, readOnly: true };
  await withPorts({ ...context, signal: call.deadline }, async (ports) => {
    const errors: Diagnostic[] = [];
    for (const [address, item] of prepared.steps)
      await forStep(item, async () => {
        const { step, spec, declaration, awaitedReads } = item;
        await checkLocally(ports, { ...prepared, steps: new Map([[address, item]]) });
        // A live plan checks these once it knows their identities. Their paths are known already.
        if (awaitedReads === undefined || spec.kind !== 'ensure') return;
        const texts = Object.entries(step.input).flatMap(([key, one]) => (typeof one === 'string' ? [[key, one]] : []));
        await ports.checkLocally?.({
          ...declaration,
          options: Object.fromEntries(texts),
          desired: Object.fromEntries(texts),
        });
      }).catch((error: unknown) => errors.push(...diagnosticsOf(error)));
    throwErrors(errors);
  });
}

/** Offline, a step is left out if an unknown output decides its loop or condition. Only a step's input names further files. */
function mayReadMore({ playbook, fullSource }: LoadedPlaybook): boolean {
  if (uncheckedIn(playbook) === 0) return false;
  const owners = fullSource.files.flatMap((file) => [file, ...Object.values(file.modules ?? {})]);
  const data = owners.flatMap((owner) => Object.values(owner.data ?? {}).flat());
  return [...owners, ...data, ...fullSource.workloads].some(({ text }) => FILE_INPUT.test(text));
}

export class Recording implements ReadRecorder {
  readonly files = new Map<string, string>();
  /** They stand for the versions of the packages, which only the job's checkout has. */
  readonly lockFiles = new Set<string>();
  /** The packages that it has lent from the job's checkout. */
  readonly borrowed = new Set<string>();
  readonly lookups: Lookups = { opened: new Set(), folders: new Set(), paths: new Set() };
  usesPackages = false;
  readonly #root: string;
  readonly #jobFolder: string;

  constructor({ call, jobFolder }: CheckoutRequest) {
    this.#root = call.host.cwd;
    this.#jobFolder = jobFolder;
  }

  read(path: string, bytes: Buffer, mode: number): void {
    this.lookups.opened.add(path);
    this.files.set(this.#nameOf(path), `${sha256Hex(bytes)} ${mode & OWNER_EXECUTES}`);
  }

  listed(path: string): void {
    const name = this.#nameOf(path);
    this.files.getOrInsert(name, ONLY_LISTED);
  }

  lookedAt(path: string): void {
    this.lookups.paths.add(path);
  }

  lookedInto(folder: string): void {
    this.lookups.folders.add(folder);
  }

  packageHome(folder: string, name: string): string {
    this.usesPackages = true;
    const own = join(folder, 'node_modules', name);
    const isOurs = folder === this.#root || isInside(folder, this.#root);
    const below = isOurs ? relative(this.#root, folder) : '';
    const installed = isOurs && !existsSync(own) ? join(this.#jobFolder, below, 'node_modules', name) : own;
    if (!existsSync(installed)) return own;
    for (const lock of LOCK_FILES) this.lockFiles.add(lock).add(join(below, lock));
    // A workspace's package is a link to a folder of the repository, of which each checkout has its own.
    const target = realPathOf(installed);
    const owner = [this.#root, this.#jobFolder].find((checkout) => isInside(target, checkout));
    const inCheckout = owner === undefined ? null : relative(owner, target);
    if (inCheckout !== null && !isInPackage(inCheckout)) return join(this.#root, inCheckout);
    if (installed !== own) this.borrowed.add(name);
    return installed;
  }

  async addExisting(paths: readonly string[]): Promise<void> {
    for (const path of paths)
      await readRecorder.run(this, () => readBytes(resolve(this.#root, path), path).catch(nullIfExpected));
  }

  #nameOf(path: string): string {
    if (isInside(path, this.#root)) return withSlashes(relative(this.#root, path));
    const borrowed = relative(this.#jobFolder, path);
    return isInside(path, this.#jobFolder) && isInPackage(borrowed) ? withSlashes(borrowed) : path;
  }
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}
