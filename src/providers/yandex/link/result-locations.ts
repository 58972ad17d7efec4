// Finds out where the resource lies that a step names by a result, so that the plan can hold it against the guard.
import { jsonEquals, type Reference, referencesIn, textAt } from '../../../core/values/value.ts';
import { livesThrough, writtenDependencies } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import { type Draft, hasResource, type ResourceDraft } from './drafts.ts';

type Dependency = Pick<KindDefinition['dependencies'][number], 'kind' | 'field'>;

/** The folder of the step that gives the id, or the bare id that another step passes on. */
type Origin = { readonly folderId: string } | { readonly id: string };

/** Fills `folders` and `passedIds` for the resources that the step writes into, or in whose folder it must lie. */
export function bindResults(draft: ResourceDraft, drafts: ReadonlyMap<string, Draft>): void {
  const { definition, folders, passedIds } = draft;
  const homes = definition.dependencies.filter(({ field }) => livesThrough(definition, field));
  for (const dependency of [...writtenDependencies(definition), ...homes]) {
    const origin = originOfResult([draft], dependency, drafts);
    if (origin === null) continue;
    if ('id' in origin) passedIds.set(dependency.field, origin.id);
    else folders.set(dependency.field, origin.folderId);
  }
}

/**
 * `chain` has the step in question, and then the steps to which it passes the id. Null unless all references in the
 * field have one origin.
 */
function originOfResult(
  chain: readonly Draft[],
  dependency: Dependency,
  drafts: ReadonlyMap<string, Draft>,
): Origin | null {
  const { kind, field } = dependency;
  const originOf = ({ address, path }: Reference): Origin | null => {
    const source = drafts.get(address);
    if (source === undefined || chain.includes(source)) return null;
    if (source.action.definition === kind)
      return path === 'resource.id' || source.action.verb === 'list' ? { folderId: source.folderId } : null;
    // A key and an entry have their secret's id as a result.
    if (path !== `resource.${field}` || !hasResource(source)) return null;
    const [named, id] = [source.needs.get(field), textAt(source.values, field)];
    if (named !== undefined) return { folderId: named.folderId };
    return id === '' ? originOfResult([source, ...chain], dependency, drafts) : { id };
  };
  const [first = null, ...others] = referencesIn(chain[0]?.values[field] ?? null).map(originOf);
  return others.every((other) => jsonEquals(other, first)) ? first : null;
}
