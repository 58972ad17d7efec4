import { throwErrors } from '../core/diagnostics.ts';
import type { GraphReport, GraphStep } from '../core/documents/reports.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import type { Playbook } from '../core/steps/step.ts';
import { displayObject } from '../core/values/value.ts';
import type { VerbOptions } from '../plan/engine-ports.ts';
import type { PreparedStep } from '../plan/prepare/link-steps.ts';
import { prepare } from '../plan/prepare/prepare.ts';
import { unknownTargets } from '../plan/prepare/selection.ts';

/** `infra graph`: the selected steps, dependencies first. Reads neither a cloud nor the log. Throws DiagnosticError. */
export function graphOfPlaybook(
  catalogues: Catalogues,
  playbook: Playbook,
  options: VerbOptions,
): Omit<GraphReport, 'playbooks'> {
  const { declared, steps, order, diagnostics } = prepare(
    { catalogues },
    playbook,
    { ...options, offline: true },
    'plan',
  );
  throwErrors(unknownTargets([...declared.values()], [...options.targets, ...options.excludes]));
  const selected = (addresses: readonly string[]) => addresses.filter((address) => steps.has(address));
  const graphStep = ({ step, spec, declaration, stack, dependsOn, after }: PreparedStep): GraphStep => ({
    address: step.address,
    step: step.name,
    action: step.action,
    provider: step.provider,
    urn: declaration.urn,
    stack: step.selectedStack ?? stack,
    depends_on: selected(dependsOn),
    after: selected(after),
    source: step.source,
    words: spec.words,
    input: {},
    desired: displayObject(declaration.desired),
    actual: null,
    resource_id: null,
  });
  return { steps: order.flatMap((address) => steps.get(address) ?? []).map(graphStep), diagnostics };
}
