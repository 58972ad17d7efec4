import { CHANGE_TRAITS } from '../../core/documents/plan.ts';
import type { WriteChange } from '../../core/steps/action-spec.ts';
import type { VerbOptions } from '../engine-ports.ts';
import type { DecidedStep, StepRun } from '../step-run.ts';
import { comesWithContainer } from './built-in-parts.ts';

/**
 * The requests that carry out the change `planned` for the step; empty for a change that writes nothing. If `planned`
 * is `unknown`, returns the requests that would create the resource, or for a delete step those that would delete it. A
 * read step always gets its read requests.
 */
export function requestsOf(run: DecidedStep, { allowUsedServices }: VerbOptions, planned = run.change) {
  const { catalogue, declaration, step } = run.item;
  const { desired, kind } = run;
  if (kind === 'read') return catalogue.readRequests(declaration, desired, step);
  const requests = (change: WriteChange, observation: StepRun['live']) =>
    catalogue.requests(
      { declaration, desired, allowUsedServices, change, observation, isBuiltInPart: comesWithContainer(run) },
      step,
    );
  if (planned === 'unknown') return requests(kind === 'delete' ? 'delete' : 'create', null);
  const { write } = CHANGE_TRAITS[planned];
  return write === null ? [] : requests(write, write === 'create' ? null : run.live);
}
