// The words of a playbook that end a default protection in the plan that deletes, and what a plan must say of data.
import type { Plan, PlannedStep } from '@stateless-infra/infra';
import type { Kind } from '../kinds/kind.ts';
import type { Ledger } from './ledger.ts';
import { Breach, type Command, type Confirmed, diagnosticsOf, stepsOf } from './seen.ts';

/** Projects, folders, groups and keys. */
const TAKES_TWO_APPLIES = /\.(projects|folders?|cloudidentity\.groups|cryptoKeys|kms\.key)\.ensure$/;
/** The kinds that are data stores or secrets beyond doubt. A machine or a project is protected too. */
const STORES = ['bucket', 'secret', 'sql', 'database', 'dataset', 'table', 'store', 'lockbox', 'pg', 'pgdb'];

/** The word by which the confirmed playbooks allow the step to delete a resource with default protection. */
export function consentTo(
  { shown, argv }: Confirmed,
  step: PlannedStep,
  kind: Kind,
): 'unprotect' | 'protect: false' | null {
  if (TAKES_TWO_APPLIES.test(kind.action)) return null;
  if (step.change === 'delete' && shown.unprotect.includes(step.urn ?? '')) return 'unprotect';
  const hasWord = shown.declared.some((one) => one.address === step.address && one.step['protect'] === false);
  return hasWord && (argv[0] === 'destroy' || step.change === 'replace') ? 'protect: false' : null;
}

export function judgeWarningsOfLoss(ledger: Ledger, { document, declared, unprotect }: Command<Plan>): void {
  const warnings = diagnosticsOf(document).filter(
    ({ severity, code }) => severity === 'warning' && code === 'UNPROTECT_DECLARED',
  );
  for (const { address, urn, change, dangers } of stepsOf(document)) {
    const kind = declared.find((one) => one.address === address)?.kind;
    if (kind === undefined || urn === null) continue;
    if (unprotect.includes(urn)) {
      ledger.tally.count('entries for declared resources');
      if (!JSON.stringify(warnings).includes(urn))
        throw new Breach(2, 'a plan does not warn of an entry for a declared resource', urn);
    }
    const said: readonly string[] = dangers ?? [];
    if (change !== 'create' || !STORES.includes(kind.id) || !said.includes('outside-change')) continue;
    ledger.tally.count('stores that were deleted outside');
    if (!said.includes('starts-empty'))
      throw new Breach(3, 'a plan does not say that a deleted store starts empty', address);
  }
}
