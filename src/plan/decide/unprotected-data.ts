import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { CHANGE_TRAITS, hasPendingWrite } from '../../core/documents/plan.ts';
import type { EnginePorts } from '../engine-ports.ts';
import { isInEphemeralStack } from '../facts/creation-keys.ts';
import type { StepRun } from '../step-run.ts';

/** Advises `protect: true` for a new resource that will hold data, if its kind has no default protection. */
export function unprotectedDataNotes(run: StepRun, { hasEphemeralStacks }: EnginePorts): readonly Diagnostic[] {
  const { catalogue, spec, step } = run.item;
  const isNew = hasPendingWrite(run) && CHANGE_TRAITS[run.change].makesResource;
  if (!isNew || step.protect !== null || isInEphemeralStack(run)) return [];
  if (!catalogue.traitsOf(spec.resourceType).deservesProtection?.(run.desired)) return [];
  const detail = 'This kind is not protected by default, so a prune or destroy would delete it with its data.';
  const hint = hasEphemeralStacks
    ? 'To keep it, give its step protect: true, in the form that spares ephemeral stacks: protect: "{{ omit if infra.ephemeral else true }}"'
    : 'To keep it, give its step protect: true.';
  return [diagnostic('UNPROTECTED_DATA', detail, { hint })];
}
