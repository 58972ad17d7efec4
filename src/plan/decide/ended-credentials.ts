// Tells the steps whose writes end a password or a key.

import { REMADE_VERSION } from '../../core/changes/differences.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { placedSecrets, SOURCES } from '../../core/secrets/secret-sources.ts';
import { isVersionStep } from '../facts/secret-versions.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';

/** The inputs in which a resource gets the password that it accepts. One that signs in has it deeper, as in a variable. */
const ACCEPTED_PASSWORD = /^(root)?password$/i;

export function acceptsPayloadOf(item: PreparedStep | undefined, address?: string): boolean {
  return (item === undefined ? [] : placedSecrets(item.step)).some(
    ({ place, secret }) =>
      ACCEPTED_PASSWORD.test(place) &&
      secret.refs.some((ref) => ref.isPayload && (address ?? ref.address) === ref.address),
  );
}

/** Whether the step's write ends the password that its resource has accepted so far. */
export function changesPassword(run: StepRun, version?: string): boolean {
  if (run.kind !== 'ensure' || !hasPendingWrite(run) || !acceptsPayloadOf(run.item, version)) return false;
  const isNew = (other: StepRun) => isVersionStep(other) && hasPendingWrite(other) && other.owned !== undefined;
  return SOURCES in run.diff || REMADE_VERSION in run.diff || run.dependencies.some(isNew);
}

function acceptedPasswords({ item }: StepRun) {
  return placedSecrets(item.step).flatMap(({ place, secret }) => (ACCEPTED_PASSWORD.test(place) ? secret : []));
}

/** Whether a new `revision` sends the password that the step's resource accepts. */
export function resendsPassword(run: StepRun): boolean {
  const isRevised = run.change === 'update' && ('revision' in run.diff || '@revision' in run.diff);
  return isRevised && hasPendingWrite(run) && acceptedPasswords(run).length > 0;
}

/** Whether the step's password comes from a variable that the plan stores as a new version too. */
export function sendsVariableOf(run: StepRun, version: StepRun): boolean {
  const stored = hasPendingWrite(version) ? [...(version.item.step.secrets?.values() ?? [])] : [];
  const variables = stored.flatMap(({ sources }) => sources).filter((source) => source.startsWith('env.'));
  return acceptedPasswords(run).some(({ sources }) => sources.some((source) => variables.includes(source)));
}

export function rotatesKey(run: StepRun): boolean {
  return hasPendingWrite(run) && run.live?.rotation?.makesKey === true;
}

/** Whether passes/missed-versions.ts may give the step a danger. */
export function mayLockOut(run: StepRun): boolean {
  const addsVersion = isVersionStep(run) && hasPendingWrite(run) && (run.live !== null || run.owned !== undefined);
  return addsVersion || rotatesKey(run) || changesPassword(run) || resendsPassword(run);
}
