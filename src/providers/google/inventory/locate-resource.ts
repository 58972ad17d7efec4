// Reads the operand of `infra import RESOURCE`.

import { ALL_KINDS } from '../../../core/documents/inventory.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { NO_RULES, type Refinement } from '../generic/model/kind-rules.ts';
import { policyResource, splitFullName } from '../iam/requests.ts';
import { projectUrn } from '../names.ts';
import { idsIn, kindsOfPath } from '../tables/names.ts';
import { listable } from './generic-finder.ts';

interface ResourceLocation {
  /** As an inventory has it, or its end. */
  readonly name: string;
  /** Null if the name does not say, as a bucket's does not. */
  readonly scope: string | null;
  /** The kinds that have such names. All kinds if the name does not say. */
  readonly kinds: readonly string[];
}

/** Takes a URN, a full or relative resource name, a self link, a `gs://` URL, or a bare id. */
export function locateResource(written: string): ResourceLocation {
  const { service, name } = partsOf(written.replace(/\/$/, ''));
  const scope = /^(?:projects|folders|organizations)\/[^/]+/.exec(name)?.[0] ?? null;
  // A folder is listed in its parent.
  if (name === scope)
    return name.startsWith('projects/')
      ? { name, scope, kinds: ['project'] }
      : { name, scope: null, kinds: ['folder'] };
  const kinds = kindsWithName(name, service);
  // Some APIs print the project's number, where an inventory has its id.
  return { name: name.replace(/^projects\/\d+\//, ''), scope, kinds: kinds.length === 0 ? [ALL_KINDS] : kinds };
}

/** Many APIs have `instances`, so without a service the form of the whole name decides. */
function kindsWithName(name: string, service: string | null): readonly string[] {
  if (!name.includes('/')) return [];
  const words = name.replace(/^(projects\/[^/]+)\/global\//, '$1/').split('/');
  const [collection] = kindsOfPath(words.map((word, index) => (index % 2 === 0 ? word : '*')).join('/'));
  if (service !== null) return [`${service}.${collection}`].filter((kind) => GENERIC_KINDS.named(kind) !== null);
  return GENERIC_KINDS.refinements
    .filter(isLikely)
    .map(({ kind }) => kind)
    .filter((kind) => kind.replace(/^\w+\./, '') === collection && listsName(kind, name));
}

/** A kind of which we know only its loss or its short form is too rare to stand for a name without a service. */
function isLikely({ kind, loses, shortForm, ...rules }: Refinement): boolean {
  return Object.entries(rules).some(([key, value]) => value !== NO_RULES[key as keyof typeof rules]);
}

function listsName(kind: string, name: string): boolean {
  const api = GENERIC_KINDS.named(kind)?.api;
  return api !== undefined && listable(api).some(({ pattern }) => idsIn(name, pattern) !== null);
}

function partsOf(written: string): { readonly service: string | null; readonly name: string } {
  const [, service, name] = /^google:(\w+):[\w.]+:(.+)$/.exec(written) ?? [];
  if (service !== undefined && name !== undefined)
    return { service, name: written === projectUrn(name) ? `projects/${name}` : name };
  const canonical = policyResource(written);
  return splitFullName(canonical) ?? { service: null, name: canonical };
}
