// The library's part of `infra init --access`: it loads the pipeline's stacks offline, and asks what access they need.

import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, diagnosticsOf, isError } from '../../core/diagnostics.ts';
import {
  type AccessStep,
  type BootstrapValues,
  type PipelineAccess,
  PREVIEWER,
} from '../../core/documents/pipeline-access.ts';
import { uncheckedIn } from '../../core/steps/needed-outputs.ts';
import { skippedLog } from '../../eventlog/stand-in-logs.ts';
import { prepare } from '../../plan/prepare/prepare.ts';
import type { Flags } from '../flags.ts';
import { openSelected } from '../playbooks/load-joined-stacks.ts';
import { inStack } from '../playbooks/resolve-stack-flag.ts';
import type { Call } from '../run/call.ts';
import { withPlaybookRun } from '../run/playbook-run.ts';

interface AccessRequest {
  readonly cloud: PipelineAccess;
  readonly bootstrap: BootstrapValues;
  /** A job without stacks applies the call's playbooks. */
  readonly jobs: readonly { readonly name: string; readonly applier: string; readonly stacks: readonly string[] }[];
}

interface Loaded {
  readonly steps: readonly (AccessStep & { readonly stack: string | null })[];
  readonly deferred: readonly string[];
  readonly usedEnv: readonly string[];
  readonly payloadEnv: readonly string[];
  readonly errors: readonly Diagnostic[];
  /** Sentences about the steps that did not load. */
  readonly gaps: readonly string[];
}

export async function deriveAccess(call: Call, { cloud, bootstrap, jobs }: AccessRequest) {
  const previews = jobs.flatMap(({ applier, stacks }) => (applier === PREVIEWER ? stacks : []));
  const lasting = jobs.flatMap(({ applier, stacks }) => (applier === PREVIEWER ? [] : stacks));
  const joined = await load(call, { stacks: lasting });
  const all = [joined];
  for (const stack of [...joined.deferred, ...previews]) all.push(await load({ ...call, playbooks: [] }, { stack }));
  const steps = all.flatMap((one) => one.steps);
  const environments = jobs.map(({ name, applier, stacks }) => ({
    name,
    applier,
    steps: stacks.length === 0 ? joined.steps : steps.filter(({ stack }) => stacks.includes(stack ?? '')),
  }));
  const derived = (await cloud.derivation())(environments, bootstrap);
  const gaps = all.flatMap((one) => one.gaps);
  const usedEnv = [...new Set(all.flatMap((one) => one.usedEnv))].sort();
  return {
    ...derived,
    warnings: [...gaps, ...derived.warnings],
    usedEnv,
    applyOnlyEnv: [...new Set(all.flatMap((one) => one.payloadEnv))].filter((name) => !usedEnv.includes(name)).sort(),
    // A stack that is loaded alone may need values that only its job has, so its errors are only gaps.
    errors: joined.errors,
    isComplete: gaps.length === 0,
  };
}

/** Loads as `validate` does: without a cloud, a log or a secret. */
async function load(given: Call, selection: Partial<Pick<Flags, 'stack' | 'stacks'>>): Promise<Loaded> {
  const flags = { ...given.flags, ...selection, offline: true };
  const subject = flags.stack === null ? 'the playbooks' : `the stack ${flags.stack}`;
  try {
    const call = await inStack<Call>({ ...given, command: 'validate', flags, standInLog: skippedLog('', 'validate') });
    return await withPlaybookRun(
      call,
      await openSelected(call),
      async ({ loaded: { playbook, options, usedEnv, payloadEnv } }) => ({
        steps: [...prepare(call, playbook, options, 'plan').steps.values()].map(
          ({ step, declaration, held, reconcile }) => ({
            declaration,
            guard: step.guard,
            mayWrite: declaration.action.kind !== 'read' && held === null && reconcile !== 'adopt',
            stack: step.selectedStack ?? flags.stack,
          }),
        ),
        deferred: (playbook.deferred ?? []).map(({ stack }) => stack),
        usedEnv,
        payloadEnv,
        errors: [],
        gaps:
          uncheckedIn(playbook) === 0
            ? []
            : [`No role is derived for the steps of ${subject} that depend on another stack's outputs.`],
      }),
    );
  } catch (error) {
    const errors = diagnosticsOf(error).filter(isError);
    const { code, detail = '', hint } = errors[0] ?? {};
    const remedy = code === 'SECRET_MISPLACED' && hint ? ` Hint: ${hintText(hint)}.` : '';
    const gap = `No role is derived for ${subject}: ${hintText(detail)}${remedy} Once infra validate passes, run infra init --access.`;
    return { steps: [], deferred: [], usedEnv: [], payloadEnv: [], errors, gaps: [gap] };
  }
}
