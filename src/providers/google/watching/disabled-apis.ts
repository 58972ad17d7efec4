// Finds the APIs that later reads would lack, so that the first command that a report prints enables those too.
import { GENERIC_KINDS } from '../actions.ts';
import { mapSome, type Survey } from '../definition/listing.ts';
import { kindNames } from '../generic/model/collections.ts';
import { listResources } from '../generic/read/observe.ts';
import { listable, listIn } from '../inventory/generic-finder.ts';
import { isMadeWithoutApi, type RefusedList, refusedList } from '../inventory/refused-lists.ts';
import { type Answer, type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { serviceNames } from '../tables/tables.ts';

/** Two projects that are refused in the name of one show that it is the caller's. */
export const PROJECTS_ASKED = 2;
const IN_PROJECT = /^projects\/\*(\/global|\/locations\/[^/]+)?$/;

/** Tries one list of each API whose resources a project may have, except the APIs of the kinds that were `listed`. */
export async function lackedByResources(
  surveys: readonly Survey[],
  listed: readonly string[],
): Promise<readonly RefusedList[]> {
  const services = serviceNames().filter((service) => !listed.some((kind) => kind.startsWith(`${service}.`)));
  const projects = surveys.flatMap((survey) => survey.projectIds.map((id) => ({ id, survey })));
  const uses = await mapSome(projects, async ({ id, survey }) => {
    const { reads } = survey;
    const [used, usable] = await Promise.all([apisOf(id, reads), apisOf(reads.callersProject, reads)]);
    const mayLack = (api: string) => !usable.has(api) && (used.has(api) || isMadeWithoutApi(api));
    const doubtful = services.filter((service) => mayLack(`${service}.googleapis.com`));
    return doubtful.map((service) => ({ service, place: `projects/${id}`, survey }));
  });
  const asked = [...Map.groupBy(uses.flat(), ({ service }) => service).values()].flatMap((all) =>
    all.slice(0, PROJECTS_ASKED),
  );
  const refused = await mapSome(asked, async ({ service, place, survey }) => {
    const collection = someCollectionOf(service);
    const answer = collection && (await listResources(listIn(collection, place), survey.reads));
    return ifDisabled(service, place, answer, survey);
  });
  return refused.flat();
}

async function apisOf(project: string | null, reads: Reads): Promise<ReadonlyMap<string, unknown>> {
  return project === null ? new Map() : valueOr(await enabledServices(project, reads), new Map());
}

function someCollectionOf(service: string) {
  const kinds = kindNames(service).flatMap((kind) => GENERIC_KINDS.named(kind)?.api ?? []);
  const all = kinds.flatMap(listable).filter(({ parentPattern }) => IN_PROJECT.test(parentPattern));
  return all.find(({ rules }) => rules.changes.knownInDepth) ?? all[0];
}

export function ifDisabled(kind: string | null, place: string, answer: Answer<unknown> | undefined, survey: Survey) {
  return answer?.kind === 'failed' && answer.why.code === 'API_DISABLED'
    ? [refusedList(kind, place, answer, survey)]
    : [];
}
