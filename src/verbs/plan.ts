import { type Diagnostic, diagnostic, quoteArgument } from '../core/diagnostics.ts';
import type { Plan, PlanVerb } from '../core/plan.ts';
import type { Declaration } from '../core/resource.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import { type Aliases, resolveAliases } from '../ownership/aliases.ts';
import { Ownership } from '../ownership/identity.ts';
import { readDeclared, readSessions } from '../ownership/readers.ts';
import { StepResources } from '../ownership/step-resources.ts';
import { type LookContext, lookAtDeclared } from '../plan/live-steps.ts';
import { orderByFreedNames } from '../plan/obstacles.ts';
import { findByNonce, settleIntent, withFacts } from '../plan/open-intents.ts';
import { type PlanRun, providerOpener, runPlan } from '../plan/planner.ts';
import type { EnginePorts, PlanRequest, PlanResult } from '../plan/ports.ts';
import { checkFiles, type Prepared, type PreparedStep, prepare } from '../plan/prepare.ts';
import { type LogView, type PlanContext, type Settlement, StepRun } from '../plan/step-run.ts';
import { intendAdopt } from './adopt.ts';
import { intendDestroy } from './destroy.ts';

/** `infra plan`, and `adopt` and `destroy` without `--confirm`. Writes nothing. Throws DiagnosticError. */
export async function planPlaybook(ports: EnginePorts, request: PlanRequest): Promise<PlanResult> {
  const prepared = prepare(ports, request.playbook, request.options, request.verb);
  const files = await checkFiles(ports, prepared);
  const log = await ports.log.read(prepared.target);
  const { plan, digestInput } = await planVerb(ports, prepared, request.verb, log);
  const diagnostics = [...plan.diagnostics, ...files, ...openElsewhere(log.openIntents, plan), ...log.diagnostics];
  return { plan: { ...plan, diagnostics }, digestInput };
}

/** Open intents for other resources block nothing here, but somebody should settle them. */
function openElsewhere(open: readonly OpenIntent[], plan: Plan): readonly Diagnostic[] {
  const declared = new Set(plan.steps.map(({ urn }) => urn));
  return open
    .filter(({ intent }) => !declared.has(intent.urn))
    .map(({ intent }) => {
      const detail = `an earlier run was interrupted while trying to ${intent.operation} ${intent.urn}, which this playbook does not declare.`;
      return diagnostic('OPEN_INTENT', detail, { urn: intent.urn, hint: 'infra recover' });
    });
}

/** Turns a playbook's steps into those of the verb, and plans them. All verbs share the planner and the walker. */
export async function planVerb(ports: EnginePorts, base: Prepared, verb: PlanVerb, log: LogView): Promise<PlanRun> {
  const open = providerOpener(ports, base);
  const aliases = await aliasesOfSteps(new Ownership(ports.catalogues, log.model), base, open);
  let { ownership } = aliases;
  let settledBefore = new Map<string, Settlement>();
  let intended = verb === 'adopt' ? intendAdopt(base) : base;
  if (verb === 'destroy') {
    settledBefore = await settleEnsures({ ports, prepared: base, ownership, sessionOf: readSessions() }, log, open);
    ownership = withFacts(
      ownership,
      [...settledBefore.values()].flatMap(({ facts }) => facts),
    );
    intended = intendDestroy(ownership, base, settledBefore);
  }
  const { model } = ownership;
  return await runPlan(ports, orderByFreedNames(blockUnresolved(intended, aliases), model), verb, {
    ...log,
    model,
    settledBefore,
  });
}

/** An interrupted create may have made a resource that `destroy` must delete too. Returns settlements by address. */
async function settleEnsures(context: LookContext, log: LogView, openProvider: PlanContext['open']) {
  const { prepared, ownership } = context;
  const resources = new StepResources(ownership, prepared.declared);
  const intents = new Map(log.openIntents.map((open) => [open.intent.urn, open]));
  const settle = async (item: PreparedStep, open: OpenIntent): Promise<Settlement> => {
    const opened = await openProvider(item);
    if (opened.kind === 'unusable') return { open, verdict: 'unresolved', facts: [] };
    const finding = await findByNonce(open, opened.provider, new StepRun(item, ownership).target);
    const seen = finding === null ? (await lookAtDeclared(context, item)).seen : ({ kind: 'absent' } as const);
    return settleIntent(item, open, { seen, finding }, ownership);
  };
  const settling = [...prepared.steps].flatMap(([address, item]) => {
    const open =
      item.spec.kind === 'ensure' && item.held === null ? intents.get(resources.urnOf(item) ?? '') : undefined;
    if (open === undefined || open.intent.operation === 'delete') return [];
    return [settle(item, open).then((settlement) => [address, settlement] as const)];
  });
  return new Map(await Promise.all(settling));
}

/** Resolves the aliases of the steps' resources, reading with each step's own auth. */
export function aliasesOfSteps(ownership: Ownership, prepared: Prepared, open: PlanContext['open']): Promise<Aliases> {
  const resources = new StepResources(ownership, prepared.declared);
  const questions = [...prepared.steps.values()].flatMap((item) => {
    const { spec, catalogue } = item;
    const urn = spec.kind === 'read' ? null : resources.urnOf(item);
    if (urn === null) return [];
    const isDeleted =
      (spec.kind === 'delete' || prepared.verb === 'destroy') && catalogue.traitsOf(spec.resourceType).takesContents;
    return [{ urn, isDeleted, read: async (container: Declaration) => readDeclared(await open(item), container) }];
  });
  return resolveAliases(ownership, questions);
}

/** Blocks the deletion of anything that may be, or contain, a protected resource under another name. */
export function blockUnresolved(prepared: Prepared, { ownership, unresolved }: Aliases): Prepared {
  const steps = new Map(prepared.steps);
  for (const { urns, why } of unresolved) {
    for (const [address, item] of steps) {
      const { urn } = item.declaration;
      const other = urns.find((name) => name !== urn && ownership.model.protection.get(name) === true);
      if (item.spec.kind !== 'delete' || item.verdict !== null || other === undefined || !urns.includes(urn ?? ''))
        continue;
      const detail = `${other} is protected, and may be this resource or part of it. The read that would tell failed: ${why.detail}`;
      const hint = `Use a credential that can read it, or give it up: infra forget ${quoteArgument(other)}`;
      const blocked = diagnostic('BLOCKED', detail, { address, urn, source: item.step.source, hint });
      steps.set(address, { ...item, verdict: { kind: 'blocked', why: blocked } });
    }
  }
  return { ...prepared, steps };
}
