import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { REDACTED } from '../../../core/redaction.ts';
import type { Observation, PresentObservation } from '../../../core/resource.ts';
import {
  displayObject,
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  listOf,
  objectOf,
  omit,
  textAt,
} from '../../../core/value.ts';
import type { Target } from '../../lifecycle-provider.ts';
import { ABSENT, found, invisible, isInsidePending, placeUnknown, unreadable } from '../observing.ts';
import type { Answer, Reads } from '../reads.ts';
import { Comparison } from './compare.ts';
import type { Field } from './field.ts';
import { projectOf } from './names.ts';
import { getRequest, type Live, listRequest, ownWrite } from './requests.ts';
import { MODIFIER, REVISION, Resource } from './resource.ts';
import { differingFields, elementsBy, revisedFields, setterWrite, writeOnlyFields } from './updates.ts';

type Failure = Extract<Answer<unknown>, { kind: 'failed' }>;

/** `deleted` can still be read, and perhaps restored. `holder` is the resource that would hold a missing part. */
export type Lookup =
  | { readonly kind: 'found' | 'deleted'; readonly live: Live }
  | { readonly kind: 'missing'; readonly holder?: JsonObject }
  | Failure;

const MISSING = { kind: 'missing' } as const;

export async function listResources(resource: Resource, reads: Reads): Promise<Answer<readonly JsonObject[]>> {
  return reads.list(listRequest(await withProjectNumber(resource, reads)), listMember(resource));
}

/** Puts the project's number into `parent`, for kinds whose list and create take no project id. */
export async function withProjectNumber(resource: Resource, reads: Reads): Promise<Resource> {
  const { rules, owner, project, collection, desired } = resource;
  if (rules.listedByFullName !== true || !/^projects\/[^/]*[a-z][^/]*$/.test(owner)) return resource;
  const parent = textAt(desired, 'parent').replace(/[^/]+$/, (await projectNumber(project, reads)) ?? project);
  return new Resource(collection, { ...desired, parent });
}

export function listMember({ collection }: Resource): string {
  return collection.list?.member ?? collection.word.replace(/.*\//, '');
}

export function isGone({ rules }: Resource, live: JsonObject): boolean {
  if (rules.gone !== undefined) return rules.gone(live);
  const isMarked =
    live['deleted'] === true || live['state'] === 'DELETED' || live['lifecycleState'] === 'DELETE_REQUESTED';
  return isMarked || (live['state'] === undefined && Date.parse(textAt(live, 'deleteTime')) > 0);
}

/** Reads a resource by its name, else finds it by its key. `recordedName` finds one whose key somebody has changed. */
export async function lookUp(
  resource: Resource,
  reads: Reads,
  name = resource.name,
  recordedName: string | null = null,
): Promise<Lookup> {
  if (name === '' || resource.collection.get === undefined) return findInList(resource, reads, recordedName);
  const answer = await reads.get(getRequest(resource, name));
  if (answer.kind === 'failed') return answer.status === 404 ? MISSING : answer;
  const { part } = resource.rules;
  if (part === undefined)
    return { kind: isGone(resource, answer.value) ? 'deleted' : 'found', live: { name, body: answer.value } };
  const holder = answer.value;
  const body = listOf(holder[part.list])
    .map(objectOf)
    .find((element) => resource.nameOf(element) === name);
  return body === undefined ? { ...MISSING, holder } : { kind: 'found', live: { name, body, holder } };
}

async function findInList(resource: Resource, reads: Reads, recordedName: string | null): Promise<Lookup> {
  const answer = await listResources(resource, reads);
  if (answer.kind === 'failed') return answer.status === 404 ? MISSING : answer;
  const { key, fields, schema } = resource;
  const listed = answer.value
    .filter((body) => !isGone(resource, body))
    .map((body) => ({ name: resource.nameOf(body), body }))
    .filter(({ name }) => resource.rules.listsOtherParents !== true || name.startsWith(`${resource.collectionName}/`));
  const matches = await comparing(resource, reads, (compare) =>
    listed.filter(({ name, body }) =>
      resource.name === ''
        ? key.every((field) => compare(body).same(fields[field] ?? null, body[field], schema.at(field)))
        : name === resource.name,
    ),
  );
  if (matches.length > 1) {
    const detail = `${matches.length} resources have the declared ${key.join(', ')}: ${matches.map(({ name }) => name).join(', ')}.`;
    return failedRead(
      diagnostic('AMBIGUOUS', detail, { hint: 'Give the step the "name" of one of them, or delete the others.' }),
    );
  }
  const live = matches[0] ?? listed.find(({ name }) => name === recordedName);
  if (live === undefined) return MISSING;
  if (live.name === '') return failedRead(diagnostic('INVALID_RESPONSE', 'Google lists the resource without a name.'));
  // Some lists show only a summary of each resource.
  const lacksFields = Object.keys(fields).some((field) => fields[field] && !(field in live.body));
  return resource.collection.get !== undefined && lacksFields
    ? lookUp(resource, reads, live.name)
    : { kind: 'found', live };
}

function failedRead(why: Diagnostic): Failure {
  return { kind: 'failed', status: null, why };
}

async function projectNumber(projectId: string, reads: Reads): Promise<string | undefined> {
  const answer = await reads.project(projectId);
  return answer.kind === 'ok' ? projectOf(textAt(answer.value, 'name')) : undefined;
}

/** Runs comparisons. If they meet a project's id against a number, looks the number up and runs them again. */
async function comparing<T>(
  resource: Resource,
  reads: Reads,
  work: (compare: (live: JsonObject) => Comparison) => T,
): Promise<T> {
  const numbers = new Map<string, string | undefined>();
  const wanted = new Set<string>();
  const compare = (live: JsonObject) =>
    new Comparison(live, resource.createOnly, (id) => {
      const own = projectOf(textAt(live, 'name'));
      if (id === resource.project && /^\d+$/.test(own)) return own;
      wanted.add(id);
      return numbers.get(id);
    });
  for (;;) {
    const result = work(compare);
    const missing = [...wanted].filter((id) => !numbers.has(id));
    if (missing.length === 0) return result;
    await Promise.all(missing.map(async (id) => numbers.set(id, await projectNumber(id, reads))));
  }
}

export async function observe(resource: Resource, target: Target, reads: Reads): Promise<Observation> {
  const waits = target.pending.size > 0;
  if (isInsidePending(target) || (resource.urn === null && waits)) return absent(resource, target);
  if (resource.urn === null) return placeUnknown(target, resource.name === '' ? 'parent' : 'name');
  const lookup = await lookUp(resource, reads, resource.name, target.resourceId);
  switch (lookup.kind) {
    case 'missing':
      return absent(resource, target);
    case 'deleted':
      return absent(resource, target, canRestore(resource) ? [RESTORED] : []);
    case 'failed':
      if (lookup.why.code === 'API_DISABLED' && waits) return absent(resource, target);
      if (lookup.status === 403 && resource.project !== '' && (await reads.isBeingDeleted(resource.project)))
        return ABSENT;
      if (lookup.why.code !== 'NOT_VISIBLE' || resource.name === '') return unreadable(lookup, target);
      return invisible(lookup, target, resource.name);
    case 'found': {
      if (target.pendingCreate) {
        const { isRunning } = await import('./operations.ts');
        if (await isRunning(resource, target.pendingCreate, reads)) return absent(resource, target);
      }
      const foreign = await inOtherProject(resource, lookup.live, reads);
      if (foreign !== null) return unreadable(failedRead(foreign), target);
      const seen = await compareLive(resource, lookup.live, target.recorded, reads);
      return target.forDelete ? { ...seen, warnings: [], blockers: deleteBlockers(resource) } : seen;
    }
  }
}

export function canRestore(resource: Resource): boolean {
  return ownWrite(resource, 'undelete', () => ({})) !== null;
}

const RESTORED = diagnostic(
  'RESTORES',
  'A deleted resource still has this name. `apply` undeletes it and then sets the declared fields.',
);

function absent(resource: Resource, target: Target, warnings: readonly Diagnostic[] = []): Observation {
  const { name, collection, isSingleton } = resource;
  if (name === '' || isSingleton || collection.create?.carries !== undefined || target.forDelete)
    return { kind: 'absent', warnings: [...warnings, ...writeOnlyNotes(resource)] };
  const detail = `${name} does not exist, and a create can't choose its name: Google gives it.`;
  const hint = `Leave "name" out${resource.parent === '' ? '' : ` and write parent: ${resource.parent}`}.`;
  return { kind: 'absent', uncreatable: diagnostic('NOT_FOUND', detail, { hint }) };
}

/** A bucket's name is global, so a bucket of that name may be another project's. */
export async function inOtherProject(
  { rules, project }: Resource,
  { name, body }: Live,
  reads: Reads,
): Promise<Diagnostic | null> {
  const live = String(body[rules.context?.project ?? ''] ?? '');
  if (live === '' || project === '' || live === ((await projectNumber(project, reads)) ?? live)) return null;
  const detail = `${name} belongs to projects/${live}, not to ${project}, and its project can't be changed in place.`;
  return diagnostic('ALREADY_EXISTS', detail, { hint: 'Choose another name, or correct "project".' });
}

/** Compares a live resource with its declaration. `recorded` is the desired value of its newest fact. */
export function compareLive(
  resource: Resource,
  live: Live,
  recorded: Json | undefined,
  reads: Reads,
): Promise<PresentObservation> {
  const { schema, fields, desired, rules } = resource;
  const unmarked = [fields, recorded ?? null]
    .flatMap((values) => writeOnlyFields(values, schema))
    .filter(({ isWriteOnly }) => !isWriteOnly);
  const hidden = unmarked.map(({ path }) => path);
  const body = objectOf(withoutSecrets(live.body, schema, hidden));
  const before = objectOf(recorded);
  const identity = omit(displayObject(desired), Object.keys(fields));
  return comparing(resource, reads, (compare) => {
    const comparison = compare(body);
    const actual: Record<string, Json> = { ...identity };
    for (const [key, declared] of Object.entries(omit({ ...before, ...fields }, Object.keys(identity)))) {
      const elementKey = rules.keyed?.[key];
      const managed =
        elementKey === undefined
          ? body[key]
          : elementsBy(elementKey, body[key], [...listOf(declared), ...listOf(before[key])], true);
      actual[key] = key.startsWith(MODIFIER) ? declared : comparison.actual(declared, managed, schema.at(key));
    }
    // The planner removes the labels that the fact has and the step has dropped.
    const formerLabels = Object.entries(objectOf(body['labels'])).filter(
      ([key]) => objectOf(before['labels'])[key] != null,
    );
    if (formerLabels.length > 0)
      actual['labels'] = { ...Object.fromEntries(formerLabels), ...objectOf(actual['labels']) };
    if (REVISION in desired && isJsonObject(recorded)) actual[REVISION] = before[REVISION] ?? null;
    return found(body, {
      id: live.name,
      byName: resource.name === '',
      actual,
      etag: textAt(body, 'etag') || textAt(body, 'fingerprint') || null,
      warnings: writeOnlyNotes(resource),
      blockers: updateBlockers(resource, comparison, body, actual),
    });
  });
}

/** Output-only fields that hold a credential. */
const ISSUED_SECRET = /(^|\.)(secret|token|clientSecret|clientKey|keyString|credentials|\w+(Password|Token))$/;

/** Some APIs answer a secret as it was sent, and some issue their own. */
export function withoutSecrets(live: Json, field: Field, hidden: readonly string[] = []): Json {
  if (field.isSecret || hidden.includes(field.path) || (field.isWriteOnly && field.type === 'text' && !field.isBeside))
    return REDACTED;
  if (field.isOutputOnly && typeof live !== 'boolean' && ISSUED_SECRET.test(field.path)) return REDACTED;
  if (Array.isArray(live)) return live.map((item) => withoutSecrets(item, field.item, hidden));
  if (!isJsonObject(live)) return live;
  return Object.fromEntries(
    Object.entries(live).map(([key, value]) => [key, withoutSecrets(value, field.at(key), hidden)]),
  );
}

function writeOnlyNotes({ fields, schema }: Resource): Diagnostic[] {
  const paths = new Set(writeOnlyFields(fields, schema).map(({ path }) => path));
  return [...paths].map((path) => diagnostic('WRITE_ONLY', `${path}: write-only, not compared`));
}

function updateBlockers(
  resource: Resource,
  comparison: Comparison,
  live: JsonObject,
  actual: JsonObject,
): Diagnostic[] {
  const { collection, rules, schema, fields, desired } = resource;
  const fixed = differingFields(resource, actual).flatMap((key) => {
    // A value that is not known yet may turn out to be the live one. The write checks again.
    if (!isKnown(desired[key] ?? null)) return [];
    const hasSetter = setterWrite(resource, key) !== null;
    if (!hasSetter && (collection.update === undefined || rules.own?.[key] !== undefined)) return [key];
    if (hasSetter && rules.growing?.[key] === undefined && !schema.at(key).isIn('fixed')) return [];
    return comparison.fixedPaths(fields[key] ?? null, live[key], schema.at(key));
  });
  if (resource.isRevised(actual) && revisedFields(resource).length === 0)
    fixed.push(...writeOnlyFields(fields, schema).map(({ path }) => path));
  return fixed.map((path) =>
    diagnostic('UNSUPPORTED', `${path} can't be changed in place, and infra never replaces a resource by itself.`, {
      hint: 'Keep the live value, or delete the resource with a delete step and then ensure it again.',
    }),
  );
}

function deleteBlockers({ collection, rules, name, urn }: Resource): Diagnostic[] {
  if (collection.delete === undefined || rules.singleton?.(name) === true)
    return [diagnostic('UNSUPPORTED', 'Google has no way to delete this resource.', { hint: `infra forget ${urn}` })];
  if (rules.deletes === undefined) return [];
  return [diagnostic('CONTENTS_GO', `Deleting it also deletes ${rules.deletes}.`, { severity: 'warning' })];
}
