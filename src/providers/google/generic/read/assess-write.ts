// What a write to a resource of a generic kind would meet.

import { REMADE_VERSION } from '../../../../core/changes/differences.ts';
import { advice, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { sourcesByPlace, storedSources } from '../../../../core/secrets/secret-sources.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { type Assessment, joinAssessments, obstructed } from '../../../../core/steps/write-assessment.ts';
import { placeText } from '../../../../core/value-paths.ts';
import { OTHER_SECRET, REDACTED } from '../../../../core/values/redaction-marks.ts';
import { displayObject, isJsonObject, type JsonObject, jsonEquals, objectOf } from '../../../../core/values/value.ts';
import { type EditedValue, effectWarnings } from '../../../kit/edit-effects.ts';
import { uncheckedLine } from '../../../kit/unchecked.ts';
import type { Target } from '../../../read-records.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { type Deleted, findOccupants } from '../deletion/blocking-contents.ts';
import { whyBuiltIn } from '../deletion/built-in-parts.ts';
import { dataLoss, type InnerKind } from '../deletion/data-loss.ts';
import { unbindingWarnings } from '../deletion/unbind-policies.ts';
import { unmatchedNames } from '../input/create-only.ts';
import { Validator } from '../input/validate.ts';
import { isAtDefault } from '../merge/clears.ts';
import { mergeBehind, settableValues } from '../merge/comparison.ts';
import { childNode, type FieldNode, isSentBack, ofKind } from '../merge/field-node.ts';
import { isAbsent } from '../merge/scalars.ts';
import { followUpWrite } from '../model/requests.ts';
import { REVISION, type Resource } from '../model/resource.ts';
import { starsInUpdate } from '../secrets/stars-in-update.ts';
import { secretsToResend } from '../secrets/unread-places.ts';
import { hasDelete } from '../write/in-place-changes.ts';
import { derivedRemarks, writeOnlyNotes } from './live-warnings.ts';
import { earlyLinkOfCreate, earlyLinksOfUpdate } from './mutual-references.ts';

export function assessCreate(resource: Resource, replaces: PresentObservation | null): Assessment {
  const { rules, fields } = resource;
  const obstacle =
    whyCreateIsRefused(resource) ??
    whyNameIsGiven(resource, replaces !== null) ??
    earlyLinkOfCreate(resource) ??
    (replaces && unconfirmedVersion(resource));
  if (obstacle !== null) return obstructed(obstacle);
  const doubt = rules.create.doubt?.(fields);
  const doubts = doubt == null ? [] : [diagnostic('DOUBTFUL_VALUE', doubt.detail, { hint: doubt.hint })];
  const parts = followUpWrite(resource) === null ? (rules.create.followUp?.skipped(fields) ?? []) : [];
  return {
    obstacles: [],
    warnings: [
      ...doubts,
      ...parts,
      ...startNotes(resource),
      ...writeOnlyNotes(resource),
      ...unmatchedNames(resource, null),
    ],
  };
}

export function whyCreateIsRefused({ rules, fields, name }: Resource): Diagnostic | null {
  const refusal = rules.create.refusal?.(fields, name);
  return refusal == null ? null : diagnostic(refusal.code ?? 'INVALID_VALUE', refusal.detail, { hint: refusal.hint });
}

/** `isSent` says whether an update has a new value of the field. */
function startNotes({ rules, fields }: Resource, isSent = (_field: string) => true): Diagnostic[] {
  return Object.entries(rules.compare.commands ?? {})
    .filter(([field]) => Boolean(fields[field]) && isSent(field))
    .map(([, { note }]) => diagnostic('STARTS_JOB', note));
}

/** If the value is a typo, Google refuses the create only after the delete. */
function unconfirmedVersion({ fields, schema, unchecked }: Resource): Diagnostic | null {
  const validator = new Validator('', unchecked);
  validator.members(fields, schema, []);
  const paths = [...validator.laterVersions];
  if (paths.length === 0) return null;
  const detail = `infra's tables lack the value of ${paths.join(', ')}. If Google refuses it, a replacement deletes the resource and creates none.`;
  const hint = `If Google has that value, write beside "input": ${uncheckedLine([...unchecked, ...paths])}`;
  return diagnostic('NOT_REPLACEABLE', detail, { hint, cause: 'later_version' });
}

function whyNameIsGiven(
  { name, parent, isSingleton, collection }: Resource,
  isReplacement: boolean,
): Diagnostic | null {
  if (name === '' || isSingleton || collection.create?.carries !== undefined) return null;
  if (isReplacement && collection.create === undefined)
    return diagnostic('NOT_REPLACEABLE', 'Google has no way to create this resource again.', {
      hint: 'Keep the live value.',
    });
  if (isReplacement) {
    const hint = `Leave "name" out, write parent: ${parent}, and apply that first.`;
    return diagnostic('NOT_REPLACEABLE', `A create can't choose the name ${name}: Google gives it.`, { hint });
  }
  const hint = `Leave "name" out${parent === '' ? '' : ` and write parent: ${parent}`}.`;
  return diagnostic('NOT_FOUND', `${name} does not exist, and a create can't choose its name: Google gives it.`, {
    hint,
  });
}

export async function assessUpdate(
  resource: Resource,
  live: PresentObservation,
  target: Target,
  reads: Reads,
): Promise<Assessment> {
  const started = startNotes(resource, (field) => live.change.leaves.some(({ path }) => path === field));
  const warnings = [...effectsOf(resource, live), ...started, ...derivedRemarks(mergeBehind(live).merged.findings)];
  // A replacement sends nothing back.
  const stars =
    live.change.fixed.length > 0 ? [] : starsInUpdate(resource, live.id ?? resource.name, mergeBehind(live));
  return { obstacles: [...stars, ...(await earlyLinksOfUpdate(resource, live, target, reads))], warnings };
}

function effectsOf(resource: Resource, live: PresentObservation): Diagnostic[] {
  const { effects } = resource.rules;
  if (effects === undefined) return [];
  const { leaves, before, fixed } = live.change;
  // A restart brings the boot that other edits wait for, and so does the new machine that an immutable field needs.
  const boots = live.restart !== undefined || fixed.length > 0;
  const due = effects.filter(({ sort }) => sort !== 'boot' || !boots);
  const removed = ofKind(mergeBehind(live).merged.findings, 'changed').filter(({ after }) => after === null);
  const inside = new Map(removed.map(({ node }) => [node.path, chosenValuesIn(node)]));
  const edits = leaves.flatMap((leaf) =>
    leaf.changeable === 'no' ? [] : { ...leaf, inside: inside.get(leaf.path) ?? [] },
  );
  const sent = [...edits, ...resentSecrets(resource, live)];
  return effectWarnings(due, sent, { before, after: settableValues(live, 'after') });
}

/** The members of a removed object, at any depth, that a new resource would not have. */
function chosenValuesIn(object: FieldNode): readonly EditedValue[] {
  return Object.keys(objectOf(object.live)).flatMap((key) => {
    const member = childNode(object, key);
    const { path, field, live = null } = member;
    if (!isSentBack(field) || isAbsent(live, field) || isAtDefault(member)) return [];
    return isJsonObject(live) ? chosenValuesIn(member) : { path, desired: null, actual: live };
  });
}

/** The secrets that an update sends again, and that may have a new value. No read shows them, so they are no leaves. */
function resentSecrets(resource: Resource, live: PresentObservation): readonly EditedValue[] {
  const { isRevised, mergeHistory } = mergeBehind(live);
  if (!isRevised) return [];
  const { diff } = live.change;
  const now = sourcesByPlace(storedSources(displayObject(resource.desired)));
  const sent = sourcesByPlace(storedSources(live.actual));
  const isNew = (path: string) =>
    REVISION in diff || REMADE_VERSION in diff || !jsonEquals(now.get(path), sent.get(path));
  const paths = secretsToResend(resource, mergeHistory.secrets?.compared).map((keys) =>
    placeText(resource.fields, keys),
  );
  return paths.filter(isNew).map((path) => ({ path, desired: REDACTED, actual: OTHER_SECRET }));
}

/** `innerKinds` are the kinds inside the resource that hold data. */
export async function assessDelete(
  deleted: Deleted,
  live: PresentObservation,
  innerKinds: readonly InnerKind[],
  reads: Reads,
): Promise<Assessment> {
  const { resource } = deleted;
  const body = objectOf(live.resource);
  const obstacles = [
    ...deleteObstacles(resource, body),
    ...(await whyBuiltIn(resource, reads)),
    ...unbindingWarnings(resource, body),
  ];
  const losses = await dataLoss(resource, live, innerKinds, reads);
  const { occupants, warnings } = await findOccupants(deleted, live, reads);
  return joinAssessments({ obstacles, warnings: [], occupants }, losses, { obstacles: [], warnings });
}

function deleteObstacles(resource: Resource, live: JsonObject): Diagnostic[] {
  const { rules, urn } = resource;
  const refusal = rules.deletion.refusal?.(live, urn);
  if (refusal != null) return [diagnostic('UNSUPPORTED', refusal.detail, { hint: refusal.hint })];
  if (!hasDelete(resource))
    return [
      diagnostic('UNSUPPORTED', 'Google has no way to delete this resource.', {
        hint: advice`Remove its delete step, if it has one. To stop managing it: ${infra('forget', urn ?? SOME_URN)}`,
      }),
    ];
  const { alsoDeletes, breaks = alsoDeletes && `Deleting it also deletes ${alsoDeletes}.` } = rules.deletion;
  return breaks === undefined ? [] : [diagnostic('CONTENTS_GO', breaks, { severity: 'warning' })];
}
