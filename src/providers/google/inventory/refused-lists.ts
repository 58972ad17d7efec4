// The lists that Google has refused, as one warning for each cause.

import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList, withLead } from '../../../core/diagnostics.ts';
import type { FailedList } from '../../../core/documents/authors-and-unmanaged.ts';
import { compareText } from '../../../core/graph.ts';
import type { Survey } from '../definition/listing.ts';
import { idOf } from '../names.ts';
import type { FailedRead } from '../read-kit/cached-reads.ts';
import { MADE_WITHOUT_API, SEARCH_NEEDS } from '../services/cloudasset/cloudasset.ts';
import { ownerOf, projectOf } from '../tables/names.ts';
import { consumerOf, deniedPermission } from '../transport/failure-details.ts';
import { enableCommand } from '../transport/gcloud-command.ts';

export interface RefusedList extends Pick<FailedList, 'usedKinds'> {
  /** Null for the search of Cloud Asset Inventory, which stands for all kinds. */
  readonly kind: string | null;
  readonly place: string;
  readonly why: Diagnostic;
  /** Refusals with the same cause have one remedy. */
  readonly cause: string;
  /** The permission that the caller lacks, if Google names it. */
  readonly permission?: string | undefined;
  readonly disabled?: DisabledApi | undefined;
}

interface DisabledApi {
  readonly api: string;
  /** The project that lacks it, as Google names it. */
  readonly consumer: string;
  /** That project's id, where the search knows it. */
  readonly project: string;
  /** Whether that is the caller's own project. A refusal that names the searched project may not tell. */
  readonly isCallers: 'surely' | 'likely' | 'unknown';
}

/** Takes a kind, or the host of its API. */
export function isMadeWithoutApi(kind: string): boolean {
  return MADE_WITHOUT_API.test(kind);
}

export function refusedList(
  kind: string | null,
  place: string,
  { why, refusal }: Pick<FailedRead, 'why' | 'refusal'>,
  { withId, reads }: Pick<Survey, 'withId' | 'reads'>,
): RefusedList {
  const list = { kind, place, why };
  if (refusal === undefined) return { ...list, cause: why.code };
  if (why.code === 'NOT_VISIBLE' || why.code === 'PERMISSION_DENIED') {
    const permission = deniedPermission(refusal);
    if (permission !== undefined) return { ...list, cause: 'a permission', permission };
  }
  const [api, consumer] = [refusal.metadata['service'], consumerOf({ ...refusal, quotaProject: null })];
  if (why.code !== 'API_DISABLED' || api === undefined || consumer === undefined)
    return { ...list, cause: `${why.code} ${refusal.reason}` };
  const project = idOf(withId(`projects/${consumer}`));
  const isOfQuota = kind === null || refusal.concerns === 'quota project';
  const isSure = project === reads.callersProject || (isOfQuota && project !== projectOf(withId(place)));
  const isCallers = isSure ? 'surely' : isOfQuota && reads.callersProject === null ? 'likely' : 'unknown';
  return { ...list, cause: 'an API', disabled: { api, consumer, project, isCallers } };
}

export function refusalWarnings(refused: readonly RefusedList[]): readonly Diagnostic[] {
  const callers = callersProject(refused.flatMap(({ disabled }) => disabled ?? []));
  // An API that only a searched project lacks has no remedy. The report still names its kinds as not searched.
  const told = refused.filter(({ disabled }) => disabled?.isCallers !== 'unknown' || disabled.consumer === callers);
  const sorted = told.toSorted((a, b) => compareText(a.kind ?? '', b.kind ?? '') || compareText(a.place, b.place));
  return [...Map.groupBy(sorted, ({ cause }) => cause).values()].flatMap((group) => {
    const [searches, lists] = [group.filter(({ kind }) => kind === null), group.filter(({ kind }) => kind !== null)];
    const reason = reasonOf(group);
    if (reason === null) return [];
    const kinds = shortList(distinct(lists.map(({ kind }) => kind ?? '')));
    const ofLists = withLead(`The ${kinds} of ${placesOf(lists)} are not listed:`, reason);
    if (searches.length === 0) return ofLists;
    const partial = `Cloud Asset Inventory can't search ${placesOf(searches)}, so only the kinds that infra knows in depth are listed`;
    if (lists.length > 0) return [diagnostic('PARTIAL_SEARCH', `${partial}. The next warning has the cause.`), ofLists];
    const hint = searches[0]?.disabled === undefined ? `The search needs ${SEARCH_NEEDS}.` : reason.hint;
    return diagnostic('PARTIAL_SEARCH', sentence`${partial}: ${reason.detail}`, { hint });
  });
}

/** For refusals by APIs that are off: the command for all that the caller's own project lacks, if there are any. */
export function enablingHint(refused: readonly RefusedList[]) {
  return reasonOf(refused)?.hint ?? null;
}

/** Quotes Google if all refusals have the same words. Several APIs or permissions are only named. */
function reasonOf(group: readonly RefusedList[]): Diagnostic | null {
  const [first] = group;
  if (first === undefined) return null;
  const warning = { severity: 'warning' } as const;
  const disabled = group.flatMap((one) => one.disabled ?? []);
  if (disabled.length > 0) return disabledWarning(disabled, first.why);
  const permissions = distinct(group.flatMap(({ permission }) => permission ?? []));
  if (permissions.length <= 1) return { ...first.why, ...warning };
  const hint = 'Ask for roles with these permissions. roles/viewer and roles/iam.securityReviewer have most.';
  return diagnostic(
    first.why.code === 'NOT_VISIBLE' ? 'NOT_VISIBLE' : 'PERMISSION_DENIED',
    `Google denies ${shortList(permissions)}.`,
    { ...warning, hint },
  );
}

/** As Google names it. A caller has one project, so several that are only likely tell nothing. */
function callersProject(all: readonly DisabledApi[]): string | undefined {
  const which = (how: DisabledApi['isCallers']) =>
    distinct(all.filter(({ isCallers }) => isCallers === how).map(({ consumer }) => consumer)).sort(compareText);
  return which('surely')[0] ?? (which('likely').length === 1 ? which('likely')[0] : undefined);
}

/** Its command is only for the caller's own project. A searched project should not get an API that it does not use. */
function disabledWarning(all: readonly DisabledApi[], first: Diagnostic): Diagnostic {
  const projects = [...Map.groupBy(all, ({ consumer }) => consumer)].map(([consumer, own]) => ({
    consumer,
    id: own.find(({ project }) => project !== consumer)?.project ?? consumer,
    apis: distinct(own.map(({ api }) => api)),
  }));
  const named = callersProject(all);
  const callers = projects.find(({ consumer }) => consumer === named);
  const sentences = [...Map.groupBy(projects, (one) => one === callers).values()].map((some) => {
    const apis = distinct(some.flatMap((one) => one.apis));
    const where = `${some.length === 1 ? 'project' : 'projects'} ${shortList(some.map(({ id }) => id))}`;
    return `${shortList(apis)} ${apis.length === 1 ? 'is' : 'are'} disabled in the ${where}.`;
  });
  const isOne = projects.length === 1 && callers?.apis.length === 1;
  return diagnostic('API_DISABLED', isOne ? first.detail : sentences.join(' '), {
    severity: 'warning',
    hint: callers === undefined ? null : enableCommand(callers.apis, callers.consumer, callers.id),
  });
}

function placesOf(lists: readonly RefusedList[]): string {
  const [first = '', ...others] = distinct(lists.map(({ place, disabled }) => (disabled && ownerOf(place)) || place));
  return others.length === 0 ? first : `${first} and ${others.length} more`;
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)];
}
