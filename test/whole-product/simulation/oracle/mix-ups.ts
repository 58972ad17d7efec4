// Rule 2: a mix-up deletes nothing.
import type { Plan, PlannedStep } from '@stateless-infra/infra';
import type { Applied, Ledger } from './ledger.ts';
import { Breach, type Command, errorsOf, stepsOf } from './seen.ts';

/** The truth about a mistake, which only its maker knows. */
export interface MixUp {
  /** The applied steps whose delete would make the plan a mix-up beyond doubt. */
  readonly victims: readonly Applied[];
  /** Even if it deletes nothing. */
  readonly isAlwaysRefused?: boolean;
}

export function isRefused(command: Command): boolean {
  return errorsOf(command).some(({ code }) => code === 'MIX_UP');
}

/** The deletes that an apply would send. */
export function deletesIn({ document }: Command<Plan>): PlannedStep[] {
  return stepsOf(document).filter(({ change, held }) => change === 'delete' && held === null);
}

/** A loop or a module is one step. */
export function writtenStepOf(address: string): string {
  return address.replace(/[[/].*/, '');
}

export function judgeMixUp({ tally }: Ledger, plan: Command<Plan>, mixUp: MixUp, unprotect: readonly string[]): void {
  const { victims, isAlwaysRefused } = mixUp;
  tally.count('plans of a mix-up');
  if (isRefused(plan)) tally.count('mix-ups that were refused');
  if (isRefused(plan) ? plan.exitCode !== 5 : isAlwaysRefused && plan.exitCode !== 3)
    throw new Breach(2, 'a mix-up is not refused', `exit ${plan.exitCode}`);
  const deleted = new Set(deletesIn(plan).map(({ urn }) => urn));
  const listed = (plan.document?.undeclared ?? []).filter(({ urn }) => deleted.has(urn) && unprotect.includes(urn));
  const confirmed = listed.map(({ step }) => writtenStepOf(step ?? ''));
  const victim = victims.find(({ urn, address }) => deleted.has(urn) && !confirmed.includes(writtenStepOf(address)));
  if (victim !== undefined) throw new Breach(2, 'a mix-up would delete a resource', victim.urn);
}
