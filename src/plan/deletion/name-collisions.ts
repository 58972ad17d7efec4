import { hasPendingWrite } from '../../core/documents/plan.ts';
import type { Owned } from '../../core/log/fold.ts';
import { type Clash, RELATED, type Succession } from '../../core/steps/replacement-conflicts.ts';
import {
  displayObject,
  type Json,
  type JsonObject,
  objectOf,
  once,
  referencesIn,
  type ValueObject,
} from '../../core/values/value.ts';
import { declaredTarget, readTarget } from '../../ownership/cloud-readers.ts';
import type { Planning } from '../context.ts';
import type { StepRun } from '../step-run.ts';

/** A resource that the playbook no longer wants. Either this plan deletes it, or it is undeclared and stays for now. */
export interface Leaving {
  readonly urn: string;
  readonly resourceType: string;
  /**
   * The resource's fields as the log has them, and also as the cloud returned them if it was read. The cloud may have
   * normalised a value.
   */
  readonly spellings: readonly JsonObject[];
  /** The step that deletes the resource. Null if this plan leaves the resource in place. */
  readonly deletion: StepRun | null;
}

/**
 * A planned write that the cloud would refuse while an old resource still exists, such as a new A record beside a CNAME
 * of the same name.
 */
export interface Collision {
  readonly write: StepRun;
  readonly old: Leaving;
  readonly clash: Omit<Clash, 'between'>;
}

export function successionOf({ item: { catalogue, spec } }: StepRun): Succession {
  return catalogue.deletion.successionOf(spec.resourceType) ?? {};
}

export function leavingResources(runs: readonly StepRun[], undeclared: readonly Owned[]): readonly Leaving[] {
  const going = runs.filter(({ kind, held, change }) => kind === 'delete' && held === null && change !== 'blocked');
  const deleted = going
    .filter((run) => run.change === 'delete' && hasPendingWrite(run))
    .map((run): Leaving => {
      const recorded = { ...objectOf(run.recorded), ...displayObject(run.desired) };
      const spellings = [recorded, withLive(recorded, run.live?.resource)];
      return { urn: run.urn ?? run.address, resourceType: run.item.spec.resourceType, spellings, deletion: run };
    });
  const urns = new Set(going.map(({ urn }) => urn));
  const staying = undeclared
    .filter(({ urn }) => !urns.has(urn))
    .map(({ urn, resourceType, lastDesired }) => ({ urn, resourceType, spellings: [objectOf(lastDesired)] }));
  return [...deleted, ...staying.map((one) => ({ ...one, deletion: null }))];
}

/**
 * Lays the live values over `fields`, but keeps the `name` of `fields`, because the cloud may return only a short name.
 */
export function withLive(fields: JsonObject, live: Json | undefined): JsonObject {
  return { ...fields, ...objectOf(live), name: fields['name'] ?? null };
}

/**
 * Finds the planned writes that can't succeed while a `leaving` resource of the same type exists, such as a new subnet
 * whose range overlaps an old subnet's. Only kinds that have `clashes` rules or exclusive uses can collide. It sends a
 * read only if a rule needs a related resource that no step declares.
 */
export async function findCollisions(context: Planning, runs: readonly StepRun[], leaving: readonly Leaving[]) {
  const writes = runs.filter((run) => run.kind === 'ensure' && hasPendingWrite(run));
  const writesOf = Map.groupBy(writes, ({ item }) => item.spec.resourceType);
  const found = [...Map.groupBy(leaving, ({ resourceType }) => resourceType)].map(([type, olds]) =>
    collisionsOfType(context, runs, writesOf.get(type) ?? [], olds),
  );
  return [...(await Promise.all(found)).flat(), ...writes.flatMap((write) => withHolders(write, leaving))];
}

/** The collisions with the `leaving` resources that have something that the write wants, such as a domain. */
function withHolders(write: StepRun, leaving: readonly Leaving[]): readonly Collision[] {
  return write.wanted.flatMap(({ holder }) => {
    if (holder === null) return [];
    const isHolder = ({ urn, deletion }: Leaving) =>
      deletion?.liveId === holder.id || write.ownership.withBareId(holder.id).some((owned) => owned.urn === urn);
    return leaving.filter(isHolder).map((old) => ({ write, old, clash: { reason: `${holder.text}.` } }));
  });
}

/** The collisions between `writes` and `leaving` resources, which are all of one type. */
export async function collisionsOfType(
  context: Planning,
  runs: readonly StepRun[],
  writes: readonly StepRun[],
  leaving: readonly Leaving[],
): Promise<readonly Collision[]> {
  const [first] = writes;
  const { clashes, related } = first === undefined ? {} : successionOf(first);
  if (first === undefined || clashes === undefined) return [];
  const find = related && relatedFinder(context, runs, first, related);
  const complete = async (fields: ValueObject): Promise<JsonObject> => ({
    ...displayObject(fields),
    ...(find && { [RELATED]: await find(fields) }),
  });
  const olds = await Promise.all(
    leaving.map(async (old) => ({ ...old, spellings: await Promise.all(old.spellings.map(complete)) })),
  );
  const found = writes.map(async (write) => {
    const next = await complete(write.desired);
    const live =
      write.live && withLive({ name: next['name'] ?? null, [RELATED]: next[RELATED] ?? null }, write.live.resource);
    return olds.flatMap((old) => {
      const holdsFor = (fields: JsonObject, { between }: Clash) => old.spellings.some((one) => between(one, fields));
      // If the step's live resource already clashes by this rule, the cloud evidently allows both resources. So the
      // rule is ignored.
      const clash = clashes.find((one) => holdsFor(next, one) && !(live !== null && holdsFor(live, one)));
      return clash === undefined ? [] : [{ write, old, clash }];
    });
  });
  return (await Promise.all(found)).flat();
}

/**
 * Returns a function that takes a resource's fields, and gives the fields of the resource of type `resourceType` that
 * they name, such as the tag value that a tag binding names. It takes those from the related resource's step in `runs`,
 * or else reads them with the auth of `reader`. It gives an empty object if neither works.
 */
function relatedFinder(
  { open, sessionOf }: Planning,
  runs: readonly StepRun[],
  { item: reader }: StepRun,
  { resourceType, nameIn }: NonNullable<Succession['related']>,
): (fields: ValueObject) => Promise<JsonObject> {
  const steps = runs.filter(({ kind, item }) => kind !== 'read' && item.spec.resourceType === resourceType);
  const fieldsOf = ({ desired, live }: StepRun) => ({ ...displayObject(desired), ...objectOf(live?.resource) });
  const named = once(async (name: string) => {
    const step = steps.find(({ liveId, desired }) => liveId === name || desired['name'] === name);
    if (step !== undefined) return fieldsOf(step);
    const declaration = reader.catalogue.declarationOf(resourceType, name, { name });
    const seen = declaration && (await readTarget(await open(reader), declaredTarget(declaration), sessionOf));
    return seen?.kind === 'present' ? objectOf(seen.resource) : {};
  });
  return async (fields) => {
    const name = nameIn(fields);
    if (name !== '') return await named(name);
    // The name is still unknown. It may be the result of a step that creates the related resource, so look for that
    // step.
    const awaited = referencesIn(fields).map(({ address }) => address);
    const step = steps.find(({ address }) => awaited.includes(address));
    return step === undefined ? {} : fieldsOf(step);
  };
}
