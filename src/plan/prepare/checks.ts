import { type Diagnostic, diagnostic, type SourcePosition } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { Ordering } from '../../core/graph.ts';
import type { Secret } from '../../core/secrets/secret.ts';
import { payloadPicked } from '../../core/secrets/secret-sources.ts';
import { nameInUrn } from '../../core/steps/address.ts';
import { AUTHORITATIVE } from '../../core/steps/authoritative-grants.ts';
import type { ActionCatalogue, Catalogues, PlanCatalogue } from '../../core/steps/catalogue.ts';
import type { Hold } from '../../core/steps/hold-reasons.ts';
import { type Misfit, misfit } from '../../core/steps/result-shape.ts';
import type { Step } from '../../core/steps/step.ts';
import { pathKeys } from '../../core/value-paths.ts';
import {
  displayObject,
  isUnknown,
  knownAfterApply,
  lazily,
  type Reference,
  referenceText,
  requiredBy,
  unknownsIn,
  type ValueObject,
} from '../../core/values/value.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { positionOf } from './references.ts';
import { misfitHint, type Referred, resultHint } from './result-hints.ts';

// Finds the mistakes that involve several steps of a playbook, such as dependency cycles. These checks send no request.

export function cycles(ordering: Ordering, nodes: readonly { readonly step: Step }[]): readonly Diagnostic[] {
  if (ordering.kind === 'ordered') return [];
  const sources = new Map(nodes.map(({ step }) => [step.address, step.source]));
  return ordering.cycles.map((cycle) => {
    const path = cycle.map((address) => `${address} (${positionText(sources.get(address))})`).join(' -> ');
    const detail = `each of these steps waits for the next one: ${path}. Remove one of the dependencies.`;
    return diagnostic('CYCLE', detail, { source: sources.get(cycle[0] ?? '') ?? null });
  });
}

interface Managed {
  readonly step: Step;
  readonly held: Hold | null;
  readonly urn: string | null;
  readonly futureUrn?: string | null;
}

const WAY_TO_SHARE =
  "Check each stack's values. Two stacks can share it if both declare the same, and infra.yaml has exclusive: false.";

/** An error for each step that manages the same resource as an earlier step. Held steps don't count. */
export function duplicateUrns(steps: readonly Managed[]): readonly Diagnostic[] {
  const first = new Map<string, Step>();
  const found: Diagnostic[] = [];
  for (const { step, urn, futureUrn = null, held } of steps) {
    const name = urn ?? futureUrn;
    if (name === null || held !== null) continue;
    const other = first.get(name);
    if (other === undefined) first.set(name, step);
    else {
      const detail = `${other.address} at ${positionText(other.source)} and ${step.address} at ${positionText(step.source)} both manage ${nameInUrn(name) || name}. Keep one, or hold one with dry_run: true.`;
      const hint = other.selectedStack === step.selectedStack ? null : WAY_TO_SHARE;
      found.push(diagnostic('DUPLICATE_URN', detail, { address: step.address, urn, source: step.source, hint }));
    }
  }
  return found;
}

/**
 * For a grant whose member waits for another step's result: its URN with "(known after apply: ...)" in the member's
 * place. It lets two such steps be recognised as duplicates. Null for any other step.
 */
export function futureGrantUrn({ catalogue, declaration }: LinkedStep, desired: ValueObject): string | null {
  const { member } = desired;
  if (!isUnknown(member) || member.parts === null) return null;
  const urn = catalogue.urnOf(declaration, displayObject(desired));
  if (urn === null) return null;
  // The URN has the member in lower case. Restore the placeholder's case, because two step addresses may differ only by
  // case.
  return member.refs.map(knownAfterApply).reduce((text, late) => text.replace(late.toLowerCase(), () => late), urn);
}

/**
 * An error for each authoritative step among `items`, that is, each step that removes the grants which it does not
 * list. A loop gets one error. Call it only for `exec`: that command confirms no plan, so nobody would review the
 * removals.
 */
export function refusedAuthorities(items: readonly LinkedStep[]): readonly Diagnostic[] {
  const steps = items.filter(({ declaration }) => declaration.authority !== undefined).map(({ step }) => step);
  const detail = `exec does not take "${AUTHORITATIVE}": its removals need a reviewed plan.`;
  const hint = 'Plan and apply the playbook, or remove the input.';
  return distinctBy(steps, ({ name }) => name).map((step) =>
    diagnostic('INVALID_VALUE', detail, {
      address: step.address,
      source: positionOf(step, `input.${AUTHORITATIVE}`),
      hint,
    }),
  );
}

function positionText(source: SourcePosition | undefined): string {
  return source === undefined ? 'unknown' : `${source.file}:${source.line}:${source.column}`;
}

/** The keys that every step's result has, in addition to `resource`. */
const RESULT_KEYS = { provider: 'value', action: 'value', backend: 'value', urn: 'value' } as const;

/** The further keys that a step's result has under `infra exec`. */
const EXEC_KEYS = [
  'dry_run',
  'changed',
  'converge',
  'would_call',
  'input',
  'provider_fact',
  'reconcile',
  'drift',
  'diff',
  'desired',
  'actual',
  'present',
  'note',
  'adopt',
  'adopted',
  'import',
  'destroy',
  'plan',
  'plan_digest',
  'confirm_hint',
  'already_absent',
];

/**
 * An error for each reference to a key that the other step's result can never have, such as a misspelt
 * `resource.emial`. Such a reference would otherwise stop an apply half-way. A reference that a `default` or a
 * condition guards is not checked. `mayUseExecKeys` tells whether the referring step may also use the keys that only
 * `infra exec` adds, such as `plan_digest`.
 */
export function impossibleReferences(
  catalogues: Catalogues<ActionCatalogue & PlanCatalogue>,
  steps: readonly Step[],
  mayUseExecKeys: (step: Step) => boolean,
): readonly Diagnostic[] {
  const byAddress = lazily(() => new Map(steps.map((step) => [step.address, step])));
  const found = new Map<string, Diagnostic>();
  // A step that refers to another step also depends on it, so steps without dependencies need no check.
  for (const step of steps.filter(({ dependsOn }) => dependsOn.length > 0))
    for (const [path, required] of requiredByPath(step))
      for (const ref of required) {
        const other = byAddress().get(ref.address);
        // An output has no action. One that fails is only a warning, which `showOutputs` gives.
        if (other === undefined || (ref.refusal !== undefined && step.action === '')) continue;
        const result = referred(catalogues, other, mayUseExecKeys(step));
        const fault = ref.refusal ?? misfit(result.shape, pathKeys(ref.path));
        if (fault === null) continue;
        const source = positionOf(step, `input.${path}`);
        // Loops repeat one mistake for each of their elements.
        const key = `${positionText(source)} ${other.name} ${ref.path}`;
        if (found.has(key)) continue;
        const error =
          'detail' in fault
            ? diagnostic('TEMPLATE_INVALID', fault.detail, { hint: fault.hint })
            : neverHas(ref, result, fault);
        found.set(key, { ...error, address: step.address, source });
      }
  return [...found.values()];
}

/** The references that the step can't do without, by their path in its input. */
function requiredByPath({ input, secrets }: Step): readonly (readonly [string, readonly Reference[]])[] {
  return [
    ...unknownsIn(input).map(({ path, unknown }) => [path, requiredBy(unknown)] as const),
    ...[...(secrets ?? [])].map(([path, secret]) => [path, withoutOwnPayloads(secret)] as const),
  ];
}

/** A payload is read separately, and is in no result. A secret gets only those that it names itself. */
function withoutOwnPayloads({ refs, required }: Secret): readonly Reference[] {
  return required.filter((ref) => !ref.isPayload || !refs.map(referenceText).includes(referenceText(ref)));
}

function neverHas({ address, path }: Reference, other: Referred, wrong: Misfit): Diagnostic {
  const keys = pathKeys(path);
  const isOfExec = EXEC_KEYS.includes(path);
  const detail =
    path === 'value' && other.action?.secrets?.hasPayload
      ? payloadPicked(address)
      : `the result of step ${address} never has ${JSON.stringify(path)}${isOfExec ? ' outside of infra exec' : ''}.`;
  const hint = isOfExec ? misfitHint(wrong, keys) : resultHint(other, keys, wrong);
  return diagnostic('TEMPLATE_UNDEFINED', detail, { hint });
}

function referred(
  catalogues: Catalogues<ActionCatalogue & PlanCatalogue>,
  step: Step,
  withExecKeys: boolean,
): Referred {
  const catalogue = catalogues.get(step.provider);
  const action = catalogue?.findAction(step.action, null) ?? null;
  const returned = action === null ? 'any' : (catalogue?.results.shapeOf(action) ?? 'any');
  const hasMember = action?.member !== undefined && typeof returned === 'object' && 'keys' in returned;
  const resource = hasMember ? { keys: { ...returned.keys, member: 'value' as const } } : returned;
  const more = withExecKeys ? Object.fromEntries(EXEC_KEYS.map((key) => [key, 'any' as const])) : {};
  return { step, action, shape: { keys: { ...RESULT_KEYS, resource, ...more } } };
}
