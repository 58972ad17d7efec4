// Which of Google's resources a state owns. Only their names count, so a resource is owned even if its values can't be
// converted.

import { distinctBy } from '../../../../core/distinct.ts';
import type { ForeignClaims } from '../../../../core/documents/inventory.ts';
import type { Identified } from '../../../../core/steps/action-spec.ts';
import { lastKey } from '../../../../core/text/last-part.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { Instance, TerraformDocument } from '../../../kit/terraform/document.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { Attributes, unlessUntranslatable } from '../../definition/terraform-attributes.ts';
import { Resource } from '../../generic/model/resource.ts';
import { bareProject } from '../../names.ts';
import { projectOf, relativeName } from '../../tables/names.ts';
import { isNumber } from '../../transport/failure-details.ts';
import { joiningOf } from '../convert/merge-into-holder.ts';
import { withPartsOfId } from '../convert/read-attributes.ts';
import { isGeneric } from '../convert/resource-to-steps.ts';
import { isGoogleResource, typeOf } from '../convert/translate-state.ts';
import { type Located, placesOf } from '../find-kind-and-name.ts';
import { INNER, INSTEAD, PARTS, TYPES, WRITTEN_TYPES } from '../service-rules.ts';

const PROJECT_ID = /^(?:[a-z0-9.-]+:)?[a-z0-9][a-z0-9-]{0,62}$/;
/** A name below a project, folder or organisation. A type whose id is one of those three is only a setting of it. */
const INNER_NAME = /^[a-zA-Z]+\/[^/]+\/[^/]+\/./;

interface InstanceClaim extends Pick<ForeignClaims, 'owned' | 'names'> {
  readonly isUnidentified?: boolean;
}

/** The result holds nothing of the state but names. */
export function googleClaims({ instances, deposed }: TerraformDocument): ForeignClaims {
  const claims = [...instances, ...deposed]
    .filter(isGoogleResource)
    .map((one) => ({ ...claimOf(one, instances), instance: one }));
  const projects = claims.flatMap(({ instance, owned, names }) => {
    const named = [...owned.map(({ resourceId }) => resourceId ?? ''), ...names];
    return projectAmong(named, instance.values) ?? [];
  });
  return {
    owned: claims.flatMap(({ owned }) => owned),
    names: claims.flatMap(({ names }) => names),
    places: [...new Set(projects)].map((id) => ({ scope: `projects/${id}`, settings: {} })),
    unidentified: claims.flatMap(({ instance, isUnidentified }) => (isUnidentified ? instance.type : [])),
    usedNames: new Map(instances.map((one) => [one.address, TYPES.get(typeOf(one))?.usedNames?.(one.values) ?? []])),
  };
}

function projectAmong(names: readonly string[], values: JsonObject): string | undefined {
  const paths = [...names, ...['id', 'parent'].map((key) => relativeName(textAt(values, key)))];
  const own = bareProject(textAt(values, 'project'));
  const known = [...paths.map(projectOf), own].filter((id) => PROJECT_ID.test(id));
  return known.find((id) => !isNumber(id)) ?? known[0];
}

export function claimOf(instance: Instance, all: readonly Instance[]): InstanceClaim {
  const type = typeOf(instance);
  // Terraform marks a name that comes from a sensitive variable. It is only compared here, and never shown.
  const values = withPartsOfId(instance.type, instance.values);
  if (!isGeneric(type)) {
    const name = unlessUntranslatable(() => WRITTEN_TYPES.get(type)?.nameOf?.(new Attributes(values)) ?? '');
    return { owned: [], names: name ? [name].flat() : [], isUnidentified: name === null };
  }
  // A resource may have several names, as a build trigger has an id and a name.
  const forms = new Set([values, TYPES.get(type)?.prepare?.(values, all) ?? values]);
  const places = [...forms].flatMap((form) => placesOf(type, new Attributes(form)));
  const owned = places.flatMap((located) => identifiedAt(located, type, instance));
  const [first] = owned;
  if (first !== undefined)
    return { owned: [...distinctBy(owned, ({ urn }) => urn), ...innerOf(first, instance)], names: [] };
  if (PARTS.has(type) || INSTEAD.has(type) || joiningOf(instance) !== undefined) return { owned: [], names: [] };
  const ids = ['id', 'self_link', 'name'].map((key) => relativeName(textAt(instance.values, key)));
  return { owned: [], names: ids.filter((id) => INNER_NAME.test(id)), isUnidentified: true };
}

function identifiedAt({ api, collection, input }: Located, type: string, { values }: Instance): Identified | [] {
  const project = bareProject(textAt(values, 'project'));
  // A bucket's name does not tell its project.
  const place = TYPES.get(type)?.options?.['project'] && project !== '' ? { '@options': { project } } : {};
  const given = textAt(values, 'name') || textAt(values, 'id');
  const name = input['name'] ?? (given && new Resource(collection, input).nameOf({ name: given }));
  if (name === '') return [];
  const kept = collection.rules.naming.keptAs?.(name, { type: textAt(values, 'type') })?.name;
  const version = TYPES.get(type)?.version;
  const lastDesired = { name, ...place, ...(version && { '@version': version }) };
  return { resourceType: api.name, urn: urnOf(api.name, name), lastDesired, resourceId: kept ?? name };
}

/** The resources that Terraform writes as blocks of another one, such as a cluster's node pools. */
function innerOf({ resourceId }: Identified, instance: Instance): readonly Identified[] {
  const inner = INNER.get(typeOf(instance));
  if (inner === undefined) return [];
  return objectsIn(instance.values[inner.block]).map((block) => {
    const id = relativeName(String(block[inner.id]));
    const name = id.includes('/') ? id : `${resourceId}/${lastKey(inner.kind)}/${id}`;
    return { resourceType: inner.kind, urn: urnOf(inner.kind, name), lastDesired: { name }, resourceId: name };
  });
}

function urnOf(kind: string, name: string): string {
  return `google:${kind.replace('.', ':')}:${name}`;
}
