import type { DriftEntry } from '../../core/documents/reports.ts';
import type { StoredFields } from '../../core/documents/terraform-records.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Playbook } from '../../core/steps/step.ts';
import type { Ignores } from '../../plan/ignores.ts';
import type { EnginePorts, VerbOptions } from '../../plan/ports.ts';
import type { ReportRequest } from '../watching/owned.ts';

export interface DriftRequest
  extends ReportRequest,
    Ignores,
    Pick<EnginePorts, 'otherPlaybooks' | 'listedStacks' | 'policies'> {
  /** Null: every stack. */
  readonly stack: string | null;
  /** The playbook's resources are checked too, even if no stack owns them. */
  readonly playbook: Playbook | null;
  /** The stack's claims on resources that another stack applied last. */
  readonly overtaken?: readonly Owned[];
  /** A harmless change of an undeclared field is drift too. */
  readonly strict?: boolean;
  /** The playbook again, rendered with the newest outputs of the stacks that it needs. Null if it does not load so. */
  withPublishedNeeds?(): Promise<{ readonly playbook: Playbook; readonly options: VerbOptions } | null>;
  /** Under `--from-terraform`: what the state has in place of a baseline. Null for a claim that is not compared. */
  storedOf?(owned: Owned): StoredFields | null;
  /** Under `--from-terraform`: the paths of the resource that other resources of the states decide. */
  governedIn?(owned: Owned): readonly string[];
  onResult(entry: DriftEntry): void;
}
