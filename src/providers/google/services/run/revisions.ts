import { lastId } from '../../../../core/text/last-part.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Revisions } from '../../definition/define-resource.ts';
import type { WaitingRule } from '../../generic/model/kind-rules.ts';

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
export function pinsEarlier(desired: JsonObject, live: Json | undefined, isOutdated: boolean): boolean {
  const revisionOf = (fields: Json | undefined) => textAt(objectOf(objectOf(fields)['template']), 'revision');
  const created = textAt(objectOf(live), 'latestCreatedRevision') || revisionOf(live);
  const latest = lastId(revisionOf(desired) || (isOutdated ? '' : created));
  return [desired, objectOf(live)]
    .flatMap(({ traffic, instanceSplits }) => listOf(traffic ?? instanceSplits).map(objectOf))
    .filter(({ type, percent, tag }) => !String(type).endsWith('_TYPE_LATEST') && (percent || tag))
    .some(({ revision }) => revision && lastId(String(revision)) !== latest);
}

const SPLITS = [
  { field: 'traffic', latest: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', share: 'traffic' },
  { field: 'instanceSplits', latest: 'INSTANCE_SPLIT_ALLOCATION_TYPE_LATEST', share: 'instances' },
];

/**
 * Reports a newest revision that gets no traffic, because somebody has pinned others. A step that declares the traffic
 * split intends that.
 */
export const starvedRevision: WaitingRule = (live, { declared, changing }) => {
  const split = SPLITS.find(({ field }) => field in live && !declared.includes(field) && !changing.includes(field));
  if (split === undefined) return undefined;
  const pinned = objectsAt(live, split.field)
    .filter(({ percent }) => percent)
    .map((target) => (target['type'] === split.latest ? '' : lastId(textAt(target, 'revision'))));
  const newest = changing.includes('template') ? '' : lastId(textAt(live, 'latestCreatedRevision'));
  if (pinned.length === 0 || pinned.includes('') || pinned.includes(newest)) return undefined;
  const revision = newest === '' ? 'The newest revision' : `The newest revision, ${newest},`;
  return {
    kind: 'waiting',
    reason: `${revision} gets no ${split.share}, because somebody has pinned ${pinned.join(', ')}.`,
    hint: `To let it serve, declare ${split.field}: [{ type: ${split.latest}, percent: 100 }].`,
  };
};
