// The lists of a perimeter whose elements can be steps of their own, and how an element is recognised.

import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import {
  canonicalJson,
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  mapMembers,
  objectOf,
  omit,
  textAt,
} from '../../../../core/values/value.ts';
import { selectsNoMore } from '../../../kit/access-narrowing.ts';
import { withMask } from '../../generic/model/common-rules.ts';
import type { SharedLists } from '../../generic/model/kind-rules.ts';
import type { ApiRequest } from '../../transport/client.ts';

export const PERIMETER = 'accesscontextmanager.accessPolicies.servicePerimeters';

/** `status` is enforced, and `spec` is the dry run. */
export const CONFIGS = ['status', 'spec'];

export type List = 'resources' | 'ingressPolicies' | 'egressPolicies';

/** The two halves of a rule. */
export const SIDES = { ingressPolicies: ['ingressFrom', 'ingressTo'], egressPolicies: ['egressFrom', 'egressTo'] };

/** An element's key in its list: a project's or network's name, or a rule's title. */
export function keyOf(element: Json): string {
  return isJsonObject(element) ? textAt(element, 'title') : String(element);
}

/** The id of a project that a step names by id. Google lists a project only by its number. */
export function projectIdIn(resource: string): string | undefined {
  return /^projects\/(?!\d+$)(.+)/.exec(resource)?.[1];
}

/** The element's id in the log. It keeps a project's number, so that nobody has to read the project again. */
export function idOf(perimeter: string, config: string, list: List, key: string): string {
  return `${perimeter}/${config}/${list}/${key}`;
}

export function numberedIn(id: string | null | undefined): string | undefined {
  return /\/resources\/(projects\/\d+)$/.exec(id ?? '')?.[1];
}

/** The elements of this perimeter that belong to steps of their own, in any stack. */
export function elementsOfSteps(perimeter: string, entries: readonly JsonObject[]): SharedLists | undefined {
  const lists = CONFIGS.flatMap((config) => {
    const own = entries.filter((entry) => entry['perimeter'] === perimeter && entry['config'] === config);
    const titled = Object.entries(SIDES).flatMap(([list, [from = '']]) => {
      const titles = own.filter((entry) => from in entry).map(keyOf);
      return titles.length === 0 ? [] : [[`${config}.${list}`, (rule: Json) => titles.includes(keyOf(rule))]];
    });
    const members = own.filter((entry) => 'resource' in entry);
    return members.length === 0 ? titled : [[`${config}.resources`, isAmong(members)], ...titled];
  });
  return lists.length === 0 ? undefined : Object.fromEntries(lists);
}

/** Refuses an update that would put a rule of the perimeter's own step beside another step's rule of that title. */
export function takenTitles(next: JsonObject, ofSteps: SharedLists): readonly Diagnostic[] {
  return Object.entries(ofSteps).flatMap(([path, isOfStep]) => {
    const rules = listOf(valueAt(next, path)).filter(isJsonObject);
    const titles = rules.filter((rule) => isOfStep === true || isOfStep(rule, next, () => undefined)).map(keyOf);
    const hint = 'Give this rule another title, or change the rule in its own step.';
    return [...new Set(titles.filter((title, index) => titles.indexOf(title) !== index))].map((title) =>
      diagnostic('NOT_OURS', `The rule ${JSON.stringify(title)} of ${path} belongs to a step of its own.`, { hint }),
    );
  });
}

function isAmong(members: readonly JsonObject[]): SharedLists[string] {
  const names = new Map<string, string>();
  for (const member of members) {
    const resource = textAt(member, 'resource');
    names.set(resource, numberedIn(textAt(member, '@id')) ?? names.get(resource) ?? resource);
  }
  const known = new Set(names.values());
  const ids = [...known].flatMap((name) => projectIdIn(name) ?? []);
  return (element, _declared, numberOf) =>
    known.has(keyOf(element)) || ids.some((id) => element === `projects/${numberOf(id)}`);
}

/** An e-mail address has no case. The subject of a federated principal has. */
export function plainIdentity(identity: string): string {
  return /^(user|group|serviceAccount):[^[]+$/.test(identity) ? identity.toLowerCase() : identity;
}

/** Normalises a part of a rule: order, case and empty values mean nothing. */
export function plainRule(value: Json): Json {
  if (value === false || value === 0) return null;
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return value === '' || value.endsWith('_UNSPECIFIED') ? null : plainIdentity(value);
  if (Array.isArray(value)) {
    const items = [...new Set(value.map((item: Json) => canonicalJson(plainRule(item))))].sort();
    return items.length === 0 ? null : items.map((item) => JSON.parse(item));
  }
  if (!isJsonObject(value)) return value;
  const members = Object.entries(mapMembers(value, plainRule)).filter(([, member]) => member !== null);
  return members.length === 0 ? null : Object.fromEntries(members);
}

/** In a perimeter's rule a further key lets more through, so both rules must have the same ones. */
export function letsNoMoreThrough(known: Json, rule: Json): boolean {
  return Object.values(SIDES)
    .flat()
    .every((side) => {
      const [former, now] = [objectOf(objectOf(known)[side]), objectOf(objectOf(rule)[side])];
      const settled = former['identityType'] === 'ANY_IDENTITY' ? ['identityType', 'identities'] : [];
      const [had, has] = [omit(former, settled), omit(now, settled)];
      return Object.keys(has).every((key) => key in had) && selectsNoMore(had, has);
    });
}

/** gcloud and Terraform's provider both name the etag in the mask, so Google may check it only then. */
export function withEtagInMask(request: ApiRequest): ApiRequest {
  return 'etag' in objectOf(request.body) ? withMask(request, (paths) => [...paths, 'etag']) : request;
}
