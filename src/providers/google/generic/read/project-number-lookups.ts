import { sentence } from '../../../../core/command-hints.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { Answer, Reads } from '../../read-kit/cached-reads.ts';
import { encodeName, projectOf } from '../../tables/names.ts';
import type { MergeInput } from '../merge/field-node.ts';
import { getRequest } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

export type Lookups = Pick<MergeInput, 'numberOf' | 'resolvesTo'>;

export async function projectNumber(projectId: string, reads: Reads): Promise<string | undefined> {
  const answer = await reads.project(projectId);
  return answer.kind === 'ok' ? projectOf(textAt(answer.value, 'name')) : undefined;
}

/** The name with its project's number, for a request that takes no project id. It never falls back to the id. */
export async function numberedName(name: string, reads: Reads): Promise<Answer<string>> {
  const [, project] = /projects\/([^/]+)/.exec(name) ?? [];
  if (project === undefined || /^\d+$/.test(project)) return { kind: 'ok', value: name };
  const answer = await reads.project(project);
  if (answer.kind === 'ok') return { kind: 'ok', value: name.replace(/projects\/[^/]+/, textAt(answer.value, 'name')) };
  const detail = sentence`Google takes this request only with the number of the project ${project}, which can't be read. ${answer.why.detail}`;
  return { ...answer, why: { ...answer.why, detail } };
}

/** Runs merges. If they ask for a project's number or a referenced value, reads that and runs them again. */
export async function withLookups<T>(
  resource: Resource,
  reads: Reads,
  work: (lookupsFor: (live: JsonObject) => Lookups) => T,
): Promise<T> {
  const known = new Map<string, string | undefined>();
  const wanted = new Map<string, () => Promise<string | undefined>>();
  const ask = (name: string, read: () => Promise<string | undefined>) => {
    wanted.set(name, read);
    return known.get(name);
  };
  const lookupsFor = (live: JsonObject): Lookups => ({
    numberOf: (id) => {
      const own = projectOf(textAt(live, 'name'));
      return id === resource.project && /^\d+$/.test(own) ? own : ask(id, () => projectNumber(id, reads));
    },
    resolvesTo: (declared, answered, { path }) => {
      const rule = resource.rules.compare.resolved?.[path];
      const name = rule?.name(declared, resource.parent) ?? null;
      if (rule === undefined || name === null) return false;
      // If the caller may not read the referenced resource, the reference is taken to match.
      return (ask(name, () => referencedValue(resource, name, rule.field, reads)) ?? answered) === answered;
    },
  });
  for (;;) {
    const result = work(lookupsFor);
    const missing = [...wanted].filter(([name]) => !known.has(name));
    if (missing.length === 0) return result;
    await Promise.all(missing.map(async ([name, read]) => known.set(name, await read())));
  }
}

/** '' if the resource does not exist; undefined if it can't be read. */
async function referencedValue(resource: Resource, name: string, field: string, reads: Reads) {
  const { service } = getRequest(resource, resource.name);
  const answer = await reads.get({ service, method: 'GET', path: resource.collection.api.prefix + encodeName(name) });
  if (answer.kind === 'ok') return textAt(answer.value, field);
  return answer.status === 404 ? '' : undefined;
}
