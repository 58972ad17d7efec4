// Reads a resource of a Terraform state. Only its id finds it, since its labels are not infra's.
import type { Leaf } from '../../../core/changes/change.ts';
import { detailText, diagnostic, failure } from '../../../core/diagnostics.ts';
import { UNKNOWN_STATUS } from '../../../core/documents/inventory.ts';
import type { Observation, PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject, type Json, jsonEquals, listOf, omit, textAt } from '../../../core/values/value.ts';
import { changeOfFields } from '../../kit/build-change.ts';
import { discovery, together } from '../../kit/reader-support.ts';
import { withReadiness } from '../../kit/readiness.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { type ChildKind, isChild, isIssued } from '../children/child.ts';
import { parseChildId } from '../children/identity.ts';
import { describeChild } from '../children/observe.ts';
import { readParent } from '../children/parents.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { fullView } from '../machine/metadata.ts';
import { leavesOf } from '../read/changed-values.ts';
import { compare } from '../read/compare.ts';
import { withStoredVariables } from '../read/hidden-variables.ts';
import { readinessOf } from '../read/readiness.ts';
import { readUsed } from '../read/related-folders.ts';
import { resourceOf } from '../step-results.ts';
import { getWords } from '../yc/commands.ts';
import { type Reads, readDocument, requireVersion } from '../yc/reads.ts';
import { findOtherKind } from '../yc/undeclarable-kinds.ts';
import { getOther } from '../yc/undeclarable-reads.ts';
import { terraformOf } from './types.ts';
import { machineSettings, ruleKey, watchedFieldsOf } from './watched-fields.ts';

/** The engine puts this key into the desired values of a group that has separate rules. */
export const SHARED_LISTS = '@shared_lists';

/** Ends the name of a record set whose zone no state has, as in `www.@`. The live zone tells the rest. */
export const ZONE_ORIGIN = '@';

const ABSENT = { kind: 'absent' } as const;

/** Throws DiagnosticError if a read fails. */
export async function observeStored(target: Target, reads: Reads): Promise<Observation> {
  const [{ resourceType }, id] = [target.declaration.action, target.resourceId ?? ''];
  const other = findOtherKind(resourceType);
  if (other !== null) return (await getOther(reads.yc, other, id)) === null ? ABSENT : existing(target);
  const definition = kindOf(resourceType);
  await requireVersion(reads, definition, {});
  const seen = await (isChild(definition)
    ? observeChild(definition, target, reads)
    : observeListed(definition, target, reads));
  if (seen === null) return ABSENT;
  const leaves = leavesOf(definition, seen.change, target.declaration.fields);
  return {
    ...seen,
    change: { ...seen.change, leaves: SHARED_LISTS in target.desired ? leaves.flatMap(byRule) : leaves },
  };
}

function existing(target: Target): PresentObservation {
  const [id, actual] = [target.resourceId, displayObject(target.desired)];
  const change = changeOfFields(target, actual);
  return { kind: 'present', id, actual, change, etag: null, state: null, resource: { id }, warnings: [] };
}

async function observeChild(definition: ChildKind, target: Target, reads: Reads): Promise<PresentObservation | null> {
  const { parent, key = '' } = parseChildId(definition, target.resourceId) ?? {};
  if (parent === undefined) throw failure('INVALID_VALUE', `The state's id of the ${definition.noun} is malformed.`);
  const holder = await readParent(parent, reads);
  if (holder === null) return null;
  const name = textAt(target.desired, 'name');
  const fullName = name.endsWith(ZONE_ORIGIN) ? name.slice(0, -1) + textAt(holder.fields, 'zone') : name;
  const item = (await reads.items(definition, parent)).find((one) => one.key === key.replace(name, fullName));
  if (item === undefined || item.fields['is_active'] === false) return null;
  if (isIssued(definition)) return existing(target);
  const asStored = name === fullName ? item : { ...item, key, fields: { ...item.fields, name } };
  return describeChild(definition, target, reads, { parent, item: asStored, older: [] });
}

async function observeListed(definition: KindDefinition, target: Target, reads: Reads) {
  const id = target.resourceId ?? '';
  const [found, metadata] = await together([
    readUsed(definition, id, reads),
    definition.isMachine ? readMetadata(definition, id, reads) : Promise.resolve(undefined),
  ]);
  if (found === null) return null;
  if (found.undeclarable !== undefined) return existing(target);
  const there = reads.inFolder(found.folderId);
  const whole = await there.whole(definition, found);
  const isUnread = typeof metadata === 'string';
  const warnings = isUnread ? [...whole.warnings, diagnostic('METADATA_UNCHECKED', metadata)] : whole.warnings;
  const live: Live = { ...whole, warnings, isMetadataPresumed: isUnread };
  const further = {
    folder_id: live.folderId,
    ...(definition.isMachine && (await ofMachine(live, target, there))),
  };
  const compared = compareWithCode(withOwnRules(live, target), target);
  const seen: PresentObservation = {
    kind: 'present',
    id,
    ...compared,
    actual:
      SHARED_LISTS in target.desired ? { ...compared.actual, rules: live.fields['rules'] ?? [] } : compared.actual,
    undeclared: watchedFieldsOf(live, further, isUnread ? undefined : metadata),
    ...(live.isDeleted && { softDeleted: { purgeTime: null } }),
    etag: null,
    state: live.status === UNKNOWN_STATUS ? null : live.status,
    resource: resourceOf(live),
  };
  return withReadiness(seen, readinessOf(live));
}

/** A changed input makes a new deployment, but that may have other code too. So the code counts whatever else differs. */
function compareWithCode(read: Live, target: Target) {
  const field = terraformOf(read.kind).code?.field;
  const live = withStoredVariables(read, target.desired, textAt(target.desired, field ?? ''));
  if (field === undefined || !(field in target.desired)) return compare(live, target);
  const id = live.codeId || textAt(target.desired, field);
  const compared = compare({ ...live, fields: { ...live.fields, [field]: id } }, target);
  // An id that the cloud has not returned is no change, and proves no undo.
  return live.codeId ? compared : { ...compared, actual: omit(compared.actual, [field]) };
}

/** The items, or the reason why they can't be read. */
async function readMetadata(definition: KindDefinition, id: string, { yc }: Reads) {
  const subject = `The metadata of the ${definition.noun} ${id}`;
  const read = await discovery(() => readDocument(yc, [...getWords(definition, id), '--full'], subject));
  if (read.kind === 'failed') return detailText(read.why);
  const { data } = fullView.safeParse(read.found);
  return data?.id === id ? data.metadata : `${subject}: the response has an unknown shape.`;
}

async function ofMachine({ fields, publicAddresses }: Live, { desired }: Target, reads: Reads) {
  const diskId = textAt(fields, 'boot_disk_id');
  const disk = diskId === desired['boot_disk_id'] ? await readUsed(kindOf('disk'), diskId, reads) : null;
  return machineSettings(disk?.fields, desired['nat'] === true ? publicAddresses[0] : undefined);
}

const hasRule = (rules: Json | undefined, rule: Json) => listOf(rules).some((one) => jsonEquals(one, rule));

/** Of a group with separate rules, only those of the states are compared. The engine judges the others one by one. */
function withOwnRules(live: Live, { desired }: Target): Live {
  if (!(SHARED_LISTS in desired)) return live;
  const rules = listOf(displayObject(desired)['rules']).filter((rule) => hasRule(live.fields['rules'], rule));
  return { ...live, fields: { ...live.fields, rules } };
}

/** A lost rule gets a path of its own, which `ignore` can name by the rule's address. */
function byRule(leaf: Leaf): readonly Leaf[] {
  if (leaf.field !== 'rules') return [leaf];
  return listOf(leaf.desired)
    .filter((rule) => !hasRule(leaf.actual, rule))
    .map((rule) => ({ ...leaf, path: `rules[${ruleKey(rule)}]`, desired: rule, actual: null }));
}
