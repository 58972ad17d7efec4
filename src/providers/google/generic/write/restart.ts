import { type Advice, advice, type Hint, hinted, onRealCloud } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { type JsonObject, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import { withRefusals } from '../../../kit/change-dangers.ts';
import type { WriteOperation, WriteResult } from '../../../lifecycle-provider.ts';
import type { Sent } from '../../transport/operations.ts';
import { done, uncertain, unfinished } from '../../write-kit/results.ts';
import { mergeBehind } from '../merge/comparison.ts';
import { ofKind } from '../merge/field-node.ts';
import { ownWrite, type Write } from '../model/requests.ts';
import { Resource } from '../model/resource.ts';
import { isWithin } from './method-for-field.ts';

// Stops a machine for a change and starts it again. The step's intent stays open until the machine runs, so that the
// next run knows that it has to start it.

const STOPPED = ['TERMINATED', 'STOPPED'];
const STOPPING = ['STOPPING', 'PENDING_STOP'];

const hasStatus = (machine: JsonObject, statuses: readonly string[]) => statuses.includes(textAt(machine, 'status'));

export const isStoppedOrStopping = (machine: JsonObject) => hasStatus(machine, [...STOPPED, ...STOPPING]);

/** Adds to an observation that its machine has to be stopped, or has to be started after an interrupted restart. */
export function noteRestart(resource: Resource, seen: PresentObservation, wasRestarting: boolean): PresentObservation {
  const { needsStop, restartRefusal } = resource.rules.changes;
  if (needsStop === undefined) return seen;
  const { input, merged } = mergeBehind(seen);
  const { live } = input;
  const isAllowed = resource.desired['@allow_restart'] === true;
  const declared = resource.createOnly.includes('status') ? '' : textAt(resource.fields, 'status');
  // A declared status is reached by the update itself, which stops first and starts last.
  if (declared === 'TERMINATED' || (declared !== '' && isStoppedOrStopping(live))) return seen;
  // The warnings added here replace the general one that the machine is stopped.
  const others = seen.warnings.filter(({ code }) => code !== 'OUT_OF_SERVICE');
  const warned = (warning: Diagnostic) => ({ ...seen, warnings: [...others, warning] });
  if (wasRestarting && isStoppedOrStopping(live)) {
    const detail = 'Another run stopped the machine, and has not started it. `apply` starts it.';
    return {
      ...warned(diagnostic('MACHINE_STOPPED', detail, { hint: startCommand(resource) })),
      restart: 'interrupted',
    };
  }
  if (isStoppedOrStopping(live)) {
    const detail = 'The machine is stopped, and `apply` leaves it so.';
    return isAllowed ? warned(diagnostic('MACHINE_STOPPED', detail, { hint: startCommand(resource) })) : seen;
  }
  const changed = ofKind(merged.findings, 'changed').map(({ node }) => node.field.path);
  const overlap = (a: string, b: string) => isWithin([a], b) || isWithin([b], a);
  const causes = needsStop.filter((path) => changed.some((other) => overlap(path, other))).join(', ');
  if (causes === '') return seen;
  const blocked = (detail: string, hint: Hint) => withRefusals(seen, diagnostic('UNSUPPORTED', detail, { hint }));
  const needs = `Google changes ${causes} only while the machine is stopped.`;
  if (declared === 'SUSPENDED' || changed.includes('status'))
    return blocked(needs, 'Apply the change with status: TERMINATED first.');
  const refusal = isAllowed ? restartRefusal?.(live, resource.options) : null;
  if (refusal != null) return blocked(`${needs} ${refusal.detail}`, refusal.hint);
  if (isAllowed) {
    const detail = `\`apply\` stops the machine to change ${causes}, and starts it again. An ephemeral external address changes.`;
    return { ...warned(diagnostic('RESTARTS', detail)), restart: 'needed' };
  }
  const hint = 'Write allow_restart: true beside "input" to have it stopped and started again, or stop it yourself.';
  return blocked(needs, hint);
}

/** The resource to update. During a restart, its declared status is left to the final start. */
export function duringRestart(resource: Resource, { change, observation }: WriteOperation): Resource {
  if (change !== 'update' || observation?.restart === undefined || !('status' in resource.desired)) return resource;
  return new Resource(resource.collection, omit(resource.desired, ['status']));
}

/** The writes before and after the update of an observed machine. */
export function restartWrites(resource: Resource, seen: PresentObservation | null) {
  if (seen?.restart === undefined) return { stop: null, start: null };
  const call = (method: string) => ownWrite(resource, method, () => ({}));
  return { stop: hasStatus(objectOf(seen.resource), STOPPED) ? null : call('stop'), start: call('start') };
}

interface Update {
  readonly run: () => Promise<WriteResult>;
  readonly send: (write: Write) => Promise<Sent>;
  /** The resource as it is now; null if it can't be read. */
  readonly read: () => Promise<PresentObservation | null>;
}

/** Runs an update between the planned stop and start. The machine is also started after a failure. */
export async function withRestart(resource: Resource, operation: WriteOperation, update: Update): Promise<WriteResult> {
  const { stop, start } = restartWrites(resource, operation.change === 'update' ? operation.observation : null);
  if (start === null) return await update.run();
  const leftStopped = (cause: WriteResult): WriteResult => {
    const detail = `The machine may still be stopped. ${'why' in cause ? cause.why.detail : ''}`;
    const hint = advice`Apply again to finish the restart, or: ${startCommand(resource)}`;
    if (cause.kind === 'pending') return { ...cause, why: { ...cause.why, detail, ...hinted(hint) } };
    return uncertain(operation, diagnostic('OUTCOME_UNKNOWN', detail, { hint }));
  };
  const stopped = stop === null ? null : await update.send(stop);
  if (stopped !== null && stopped.kind !== 'ok') {
    const cause = unfinished(operation, stopped);
    const stillRuns = cause.kind === 'failed' && operation.observation?.restart === 'needed';
    return stillRuns ? cause : leftStopped(cause);
  }
  const result = await update.run();
  if (result.kind === 'pending') return leftStopped(result);
  const started = await update.send(start);
  if (started.kind !== 'ok') return leftStopped(unfinished(operation, started));
  if (result.kind !== 'done' && result.kind !== 'noop') return result;
  // Other steps may use the machine's new address.
  const running = (await update.read()) ?? result;
  return result.kind === 'done' ? { ...result, resource: running.resource } : done(running);
}

function startCommand(resource: Resource): Advice {
  const [project, zone, id] = resource.idsOf(resource.name);
  return onRealCloud(`gcloud compute instances start ${id} --zone ${zone} --project ${project}`);
}
