// A recreated secret numbers its versions from 1 again, so a version's name does not tell its payload. Its creation time
// does. Facts keep that time in their memory, which no digest covers.

import type { FieldDiff } from '../../core/changes/change.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import type { FieldMemory, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { hasSources } from '../../core/secrets/secret-sources.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import { type Json, jsonEquals, objectOf, textAt } from '../../core/values/value.ts';
import type { DecidedStep, DeclaredStep, ObservedStep, StepRun } from '../step-run.ts';
import { newestEntry } from './log-entries.ts';

/** A version whose payload or number a step takes. Its name and time are empty until it exists. */
interface UsedVersion {
  readonly urn: string | null;
  readonly name: string;
  readonly createdAt: string;
  /** A run has added it under a name that an earlier version may have had. */
  readonly isRemade: boolean;
  /** Its step in this plan. Undefined for a version that another stack publishes. */
  readonly step?: StepRun;
}

export function isVersionStep({ item }: DeclaredStep): boolean {
  return item.spec.secrets?.hasPayload === true && item.spec.kind !== 'delete';
}

/** The version steps of this plan whose results the step takes. */
export function versionStepsOf({ item: { step }, dependencies }: DeclaredStep): readonly StepRun[] {
  return dependencies.filter((other) => isVersionStep(other) && step.sources?.steps.includes(other.address));
}

/** Whether the step adds a version to a secret that has lost the logged one. */
function remakes(run: DecidedStep): boolean {
  return hasPendingWrite(run) && run.owned !== undefined && run.liveId !== run.owned.resourceId;
}

function usedVersions(run: ObservedStep): readonly UsedVersion[] {
  if (run.item.step.sources === undefined) return [];
  const planned = versionStepsOf(run).map((step) => {
    const resource = objectOf(objectOf(step.result.data)['resource']);
    const [name, createdAt] = [textAt(resource, 'name'), textAt(resource, 'createTime')];
    return { urn: step.urn, name, createdAt, isRemade: step.owned?.memory?.version?.is_remade === true, step };
  });
  const published = (run.item.step.sources?.urns ?? []).flatMap((urn) => {
    const { resourceId, memory: { version } = {} } = run.ownership.entryOf(urn) ?? {};
    if (version === undefined) return [];
    return { urn, name: resourceId ?? '', createdAt: version.created_at ?? '', isRemade: version.is_remade === true };
  });
  return [...planned, ...published];
}

/**
 * Finds a secret version that was made again under the same name since the step's resource got it. Returns the creation
 * times of the new and the old version, with null for one that is not known. Ordinarily there is none: undefined.
 */
export function remadeVersionOf(run: StepRun): FieldDiff | undefined {
  const { step, reconcile } = run.item;
  if (step.sources === undefined || run.kind !== 'ensure' || reconcile === 'adopt') return undefined;
  const versions = usedVersions(run);
  if (versions.length === 0) return undefined;
  const entry = newestEntry(run);
  const remade = versions.find((version) => isRemadeByPlan(version, entry) || isRemadeSince(version, entry));
  return remade && { desired: remade.createdAt || null, actual: entry?.memory?.used_versions?.[remade.name] ?? null };
}

/**
 * Whether this plan adds the version under a name that the resource may hold already. `user` is the log's entry of that
 * resource. Without one, it may hold any older version.
 */
function isRemadeByPlan({ step }: UsedVersion, user: Owned | null): boolean {
  return step !== undefined && (remakes(step) || (user === null && step.change === 'create'));
}

/** Whether the version is another than the one that the fact of its `user` has under that name. */
function isRemadeSince({ urn, name, createdAt, isRemade }: UsedVersion, user: Owned | null): boolean {
  const loggedTimes = user?.memory?.used_versions;
  // A recording hides the time, and a stored fact may have it hidden too. That shows no other version.
  const isTime = (time = '') => time !== '' && !isHidden(time);
  if (loggedTimes !== undefined) return [createdAt, loggedTimes[name]].every(isTime) && loggedTimes[name] !== createdAt;
  // A fact without times is older than any version that is marked as remade.
  return isRemade && (user?.resultsOf?.includes(urn ?? '') ?? hasSources(objectOf(user?.lastDesired)));
}

/** The versions that the log has already, for a fact that gives the resource no new one. */
export function loggedVersions(run: DecidedStep): FieldMemory {
  if (run.kind !== 'ensure' || (run.item.step.sources === undefined && !isVersionStep(run))) return {};
  const entry = newestEntry(run);
  const { version, used_versions: used } = entry === null ? currentVersions(run) : (entry.memory ?? {});
  return { ...(version && { version }), ...(used && { used_versions: used }) };
}

/** The versions to log once the step has succeeded. `written` is the resource that its write has returned. */
export function currentVersions(run: DecidedStep, written?: Json): FieldMemory {
  if (run.kind !== 'ensure') return {};
  const used = usedVersions(run).flatMap(({ name, createdAt }) => (createdAt === '' ? [] : [[name, createdAt]]));
  const version = isVersionStep(run) ? ownVersion(run, written) : {};
  return {
    ...(Object.keys(version).length > 0 && { version }),
    ...(used.length > 0 && { used_versions: Object.fromEntries(used) }),
  };
}

function ownVersion(run: DecidedStep, written: Json | undefined): NonNullable<FieldMemory['version']> {
  const createdAt = textAt(objectOf(written ?? run.live?.resource), 'createTime');
  const isRemade = remakes(run) || run.owned?.memory?.version?.is_remade === true;
  return { ...(createdAt !== '' && { created_at: createdAt }), ...(isRemade && { is_remade: true }) };
}

export function withVersions(fact: ProviderFact, versions: FieldMemory): ProviderFact {
  return Object.keys(versions).length === 0 ? fact : { ...fact, memory: { ...fact.memory, ...versions } };
}

export function hasSameVersions(one: FieldMemory = {}, other: FieldMemory = {}): boolean {
  const versionsIn = ({ version, used_versions: used }: FieldMemory) => [version ?? null, used ?? null];
  return jsonEquals(versionsIn(one), versionsIn(other));
}
