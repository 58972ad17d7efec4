// Some kinds copy a bucket object when they are deployed, as a function copies its archive. No field shows which
// content they got, so the log remembers its checksum.

import { createHash } from 'node:crypto';
import { ANOTHER_NAME, NEW_REVISION } from '../../../../core/advised-edits.ts';
import type { Diff } from '../../../../core/changes/change.ts';
import { SOURCE_CONTENT } from '../../../../core/changes/differences.ts';
import { advice } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { Copy } from '../../../../core/log/facts.ts';
import { beforeFirstPosition, isAtOrBelow, type Keys, valuesAt } from '../../../../core/value-paths.ts';
import { withLikely } from '../../../../core/values/declared-results.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  objectOf,
  referencesIn,
  scalarText,
  textAt,
} from '../../../../core/values/value.ts';
import type { Dependency, Target } from '../../../read-records.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import type { ObjectStore } from '../model/kind-rules.ts';
import { isInsideNamed } from '../model/named-paths.ts';
import type { Resource } from '../model/resource.ts';

/** An object that a step names as its source. */
export interface Source {
  readonly object: string;
  readonly store: ObjectStore;
  /** The field that a request sends to deploy it again. */
  readonly sentAs: Keys;
}

/** How the content that a resource has copied compares with its sources. */
export interface Copies {
  readonly remembered: readonly Copy[];
  /** The sources whose new content the update deploys. */
  readonly outdated: readonly Source[];
  readonly diff: Diff;
  readonly remarks: readonly Diagnostic[];
  /** The copies after the write. Only a writer sets it. */
  readonly written?: readonly Copy[];
}

const TIMES = ['updateTime', 'createTime', 'creationTimestamp'];

/**
 * The sources that the resource follows. It does not follow one that is pinned to a generation, or is under
 * `create_only`.
 */
export function sourcesOf(resource: Resource): readonly Source[] {
  return followedValues(resource).flatMap(({ value, sentAs, store }) => {
    const object = store.objectIn(value);
    return object === null ? [] : { object, sentAs, store };
  });
}

function followedValues({ rules, createOnly, namedCreateOnly, schema, fields, desired }: Resource) {
  const isFollowed = (path: string) => !createOnly.some((outer) => isAtOrBelow(path, outer));
  const { from = [], store } = rules.copies;
  if (store === undefined) return [];
  return from
    .filter(isFollowed)
    .flatMap((path) => valuesAt(desired, path.split('.')))
    .filter(({ keys }) => !isInsideNamed(namedCreateOnly, schema, fields, keys))
    .map(({ value, keys }) => ({ value, sentAs: beforeFirstPosition(keys), store }));
}

/** The names of the steps that upload the sources which wait for a result. They match if they wait for the same one. */
export function awaitedUploads(resource: Resource): readonly string[] {
  return followedValues(resource).flatMap(({ value, store }) => store.awaitedStepName(value) ?? []);
}

/**
 * The sources that wait for a result, and that a dependency uploads. The value may turn out as it was, so the plan must
 * also show the new content. The object is the one that the upload declares.
 */
function awaitedSources(resource: Resource, { dependencies }: Target): readonly Source[] {
  return followedValues(resource).flatMap(({ value, sentAs, store }) => {
    if (store.awaitedStepName(value) === null) return [];
    const likely = store.objectIn(withLikely(value));
    const uploads = (dependencies?.() ?? []).filter(
      ({ desired }) => 'content' in desired && isKnown(desired['name'] ?? null),
    );
    const objectOfUpload = ({ desired }: Dependency) => store.objectOfStep(textAt(desired, 'name'));
    const upload =
      uploads.find((one) => objectOfUpload(one) === likely) ??
      uploads.find(({ address }) => referencesIn(value).some((ref) => ref.address === address));
    return upload === undefined ? [] : { object: objectOfUpload(upload), sentAs, store };
  });
}

/** The sources that an update deploys again. */
export function deployableSources(resource: Resource): readonly Source[] {
  return resource.rules.copies.isFinal === true ? [] : sourcesOf(resource);
}

/** Null if the object is gone or can't be read: the resource works without it. */
async function readObject({ object, store }: Source, reads: Reads): Promise<JsonObject | null> {
  const answer = await reads.get({ ...store.read(object), hasFallback: true });
  return answer.kind === 'ok' ? answer.value : null;
}

/** A composed object has no MD5. */
function checksumIn(object: Json): string | null {
  return textAt(objectOf(object), 'md5Hash') || textAt(objectOf(object), 'crc32c') || null;
}

/** Null for content that is a secret, or is unknown until apply. */
function declaredChecksum({ desired: { content = null } }: Dependency): string | null {
  if (!isKnown(content) || isHidden(content)) return null;
  if (isJsonObject(content)) return checksumIn(content);
  return createHash('md5').update(scalarText(content)).digest('base64');
}

function uploaderOf({ object, store }: Source, { dependencies }: Pick<Target, 'dependencies'>): Dependency | undefined {
  const name = store.stepName(object);
  return dependencies?.().find(({ desired }) => desired['name'] === name && 'content' in desired);
}

/** Starts the reads that `compareCopies` will need, so that they run beside the read of the resource. */
export function readSourcesEarly(resource: Resource, target: Target, reads: Reads): void {
  if (target.history === undefined || target.purpose === 'delete') return;
  for (const source of sourcesOf(resource))
    if (uploaderOf(source, target) === undefined) void readObject(source, reads);
}

/** The copies that a deployment makes now. */
export async function currentCopies(sources: readonly Source[], reads: Reads): Promise<readonly Copy[]> {
  const copies = sources.map(async (source) => {
    const checksum = checksumIn(await readObject(source, reads));
    return checksum === null ? [] : [{ object: source.object, checksum }];
  });
  return (await Promise.all(copies)).flat();
}

/** Undefined for a resource without sources. */
export async function compareCopies(
  resource: Resource,
  live: JsonObject,
  target: Target,
  reads: Reads,
): Promise<Copies | undefined> {
  const sources = target.purpose === 'delete' ? [] : [...sourcesOf(resource), ...awaitedSources(resource, target)];
  if (sources.length === 0) return undefined;
  const logged = target.interrupted?.fact?.memory?.copies ?? target.history?.memory?.copies ?? [];
  const states = await Promise.all(
    sources.map(async (source) => {
      const copy = logged.find(({ object }) => object === source.object);
      return { source, copy, newer: await newerContent(source, copy, live, target, reads) };
    }),
  );
  const mayDeploy = resource.rules.copies.isFinal !== true && target.purpose !== 'adopt';
  const behind = states.flatMap(({ newer, ...state }) =>
    newer === null ? [] : [{ ...state, ...newer, isDeployed: mayDeploy && newer.step !== null }],
  );
  const deployed = behind.filter(({ isDeployed }) => isDeployed);
  const sides = {
    actual: deployed.map(({ copy }) => copy?.checksum ?? 'older').join(', '),
    desired: deployed.map(({ checksum }) => checksum ?? 'newer').join(', '),
  };
  // An intent records the earlier copies too, so an interrupted deployment is planned again.
  const unknown = deployed.flatMap(({ source: { object }, copy }) => (copy ? [] : { object, checksum: null }));
  return {
    remembered: [...states.flatMap(({ copy }) => copy ?? []), ...unknown],
    outdated: deployed.map(({ source }) => source),
    diff: deployed.length === 0 ? {} : { [SOURCE_CONTENT]: sides },
    remarks: behind.map(({ source, step, isDeployed }) =>
      isDeployed
        ? diagnostic('SOURCE_CHANGED', `It is deployed again, because step ${step} gives ${source.object} new content.`)
        : olderSource(resource, source),
    ),
  };
}

/** Newer content that the resource has not deployed. `step` is the step that declares it, or null. */
interface Newer {
  readonly checksum: string | null;
  readonly step: string | null;
}

async function newerContent(
  source: Source,
  copy: Copy | undefined,
  live: JsonObject,
  target: Target,
  reads: Reads,
): Promise<Newer | null> {
  const uploader = uploaderOf(source, target);
  const declared = uploader === undefined ? null : declaredChecksum(uploader);
  if (uploader?.writes.includes('content')) {
    // The upload may only undo somebody's change of the object.
    const isRestored = copy
      ? copy.checksum === declared
      : jsonEquals(objectOf(uploader.recorded)['content'], uploader.desired['content'] as Json);
    return declared !== null && isRestored ? null : { checksum: declared, step: uploader.address };
  }
  if (uploader === undefined && target.history === undefined) return null;
  const object = uploader?.resource ?? (await readObject(source, reads));
  const checksum = checksumIn(object);
  if (checksum === null || checksum === copy?.checksum) return null;
  if (copy !== undefined) return { checksum, step: checksum === declared ? (uploader?.address ?? null) : null };
  // Without a recorded checksum, only timestamps can be compared. They don't prove that the content differs, so nothing
  // is deployed.
  const deployedAt = Date.parse(TIMES.map((key) => textAt(live, key)).find((time) => time !== '') ?? '');
  return Date.parse(textAt(objectOf(object), 'timeCreated')) > deployedAt ? { checksum, step: null } : null;
}

function olderSource({ rules }: Resource, { object }: Source): Diagnostic {
  const isFinal = rules.copies.isFinal === true;
  const detail = `It ${isFinal ? 'has older content' : 'runs older code'}: it was deployed before ${object} got its new content.`;
  const ways = isFinal
    ? { hint: advice`No update deploys it again. Give it ${ANOTHER_NAME}.`, replacement: { lead: 'Or' } }
    : { hint: advice`To deploy the new content, change ${NEW_REVISION} beside "input".` };
  return diagnostic('OLDER_SOURCE', detail, ways);
}
