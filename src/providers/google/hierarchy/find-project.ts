import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Observation } from '../../../core/resource.ts';
import { type JsonObject, objectOf, textAt } from '../../../core/value.ts';
import type { Target, WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { Refusal } from '../define-resource.ts';
import {
  ABSENT,
  etagOf,
  found,
  invisible,
  isActive,
  isInsidePending,
  knownPlace,
  looksWithin,
  purgeTimeOf,
  stateOf,
} from '../observing.ts';
import type { Answer, Reads } from '../reads.ts';
import { whyNotNewProjectId } from '../validation.ts';
import { CLASH_LOOKS_MS } from './folder-clash.ts';

function normalizeProject(resource: JsonObject): JsonObject {
  return {
    project_id: textAt(resource, 'projectId'),
    parent: textAt(resource, 'parent'),
    display_name: textAt(resource, 'displayName'),
    labels: objectOf(resource['labels']),
  };
}

export async function findProject(target: Target, reads: Reads): Promise<Observation> {
  const projectId = textAt(target.desired, 'project_id');
  const parent = isInsidePending(target) ? null : knownPlace(target, 'parent');
  const listed = parent === null || target.readsAlone ? null : await reads.projectsIn(parent);
  const match = listed?.kind === 'ok' ? byProjectId(listed.value).get(projectId) : undefined;
  if (match !== undefined) return see(match, target, reads);
  const answer = await reads.project(projectId);
  if (answer.kind === 'ok') return see(answer.value, target, reads);
  const unseen = invisible(answer, target, `The project ${projectId}`);
  const why = whyNotNewProjectId(projectId);
  if (unseen.kind !== 'not_visible' || why === null) return unseen;
  const detail = `No project "${projectId}" is visible, and a new project can't have this id: ${why}.`;
  const hint = 'Choose another project_id. If the project exists, ask for access to it.';
  return { ...unseen, uncreatable: diagnostic('INVALID_VALUE', detail, { hint }) };
}

const indexes = new WeakMap<readonly JsonObject[], ReadonlyMap<string, JsonObject>>();

/** Thousands of steps may share one list, so it is indexed once. */
function byProjectId(list: readonly JsonObject[]): ReadonlyMap<string, JsonObject> {
  const known = indexes.get(list);
  if (known !== undefined) return known;
  const index = new Map(list.map((item) => [textAt(item, 'projectId'), item]));
  indexes.set(list, index);
  return index;
}

async function see(resource: JsonObject, target: Target, reads: Reads): Promise<Observation> {
  if (target.forDelete && !isActive(resource)) return ABSENT;
  const blockers = target.forDelete ? await obstacles(resource, target, reads) : [];
  return found(resource, {
    id: textAt(resource, 'name'),
    actual: normalizeProject(resource),
    etag: etagOf(resource),
    state: stateOf(resource),
    purgeTime: purgeTimeOf(resource, PROJECT_RETENTION_DAYS),
    blockers,
    ...(blockers.some(({ code }) => code === 'BILLING_LINKED') && { warnings: [stopsWorkloads(resource, target)] }),
  });
}

function stopsWorkloads(resource: JsonObject, { declaration: { address } }: Target): Diagnostic {
  return diagnostic('STOPS_WORKLOADS', `Deleting ${textAt(resource, 'projectId')} stops all its workloads.`, {
    address,
  });
}

/** A lien blocks the delete. A billing link gets a note, because the delete removes it. */
async function obstacles(resource: JsonObject, target: Target, reads: Reads): Promise<readonly Diagnostic[]> {
  const projectId = textAt(resource, 'projectId');
  const { address } = target.declaration;
  const [liens, billing] = await Promise.all([reads.liens(textAt(resource, 'name')), reads.billingInfo(projectId)]);
  const blocking = (liens.kind === 'ok' ? liens.value : []).map((lien) =>
    diagnostic(
      'LIEN',
      `${textAt(lien, 'name')} of "${textAt(lien, 'origin')}" keeps the project from being deleted: ${textAt(lien, 'reason')}`,
      {
        address,
        hint: `Remove it first: gcloud alpha resource-manager liens delete ${textAt(lien, 'name').replace('liens/', '')}`,
      },
    ),
  );
  const unseen = liens.kind === 'failed' ? [liensUnseen(liens.why.detail, address)] : [];
  const account = billing.kind === 'ok' ? textAt(billing.value, 'billingAccountName') : '';
  if (account === '') return [...blocking, ...unseen];
  return [
    ...blocking,
    ...unseen,
    diagnostic(
      'BILLING_LINKED',
      `The project is linked to ${account}; the deletion cuts that link and an undelete does not bring it back.`,
      { address },
    ),
  ];
}

function liensUnseen(why: string, address: string): Diagnostic {
  return diagnostic('LIEN', `The project's liens can't be read: ${why}`, { address, severity: 'warning' });
}

/** Days until a deleted project is gone for good. */
export const PROJECT_RETENTION_DAYS = 30;

/**
 * Reads the project after "already exists": it is ours, in another parent, pending deletion, or someone else's. After
 * a lost answer, an invisible project is taken to be our own create, still running.
 */
export async function onProjectRefused(refusal: Refusal): Promise<WriteResult | null> {
  const { operation, failure } = refusal;
  const isTaken = failure.status === 409 && failure.canonical !== 'ABORTED';
  if (operation.change !== 'create' || !(isTaken || (operation.repeat && failure.status === 403))) return null;
  const projectId = textAt(operation.desired, 'project_id');
  const seen = await lookAt(projectId, refusal);
  const { address, urn } = operation.declaration;
  if (seen.kind === 'ok') return existing(seen.value, operation);
  if (operation.repeat) {
    const why = diagnostic(
      'OPERATION_PENDING',
      `An earlier attempt to create ${projectId} is under way, and the project can't be seen yet.`,
      { address, urn },
    );
    return { kind: 'pending', operation: operation.pendingOperation ?? '', why };
  }
  const detail = `The id ${projectId} is taken: someone else has it, or it was deleted within 30 days. Ids are unique for ever.`;
  return {
    kind: 'failed',
    why: diagnostic('PROJECT_ID_TAKEN', detail, { address, urn, hint: 'Choose another project_id.' }),
  };
}

async function lookAt(projectId: string, { operation, reads, sleep }: Refusal): Promise<Answer<JsonObject>> {
  let seen = await reads().project(projectId);
  for (const delay of operation.repeat ? looksWithin(CLASH_LOOKS_MS, operation.poll) : []) {
    if (seen.kind === 'ok') break;
    await sleep(delay);
    seen = await reads().project(projectId);
  }
  return seen;
}

function existing(resource: JsonObject, { desired, declaration }: WriteOperation): WriteResult {
  const { address, urn } = declaration;
  const projectId = textAt(resource, 'projectId');
  const [parent, wanted] = [textAt(resource, 'parent'), textAt(desired, 'parent')];
  if (!isActive(resource)) {
    const purged = purgeTimeOf(resource, PROJECT_RETENTION_DAYS);
    const detail = `${projectId} in ${parent} is pending deletion${purged === null ? '' : ` and is gone for good after ${purged}`}.`;
    return {
      kind: 'failed',
      why: diagnostic('PENDING_DELETION', detail, { address, urn, hint: 'Set undelete: true to restore it.' }),
    };
  }
  if (parent === wanted) return { kind: 'done', id: textAt(resource, 'name'), resource, warnings: [] };
  const detail = `${projectId} exists already, in ${parent || 'no parent'} and not in ${wanted}; the next plan shows the move.`;
  return { kind: 'failed', why: diagnostic('ALREADY_EXISTS', detail, { address, urn, hint: 'Plan again.' }) };
}
