import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Revisions } from '../../definition/define-resource.ts';

/** Cloud Run stores a change at once, and serves the last good revision until the new one works. So do functions. */
export const REVISIONS: Revisions = {
  mayName:
    /^(artifactregistry|cloudkms|compute\.(sub)?networks|iam\.|secretmanager|servicenetworking|sqladmin|storage|vpcaccess)/,
  hasFailed: ({ state, terminalCondition }) =>
    state === 'FAILED' || objectOf(terminalCondition)['state'] === 'CONDITION_FAILED',
};

export const PINNABLE_REVISIONS: Revisions = {
  ...REVISIONS,
  // Secrets, keys, images and networks often lie in a project of their own.
  pinning: {
    pinsEarlier,
    mayNameElsewhere: /^(artifactregistry\.|cloudkms\.|compute\.(sub)?networks|secretmanager\.|vpcaccess\.)/,
    // The default account of a revision, and the agent that fetches its image and joins its subnet.
    googleAccounts: /-compute@developer\.|@serverless-robot-prod\./,
  },
};

/** A tag gives a revision an address of its own, so it serves even with no share of the traffic. A worker pool splits its instances. */
function pinsEarlier(desired: JsonObject, live: Json | undefined, isOutdated: boolean): boolean {
  const revisionOf = (fields: Json | undefined) => textAt(objectOf(objectOf(fields)['template']), 'revision');
  const created = textAt(objectOf(live), 'latestCreatedRevision') || revisionOf(live);
  const latest = (revisionOf(desired) || (isOutdated ? '' : created)).split('/').at(-1);
  return [desired, objectOf(live)]
    .flatMap(({ traffic, instanceSplits }) => listOf(traffic ?? instanceSplits).map(objectOf))
    .filter(({ type, percent, tag }) => !String(type).endsWith('_TYPE_LATEST') && (percent || tag))
    .some(({ revision }) => revision && String(revision).split('/').at(-1) !== latest);
}
