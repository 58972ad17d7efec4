// Loads an apply job's command line in one checkout, offline, so that its steps can be compared with another's.
import { isAbsolute, relative, resolve } from 'node:path';
import { type Diagnostic, diagnostic, diagnosticsOf, isError } from '../../../core/diagnostics.ts';
import { isInside } from '../../../core/file-paths.ts';
import { stackName } from '../../../core/log/fold.ts';
import type { StackRow } from '../../../core/log/stack-rows.ts';
import { withoutKeys } from '../../../core/steps/address.ts';
import type { NeededOutput, NeededStacks } from '../../../core/steps/needed-outputs.ts';
import { fromSteps, type Sources } from '../../../core/steps/result-sources.ts';
import { localAddress, type Output } from '../../../core/steps/step.ts';
import { withDeclared } from '../../../core/values/declared-results.ts';
import { digestOf, isKnown, lazily, once } from '../../../core/values/value.ts';
import { skippedLog } from '../../../eventlog/stand-in-logs.ts';
import type { PlanRun } from '../../../plan/plan-run.ts';
import type { PreparedStep } from '../../../plan/prepare/link-steps.ts';
import { stepsOfOutput } from '../../../plan/published-outputs.ts';
import { realPathOf } from '../../../playbook/files/allowed-paths.ts';
import { readRecorder } from '../../../playbook/files/read-recorder.ts';
import { SILENT_LISTENER } from '../../caller.ts';
import { readStackSource } from '../../playbooks/load-one-stack.ts';
import { publishedNeeds } from '../../playbooks/needed-outputs.ts';
import { openSource, optionsOf } from '../../playbooks/open.ts';
import type { Call } from '../../run/call.ts';
import type { PlaybookRun } from '../../run/playbook-run.ts';
import {
  type Configuration,
  readConfiguration,
  refuseMissedPlaybooks,
  selectStack,
  settingsOfStack,
} from '../../workspace/configuration.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import { callIn, type FileStates, openProvidersFiles, Recording } from './read-checkout.ts';

export interface OfflineStep {
  readonly item: PreparedStep;
  /** Equal for two steps that declare the same, wherever they stand. */
  readonly form: string;
}

interface OfflineStack {
  readonly loaded: LoadedPlaybook;
  /** By their addresses in the stack. A skipped step is missing. */
  readonly steps: ReadonlyMap<string, OfflineStep>;
  readonly forms: ReadonlySet<string>;
  readonly outputs: ReadonlyMap<string, Output>;
  /** The packages that it has taken from the job's own checkout, whichever version this checkout wants. */
  readonly borrowed: ReadonlySet<string>;
  readonly lockFiles: ReadonlySet<string>;
}

/** One of the two is set. */
type Loading = { readonly stack: OfflineStack | null; readonly error?: Diagnostic | undefined };

export interface LivePlan {
  readonly run: PlaybookRun;
  /** With the outputs that the plan knows and will publish. */
  readonly stackRows: readonly StackRow[];
  readonly outputs: PlanRun['outputs'];
}

export interface StepAt {
  readonly stack: string;
  readonly address: string;
}

export class OfflineCheckout {
  readonly folder: string;
  /** A needed output's `sources` have these keys in place of URNs, for the steps of its stack that it comes from. */
  readonly stepsBehind = new Map<string, StepAt>();
  readonly #live: LivePlan;
  readonly #jobFolder: string;
  /** The job's own checkout. Null if this is it. */
  readonly #own: OfflineCheckout | null;

  constructor(live: LivePlan, folder: string, own: OfflineCheckout | null) {
    this.folder = folder;
    this.#live = live;
    this.#jobFolder = realPathOf(live.run.host.cwd);
    this.#own = own;
  }

  /** The stack of a job that has one, and so takes operands, `--set` and `--workload`. */
  get soleStack(): string | null {
    const { stack, stacks } = this.#live.run.loaded.options;
    return stacks === undefined ? stackName(stack) : null;
  }

  /** Throws DiagnosticError. */
  readonly open = lazily(async () => {
    const { run } = this.#live;
    const { file } = run.loaded.config;
    // A search from a checkout inside the job's folder could end at the job's own infra.yaml.
    const there = callIn(run, this.folder, file && relative(this.#jobFolder, realPathOf(file)));
    const flags = { ...there.flags, allowPaths: run.flags.allowPaths.map(this.#pathHere) };
    const call: Call = { ...there, flags, listener: SILENT_LISTENER };
    return { call, config: await readConfiguration(call), jobFolder: this.#jobFolder };
  });

  readonly load = once(
    (name): Promise<Loading> =>
      this.#load(name).catch((error: unknown) => ({ stack: null, error: diagnosticsOf(error).find(isError) })),
  );

  /** An absolute path into the job's folder would lead each checkout to the same file. */
  readonly #pathHere = (path: string): string => {
    const real = isAbsolute(path) ? realPathOf(path) : null;
    const isOfJob = real !== null && (real === this.#jobFolder || isInside(real, this.#jobFolder));
    return isOfJob ? resolve(this.folder, relative(this.#jobFolder, real)) : path;
  };

  async #load(name: string): Promise<Loading> {
    const { run } = this.#live;
    const request = await this.open();
    const isSole = name === this.soleStack;
    const stack = isSole ? run.loaded.options.stack : name;
    const config = selectStack(request.config, stack);
    if (config.selected === null && settingsOfStack(run.loaded.config, name) !== null)
      return { stack: null, error: diagnostic('CONFIG_INVALID', `infra.yaml has no stack ${name}.`) };
    const typed = {
      sets: isSole ? run.flags.sets : [],
      workloads: isSole ? run.flags.workloads.map(this.#pathHere) : [],
    };
    // As `validate` loads it: without a cloud or a log.
    const flags = { ...request.call.flags, ...typed, stack, offline: true, targets: [], excludes: [] };
    const call: Call = { ...request.call, command: 'validate', flags, standInLog: skippedLog('', 'validate') };
    const paths = isSole && !run.hasStackPlaybooks ? run.loaded.fullSource.files.map(({ path }) => path) : undefined;
    const needed = await this.#neededBy(config);
    const recording = new Recording(request);
    const loaded = await readRecorder.run(recording, async () => {
      if (paths === undefined) await refuseMissedPlaybooks(config);
      const source = await readStackSource(call, config, paths?.map(this.#pathHere));
      return openSource(call, { config, source, options: optionsOf(flags, config), needed, isBystander: true });
    });
    const steps = new Map<string, OfflineStep>();
    await openProvidersFiles(call, loaded, async (item, openFiles) => {
      const ofStep = new Recording(request);
      await readRecorder.run(ofStep, openFiles);
      steps.set(item.step.address, { item, form: formOfStep(item, ofStep.files) });
    });
    const forms = new Set([...steps.values()].map(({ form }) => form));
    const outputs = new Map(loaded.playbook.outputs?.map((output) => [output.name, output]));
    return { stack: { loaded, steps, forms, outputs, borrowed: recording.borrowed, lockFiles: recording.lockFiles } };
  }

  /** Each output has the value that the live plan has taken, unless a later merge has edited it. */
  async #neededBy(config: Configuration): Promise<NeededStacks> {
    const needed = new Map(publishedNeeds(config, this.#live));
    for (const [name, published] of needed) {
      const [{ stack: here }, { stack: own }] = [await this.load(name), await (this.#own ?? this).load(name)];
      if (here === null || own === null) continue;
      const outputs = new Map([...published.outputs].filter(([key]) => !own.outputs.has(key)));
      for (const [key, output] of here.outputs) {
        const isUnknown = this.#live.outputs?.some((one) => one.stack === name && one.name === key && one.unknown);
        const isLive = !isUnknown && formOfOutput(output) === formOfOutput(own.outputs.get(key));
        const taken = (isLive ? published.outputs.get(key) : undefined) ?? offlineValue(output);
        const sources = this.#marked(name, output.sources ?? fromSteps(stepsOfOutput(output)));
        outputs.set(key, taken.kind === 'value' ? { ...taken, sources } : taken);
      }
      needed.set(name, { ...published, outputs });
    }
    return needed;
  }

  #marked(stack: string, { steps, urns, members }: Sources): Sources {
    const keys = steps.map((address) => {
      const key = JSON.stringify([stack, address]);
      this.stepsBehind.set(key, { stack, address });
      return key;
    });
    const marked = members && new Map([...members].map(([key, one]) => [key, this.#marked(stack, one)]));
    return { steps: [], urns: [...urns, ...keys], ...(marked && { members: marked }) };
  }
}

function offlineValue({ value: written, isSecret, needsSkipped }: Output): NeededOutput {
  const value = withDeclared(written);
  if (isSecret) return { kind: 'secret' };
  return isKnown(value) && !needsSkipped ? { kind: 'value', value } : { kind: 'unread' };
}

export function formOfOutput(output: Output | undefined): string | null {
  if (output === undefined) return null;
  const { value, isSecret, needsSkipped } = output;
  return digestOf({ value, declared: withDeclared(value), isSecret, needsSkipped });
}

/** It leaves out the step's description, place and order. Any other key counts, and so will a new one. */
function formOfStep({ step, declaration: { urn, desired, options } }: PreparedStep, files: FileStates): string {
  const { file, secrets = [], until, module } = step;
  const ofPlace = ['address', 'segments', 'index', 'source', 'positions', 'prefix', 'playbook', 'element', 'desc'];
  // The declaration has those of the common keys that concern the step.
  const derived = ['dependsOn', 'sources', 'inputWithReferences', 'commonKeys'];
  return digestOf({
    ...step,
    ...Object.fromEntries([...ofPlace, ...derived].map((key) => [key, undefined])),
    name: withoutKeys(localAddress(step)),
    module: module?.logicalId,
    file: file?.fingerprint,
    until: until?.fingerprint,
    secrets: Object.fromEntries([...secrets].map(([path, one]) => [path, [one.sources, one.refs, one.outline()]])),
    files: Object.fromEntries(files),
    declaration: { urn, desired, options },
  });
}
