// The texts that mean one resource wherever they stand, also in a field that no table knows.

import { textsIn, valueAt } from '../../../core/value-paths.ts';
import { type JsonObject, once } from '../../../core/values/value.ts';
import { GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import type { ResourceDefinition } from '../definition/define-resource.ts';
import { Field } from '../generic/model/field.ts';
import { projectUrn } from '../names.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import type { Known } from './runtime-needs.ts';

/** The live fields that have a resource's own URL. */
const URL_FIELDS = ['uri', 'url', 'urls', 'defaultHostname', 'httpsTrigger.url', 'serviceConfig.uri'];
const UNIQUE_ID = /^(?:uid|uuid|clusterUuid|id|uniqueId)=(.{10,})/;
const PROJECT = /^projects\/([^/]+)/;

/** `idOf` gives the cloud id that the log has for a URN, and so a project's number. */
export function fullNames(known: Known, idOf: (urn: string) => string | null) {
  const { resource, desired, resourceId, creationMark = '', live } = known;
  if (resource === null || isSetting(resource)) return [];
  const { order, service, type } = resource;
  const written = [order.name?.(desired) ?? '', resourceId ?? '', ...(order.aliases?.(desired) ?? [])];
  // A bare word is a short name, and a name that the cloud has yet to choose ends in its collection.
  const names = [...new Set(written)].filter((name) => /[/@]/.test(name) && !name.endsWith('/'));
  const byNumber = names.map((name) => name.replace(PROJECT, (whole, id: string) => idOf(projectUrn(id)) ?? whole));
  const forms = otherNamesIn(service).flatMap(([pattern, ...templates]) =>
    names.filter((name) => pattern.test(name)).flatMap((name) => templates.map((one) => name.replace(pattern, one))),
  );
  const addresses = live === undefined ? [] : addressFields(type).flatMap((path) => textsIn(valueAt(live, path)));
  const hosts = addresses.map((address) => address.replace(/^https?:\/\//, ''));
  return [...new Set([...names, ...byNumber, ...forms, ...hosts, UNIQUE_ID.exec(creationMark)?.[1] ?? []].flat())];
}

/** A grant, an enabled API or an element of a list has no name of its own. */
function isSetting({ traits }: ResourceDefinition): boolean {
  return Boolean(traits?.isGrant || traits?.isUpkeep || traits?.isElement);
}

const otherNamesIn = once((service) => CONVENTIONS.find((one) => one.service === service)?.otherNames ?? []);

/** The paths of the live fields that have the URL or the reserved IP address of such a resource. */
export const addressFields = once((resourceType): readonly string[] => {
  if (CONVENTIONS.some(({ reservedAddresses }) => reservedAddresses?.includes(resourceType))) return ['address'];
  const schemas = GENERIC_KINDS.named(resourceType)?.api.collections().map(Field.of) ?? [];
  return URL_FIELDS.filter((path) => schemas.some((schema) => schema.atPath(path).isOutputOnly));
});

export function addressesOf(kind: string, live: JsonObject): readonly string[] {
  return textsIn(RULE_BOOK.ofKind(kind).addresses?.(live) ?? []).filter(Boolean);
}
