import type { Owned } from '../../core/fold.ts';
import type {
  Declaration,
  InputProblem,
  MappedForeign,
  NamedWithin,
  PlannedRequest,
  ProviderCatalogue,
  ResourceTraits,
} from '../../core/resource.ts';
import { baseUrlOf, cloudUrl } from '../../core/services.ts';
import type { EndpointSpec } from '../../core/step.ts';
import {
  displayObject,
  isJsonObject,
  isMap,
  type Json,
  objectOf,
  type Value,
  type ValueObject,
} from '../../core/value.ts';
import type { FormatRule } from '../kit/inputs.ts';
import {
  ACTIONS,
  actionNamed,
  definitionOf,
  ensureAction,
  findAction,
  GENERIC_KINDS,
  isResource,
  RESOURCES,
} from './actions.ts';
import type { ApiRequest, ResourceDefinition } from './define-resource.ts';
import { BINDING_URN } from './grants.ts';
import { checkGuardOffline, placesOf } from './guard.ts';
import { displayPath } from './hierarchy/folder-path.ts';
import { PROJECT_URN, projectIdOf, projectIn, type UrnsOf } from './hierarchy/urns.ts';
import { link } from './link/link.ts';
import { type Named, usageIndex } from './link/name-order.ts';
import { removableMemberProblem } from './members.ts';
import { billingAccountFormat, labelProblem, parentFormat, projectNameFormat } from './validation.ts';

/** The offline half of the Google provider. Start-up depends on what this file imports. */
export const googleCatalogue: ProviderCatalogue = {
  provider: 'google',
  backend: 'rest',
  identifiers: ['name', 'id', 'projectId', 'selfLink', 'email', 'uniqueId', 'namespacedName', 'writerIdentity'],
  findAction: (action, service) => findAction(action, service)?.spec ?? null,
  actionNames: (near) => [...ACTIONS.keys(), ...(near === undefined ? [] : GENERIC_KINDS.actionsNear(near))],
  resultOf: ({ name }) => actionNamed(name)?.action.result ?? 'any',
  expandInput: ({ name }, input) => actionNamed(name)?.action.expand?.split(input) ?? null,
  link: (steps, strictness, _stackOf, isDry) => link(steps, strictness, isDry),
  urnOf: (declaration, desired) => declaration.urn ?? resourceOf(declaration)?.urn(desired) ?? null,
  declarationOf,
  removalOf: (resourceType, urn, desired) => {
    const ours = definitionOf(resourceType, urn)?.fromForeign(urn, objectOf(desired)) ?? null;
    return ours === null ? null : (definitionOf(resourceType, urn)?.removal(ours.desired) ?? null);
  },
  containersOf: (resourceType, urn, desired) => {
    const definition = definitionOf(resourceType, urn);
    const ours = definition?.fromForeign(urn, objectOf(desired)) ?? null;
    return ours === null ? [] : (definition?.containers(ours.urn, ours.desired) ?? []);
  },
  usesAmong: (candidates) => {
    const usedBy = usageIndex(candidates.map((one) => ({ ...one, ...namedOf(one) })));
    return (user) => usedBy(namedOf(user)).map(({ urn }) => urn);
  },
  mayLieIn: (inner, outer) => {
    const nesting = definitionOf(outer.resourceType, outer.urn)?.nesting;
    if (nesting === undefined || definitionOf(inner.resourceType, inner.urn)?.placeKey !== 'parent') return false;
    return nesting.mayHold(outer, {
      ...inner,
      lastDesired: fromForeign(inner.resourceType, inner.urn, inner.lastDesired).desired,
    });
  },
  oneUrn,
  namedWithin,
  traitsOf: (resourceType) => definitionOf(resourceType, '')?.traits ?? NO_TRAITS,
  settle: (declaration, desired) => reparsed(declaration, desired)?.problems ?? settle(declaration, desired),
  complete: (declaration, desired) => reparsed(declaration, desired)?.desired ?? desired,
  placesOf,
  createdPlace: (declaration, desired) => {
    const kind = resourceOf(declaration);
    if (declaration.action.generic !== undefined) return kind?.order.name?.(desired) ?? null;
    return kind?.traits?.isContainer ? (kind.policyOf?.(displayObject(desired), null) ?? null) : null;
  },
  readsBeforeWrite: ({ action }) => action.isGrant === true,
  checkGuard: checkGuardOffline,
  batchLimit: (declaration, change) => resourceOf(declaration)?.batchLimit?.(change) ?? Number.POSITIVE_INFINITY,
  requests: (context, step) =>
    (resourceOf(context.declaration)?.requests(context) ?? []).map((request) => plannedRequest(request, step.endpoint)),
  readRequests: (declaration, desired, step) => {
    const request = actionNamed(declaration.action.name)?.action.request?.(desired, declaration.options);
    if (request === undefined) throw new TypeError(`${declaration.action.name} is no read`);
    return [plannedRequest(request, step.endpoint)];
  },
  fromForeign,
};

function namedOf({ resourceType, urn, lastDesired }: Pick<Owned, 'resourceType' | 'urn' | 'lastDesired'>): Named {
  const resource = definitionOf(resourceType, urn) ?? null;
  const ours = resource?.fromForeign(urn, objectOf(lastDesired));
  return ours == null ? { resource: null, desired: {} } : { resource, desired: ours.desired };
}

const BEFORE_PROJECT = RESOURCES.flatMap(({ beforeProject }) => (beforeProject === undefined ? [] : [beforeProject]));
const NO_TRAITS: ResourceTraits = {
  protectedByDefault: false,
  takesContents: false,
  isContainer: false,
  endsWithContainer: true,
};

function reparsed({ action }: Declaration, desired: ValueObject) {
  return actionNamed(action.name)?.action.reparse?.(desired);
}

function resourceOf(declaration: Declaration): ResourceDefinition | null {
  const definition = declaration.action.kind === 'read' ? undefined : actionNamed(declaration.action.name)?.definition;
  return definition !== undefined && isResource(definition) ? definition : null;
}

/** The canonical URN: a project's id instead of its number, and our form of a grant instead of NoETL's. */
function oneUrn(urn: string, urnsOf: UrnsOf): string {
  const ours = urn.startsWith(BINDING_URN) ? fromForeign('binding', urn, null).urn : urn;
  const named = projectIn(ours, BEFORE_PROJECT);
  return named === null || !named.isNumber ? ours : named.before + projectIdOf(named.project, urnsOf) + named.after;
}

/** Keys that NoETL records beside the inputs of services and grants. */
const NOETL_KEYS: ReadonlySet<string> = new Set(['state', 'bound']);

function fromForeign(resourceType: string, urn: string, desired: Json): MappedForeign {
  const definition = definitionOf(resourceType, urn);
  const ours = definition?.fromForeign(urn, objectOf(desired)) ?? null;
  if (definition === null || ours === null) return { urn, desired };
  const inputs = ensureAction(definition)?.spec.inputKeys ?? [];
  const isKnown = (key: string) =>
    inputs.includes(key) || key in (definition.fieldsOf?.(ours.desired) ?? definition.fields) || NOETL_KEYS.has(key);
  return { ...ours, dropped: Object.keys(objectOf(desired)).filter((key) => !isKnown(key)) };
}

function namedWithin(urn: string): NamedWithin | null {
  const named = projectIn(urn, BEFORE_PROJECT);
  if (named === null) return null;
  const { before, project, isNumber, after } = named;
  const declaration = declarationOf('project', PROJECT_URN + project, { project_id: project });
  return declaration === null ? null : { before, after, isNumber, declaration };
}

function declarationOf(resourceType: string, urn: string, desired: Json): Declaration | null {
  const definition = definitionOf(resourceType, urn);
  const action = definition === null ? null : ensureAction(definition);
  if (definition === null || action === null || !isJsonObject(desired)) return null;
  if (definition.fieldsOf !== undefined && definition.fromForeign(urn, desired)?.desired !== desired) return null;
  return {
    address: urn,
    action: action.spec,
    urn,
    desired,
    options: {},
    fields: definition.fieldsOf?.(desired) ?? definition.fields,
    dependsOn: [],
    needs: [],
    batchKey: definition.batchKey?.(desired) ?? null,
  };
}

const LATE_FORMATS: Readonly<Record<string, FormatRule>> = {
  parent: parentFormat,
  member: removableMemberProblem,
  billing_account: billingAccountFormat,
  display_name: projectNameFormat,
};

/** Checks the values that came from other steps' results. Linking has checked the rest. */
function settle(declaration: Declaration, desired: ValueObject): readonly InputProblem[] {
  const late = Object.entries(desired).filter(
    ([key, value]) => typeof declaration.desired[key] !== 'string' && typeof value === 'string',
  );
  const problems = late.flatMap(([key, value]): readonly InputProblem[] => {
    const isLive = typeof value === 'string' && displayPath(value) !== null;
    const problem = isLive || typeof value !== 'string' ? null : (LATE_FORMATS[key]?.(value) ?? null);
    return problem === null ? [] : [{ path: [key], code: 'INVALID_VALUE', ...problem }];
  });
  return [...problems, ...lateLabels(declaration.desired['labels'], desired['labels'])];
}

function lateLabels(before: Value | undefined, now: Value | undefined): readonly InputProblem[] {
  if (!isMap(now)) return [];
  return Object.entries(now).flatMap(([key, value]): readonly InputProblem[] => {
    const isEarly = isMap(before) && typeof before[key] === 'string';
    const problem = isEarly || typeof value !== 'string' ? null : labelProblem(key, value);
    return problem === null ? [] : [{ path: ['labels', key], code: 'INVALID_VALUE', ...problem }];
  });
}

/** The plan shows the full URL. The digest gets the request without its host. */
function plannedRequest(request: ApiRequest, endpoint: EndpointSpec | null): PlannedRequest {
  const { service, method, path, query, body } = request;
  const base = (endpoint && baseUrlOf(endpoint, service)) ?? cloudUrl(service);
  const logical = request.logical ?? {
    service,
    method,
    path,
    ...(query === undefined ? {} : { query }),
    ...(body === undefined ? {} : { body }),
  };
  return { logical: logical as Json, call: { method, url: `${base}/${path}${shownQuery(query)}`, body: body ?? null } };
}

function shownQuery(query: ApiRequest['query']): string {
  const pairs = Object.entries(query ?? {}).map(([key, value]) => `${key}=${shownValue(value)}`);
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Leaves slashes, colons and commas unescaped: a query allows them, and they read better. */
function shownValue(value: string): string {
  if (value.startsWith('(known after apply')) return value;
  return encodeURIComponent(value).replaceAll('%2F', '/').replaceAll('%3A', ':').replaceAll('%2C', ',');
}
