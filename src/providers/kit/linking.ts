import { type Diagnostic, diagnostic, type SourcePosition } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import type { Step } from '../../core/steps/step.ts';
import { keysIn, memberAt } from '../../core/value-paths.ts';

/** A draft is a step whose own keys were read, before it is linked to other steps. Null: the step is invalid. */
export interface DraftResult<Draft> {
  readonly draft: Draft | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** Drafts the steps that a provider runs. */
export function draftAll<Draft>(
  provider: string,
  steps: readonly Step[],
  draftOf: (step: Step) => DraftResult<Draft> | null,
): { readonly drafts: readonly Draft[]; readonly diagnostics: Diagnostic[] } {
  const drafts: Draft[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const step of steps) {
    const result = step.skip === null && step.provider === provider ? draftOf(step) : null;
    if (result === null) continue;
    diagnostics.push(...result.diagnostics);
    if (result.draft !== null) drafts.push(result.draft);
  }
  return { drafts, diagnostics };
}

/** A problem at its place in the playbook. Its path starts at `root`, a key of the step's tool. */
export function stepDiagnostic(
  step: Step,
  { path, code, detail, hint, missing, isUnexplained }: InputProblem,
  root = 'input',
): Diagnostic {
  const isUnknownInput = code === 'UNKNOWN_KEY' && root === 'input';
  const unknownWord = { action: step.action, path: path.map(String) };
  const strayKey = {
    key: String(path.at(-1)),
    isUnexplained,
    inner: isUnknownInput ? keysIn(memberAt(step.input, unknownWord.path)) : [],
  };
  return diagnostic(code, detail, {
    address: step.address,
    source: sourceOf(step, [root, ...path]),
    hint: hint ?? null,
    inPlaybook: {
      path: [root, ...path],
      ...(isUnknownInput && { unknownWord }),
      ...(code === 'UNKNOWN_KEY' && { strayKey }),
      ...(missing && { missing }),
    },
  });
}

/** The position of a path that starts at a key of the step's tool, or of the nearest value around it. */
export function sourceOf(step: Step, path: InputProblem['path']): SourcePosition {
  if (path.length === 0) return step.source;
  const { positions } = step;
  return (
    positions.get(path.join('.')) ?? positions.commonLabelAt?.(path.map(String)) ?? sourceOf(step, path.slice(0, -1))
  );
}

/** Attributes a diagnostic to a declared resource. */
export function about({ address, urn }: Declaration, why: Diagnostic): Diagnostic {
  return { ...why, address, urn: why.urn ?? urn };
}
