import { shortList } from '../../../core/diagnostics.ts';
import { type ImportResult, partialListLines } from '../../../core/documents/inventory.ts';
import { ABOUT_REMOVAL } from '../../../core/documents/terraform-import.ts';
import type { Gap } from '../../../core/documents/unchecked-reasons.ts';
import { count } from '../../text.ts';
import { endingTexts } from '../ending.ts';

export interface ImportReport extends ImportResult {
  /** Lines about the values that a second environment must set, or would keep. */
  readonly aboutOtherStacks?: readonly string[];
  /** Set under `--from-terraform`. */
  readonly terraform?: TerraformOrigin;
}

interface TerraformOrigin {
  readonly path: string;
  /** The addresses of `--target`, and those of them that get no `removed` block. */
  readonly targets: readonly string[];
  readonly kept: readonly string[];
  /** Counts Terraform's instances. */
  readonly resources: Readonly<Record<'whole' | 'partial' | 'held' | 'left_out', number>>;
  readonly held: readonly { readonly address: string; readonly why: readonly string[] }[];
  readonly partial: TerraformOrigin['held'];
  /** Terraform's `removed` blocks. */
  readonly removed: string;
  /** The resources that leave Terraform with their module call, and that no step applies. */
  readonly unmanaged: readonly { readonly address: string; readonly standing: string }[];
  /** The plan of the new playbook. Null without `--live`. */
  readonly plan: {
    readonly steps: number;
    readonly differing: readonly { readonly address: string; readonly change: string }[];
    readonly gaps: readonly Gap[];
  } | null;
}

/** The lines for people that follow the playbook, which may be in a `file`. They are not escaped yet. */
export function importNotes(report: ImportReport, file: string | null): readonly string[] {
  const { steps, terraform } = report;
  const [counts, ...others] = terraform === undefined ? scopeNotes(report) : terraformNotes(steps, terraform);
  return [`${file === null ? '' : `Wrote ${file}: `}${counts}`, ...others, ...(report.aboutOtherStacks ?? [])];
}

function scopeNotes({ scope, steps, leftOut, notSearched = [] }: ImportReport): readonly string[] {
  const left = leftOut.reduce((sum, { what }) => sum + what.length, 0);
  return [
    `${count(steps, 'step')} for ${scope}${left === 0 ? '' : `; ${left} left out, as the playbook's comment says`}.`,
    ...partialListLines(notSearched),
  ];
}

function terraformNotes(steps: number, origin: TerraformOrigin): readonly string[] {
  const { path, targets, kept, resources, unmanaged, plan } = origin;
  const source = targets.length === 0 ? path : `${shortList(targets)} of ${path}`;
  const partial = resources.partial === 0 ? '' : ` ${resources.partial} partial,`;
  const counts = `${count(steps, 'step')} for ${source}. Resources: ${resources.whole} whole,${partial} ${resources.held} held, ${resources.left_out} left out.`;
  const summary = [
    counts,
    ...kept.map((target) => `Terraform keeps ${target}, which is held or left out.`),
    ...unmanaged.map(({ address }) => `After the hand-over, nobody manages ${address}.`),
    ABOUT_REMOVAL,
  ];
  if (plan === null) return summary;
  return [
    ...summary,
    ...plan.differing.map(({ address, change }) => `${address}: the plan says ${change}.`),
    ...endingTexts({
      summary: `${plan.steps - plan.differing.length} of ${plan.steps} steps are as declared.`,
      gaps: plan.gaps,
    }),
  ];
}
