import { editWords, PROTECT, PROTECT_LASTING, stepEdit } from '../../core/advised-edits.ts';
import { advice, lineToPaste, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { CHANGE_TRAITS, hasPendingWrite } from '../../core/documents/plan.ts';
import { editedStep } from '../advice/place-edits.ts';
import type { EnginePorts } from '../engine-ports.ts';
import { isInEphemeralStack } from '../facts/creation-keys.ts';
import type { StepRun } from '../step-run.ts';

/** Advises `protect: true` for a new resource that will hold data, if its kind has no default protection. */
export function unprotectedDataNotes(run: StepRun, { fileReaders }: EnginePorts): readonly Diagnostic[] {
  const { catalogue, spec, step } = run.item;
  const isNew = hasPendingWrite(run) && CHANGE_TRAITS[run.change].makesResource;
  if (!isNew || step.protect !== null || isInEphemeralStack(run)) return [];
  if (!catalogue.traitsOf(spec.resourceType).deservesProtection?.(run.desired)) return [];
  const detail = 'This kind is not protected by default, so a prune or destroy would delete it with its data.';
  const { stack, chain } = editedStep(run.item);
  const hasEphemeralReader = fileReaders
    ?.otherStacks(
      stack,
      chain.map(({ file }) => file),
    )
    .some(({ isEphemeral }) => isEphemeral);
  // A shipped module's input spares them already.
  const form =
    hasEphemeralReader && !step.module?.isShipped
      ? sentence`, in the form that spares ephemeral stacks: ${lineToPaste(editWords(PROTECT_LASTING))}`
      : '.';
  const edit = { ...PROTECT, sparesEphemeral: true };
  const hint = advice`To keep it, ${step.module?.isShipped ? 'write' : 'give its step'} ${stepEdit(edit)}${form}`;
  return [diagnostic('UNPROTECTED_DATA', detail, { hint })];
}
