// A built-in part, such as the NS record of a zone's apex, comes and goes with its parent. Google refuses to
// delete most of them alone.
import { advice, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { afterProject, encodeName } from '../../tables/names.ts';
import { getRequest } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { hasDelete } from '../write/in-place-changes.ts';

/** `container` has the declared values of a resource around this one, or of a resource that this one refers to. */
export function isBuiltInPart(resource: Resource, container: JsonObject): boolean {
  if (resource.isSingleton && !hasDelete(resource)) return true;
  const names = [resource.parent, textAt(container, 'name')];
  // One of the two may name the project by its number.
  const hasNumber = names.some((name) => /^projects\/\d/.test(name));
  const [parent, other] = names.map((name) => (hasNumber ? afterProject(name) : name));
  return isBuiltIn(resource, parent === other ? container : {});
}

function isBuiltIn({ rules, name, fields }: Resource, parent: JsonObject): boolean {
  return rules.naming.builtInWhere?.(name, fields)?.(parent) === true;
}

/**
 * The error for deleting a part that its parent's fields show to be built in. If no read shows that, Google refuses the
 * delete itself.
 */
export async function whyBuiltIn(resource: Resource, reads: Reads): Promise<Diagnostic[]> {
  const { naming, traits } = resource.rules;
  if (traits?.canDeleteBuiltIn || naming.builtInWhere?.(resource.name, resource.fields) == null) return [];
  const { service } = getRequest(resource, resource.name);
  const { api, base } = resource.collection;
  const parent = await reads.get({ service, method: 'GET', path: api.prefix + base + encodeName(resource.parent) });
  if (!isBuiltIn(resource, parent.kind === 'ok' ? parent.value : {})) return [];
  const detail = `Google deletes this resource only together with ${resource.parent}.`;
  const hint = advice`Leave it to that delete. To keep it unmanaged until then: ${infra('forget', resource.urn ?? SOME_URN)}`;
  return [diagnostic('UNSUPPORTED', detail, { hint })];
}
