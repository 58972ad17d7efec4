import type { Identified } from '../../../core/steps/action-spec.ts';
import { type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import type { AuditTarget } from '../../watcher-port.ts';
import { definitionOf, GENERIC_KINDS } from '../actions.ts';
import type { ResourceDefinition } from '../definition/define-resource.ts';
import { Resource } from '../generic/model/resource.ts';
import { splitFullName } from '../iam/requests.ts';
import { mainName } from '../tables/name-forms.ts';
import { ownerOf, projectOf } from '../tables/names.ts';
import { serviceOfContainer } from './audit-name-index.ts';

/** A finding's resource, as Google's APIs and audit logs name it. */
export interface AuditSubject {
  readonly service: string;
  /** Its own names. Empty for a part of another resource. */
  readonly names: readonly string[];
  /** The names of other resources, under which its changes are logged. */
  readonly loggedUnder: readonly string[];
  /** The project, folder, organisation or billing account that it belongs to; '' if its name does not tell. */
  readonly home: string;
  /** Set for an entry of a policy. An entry that is no grant has neither role nor member. */
  readonly inPolicy?: { readonly role: string; readonly member: string };
}

/** Null for a kind that this version does not know. */
export function subjectOf(finding: AuditTarget): AuditSubject | null {
  if (finding.about === 'grant') return inPolicyOf(finding.resource, finding);
  if (finding.about === 'unmanaged') {
    const { type, id, scope } = finding;
    // An item of a project's metadata is logged under the project.
    return { service: type, names: [id], loggedUnder: id.startsWith(`${scope}/metadata/`) ? [scope] : [], home: scope };
  }
  const subject = subjectOfFact(finding);
  const projects = finding.inheritsFrom?.map(ownerOf) ?? [];
  const inner = finding.paths?.flatMap((path) => innerNames(finding.resourceType, subject?.names ?? [], path)) ?? [];
  return subject && { ...subject, loggedUnder: [...subject.loggedUnder, ...projects, ...new Set(inner)] };
}

/** An element that is a resource itself, such as a cluster's pool, is logged under its own name. */
function innerNames(kind: string, names: readonly string[], path: string): readonly string[] {
  const [, list, id] = /^(\w+)\[([\w-]+)\]/.exec(path) ?? [];
  return list && GENERIC_KINDS.named(`${kind}.${list}`) ? names.map((name) => `${name}/${list}/${id}`) : [];
}

export function subjectOfFact({ resourceType, urn, lastDesired, resourceId }: Identified): AuditSubject | null {
  const definition = definitionOf(resourceType, urn);
  const desired = definition?.fromForeign(urn, objectOf(lastDesired))?.desired;
  if (definition === null || desired === undefined) return null;
  if (definition.policyEdit !== undefined)
    return inPolicyOf(textAt(desired, 'resource'), {
      role: textAt(desired, 'role'),
      member: textAt(desired, 'member'),
    });
  const api = GENERIC_KINDS.named(resourceType)?.api;
  const resource = api === undefined ? null : Resource.find(api, desired);
  return resource === null ? writtenOut(definition, desired, resourceId) : generic(resource, resourceId);
}

function inPolicyOf(resource: string, { role, member }: { role: string; member: string }): AuditSubject {
  const { service, name } = splitFullName(resource) ?? { service: serviceOfContainer(resource), name: resource };
  return { service, names: [], loggedUnder: [name], home: ownerOf(name), inPolicy: { role, member } };
}

function generic(resource: Resource, resourceId: string | null): AuditSubject {
  const { service } = resource.collection;
  const logged = [resource.name, resourceId ?? ''].filter((name) => name.includes('/'));
  const names = [...new Set([...logged, ...logged.map((name) => mainName(service, name))])];
  const home = ownerOf(resource.collectionName) || ownerOf(resource.owner);
  const isPart = resource.rules.naming.part !== undefined;
  return { service, names: isPart ? [] : names, loggedUnder: isPart ? [resource.parent] : [], home };
}

/** A hand-written kind may be a setting of its project, as a billing link is. */
function writtenOut(definition: ResourceDefinition, desired: JsonObject, resourceId: string | null): AuditSubject {
  const { service, order, policyOf } = definition;
  const known = [policyOf?.(desired, resourceId), order.name?.(desired), resourceId];
  const names = known.filter((name): name is string => ownerOf(name ?? '') !== '');
  const project = order.project?.(desired) || projectOf(names[0] ?? '');
  if (project === '') return { service, names, loggedUnder: [], home: ownerOf(names[0] ?? '') };
  return { service, names, loggedUnder: [`projects/${project}`], home: `projects/${project}` };
}
