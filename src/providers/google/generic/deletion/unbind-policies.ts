// Google refuses to delete a policy that is bound to a network, and refuses to delete that network too. So the
// policy's delete first clears its bindings.
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { type Json, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import { type ApiWrite, type Live, pathOf, standardRequest } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

function boundLists({ rules }: Resource, live: Json | undefined) {
  return Object.entries(rules.deletion.unbinds ?? {})
    .map(([field, member]) => ({ field, member, elements: listOf(objectOf(live)[field]) }))
    .filter(({ elements }) => elements.length > 0);
}

/** The names of the resources that the live resource is bound to. */
export function boundTo(resource: Resource, live: Json | undefined): string[] {
  return boundLists(resource, live)
    .flatMap(({ member, elements }) => elements.map((element) => relativeName(textAt(objectOf(element), member))))
    .sort();
}

/**
 * Gives one warning for each binding, so that `apply` finds a new warning only if a binding was added after the plan.
 */
export function unbindingWarnings(resource: Resource, live: Json): Diagnostic[] {
  return boundTo(resource, live).map((name) => diagnostic('UNBINDS', `It is unbound from ${name} first.`));
}

/** Null if the resource is bound to nothing. */
export function unbindWrite(resource: Resource, live: Json | undefined): ApiWrite | null {
  const lists = boundLists(resource, live);
  if (lists.length === 0) return null;
  const body = Object.fromEntries(lists.map(({ field }) => [field, []]));
  const build = ({ name }: Live) => standardRequest(resource, 'update', { path: pathOf(resource, name), name, body });
  return { method: resource.collection.update ?? {}, build };
}
