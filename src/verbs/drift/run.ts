// The stages of `infra drift` against the log, for one stack or several.
import { isOpenEdit } from '../../core/documents/open-edits.ts';
import { type DriftReport, hasDangerousEnd, hasDrift, type Written } from '../../core/documents/reports.ts';
import { readSessions, type Sessions } from '../../ownership/cloud-readers.ts';
import { placeNames } from '../../ownership/place-names.ts';
import { findDrift } from '../drift.ts';
import { withOneEnableCommand } from '../watching/disabled-apis.ts';
import { type RunQuery, withoutGrants, withUnownedGrants } from '../watching/grants.ts';
import { refuseUnknown, unlistedStacks, type WatchOptions } from '../watching/owned-report-parts.ts';
import { finishDrift } from './finish.ts';
import { findPublicGrants, withPublicGrants } from './public-grants.ts';
import type { DriftRequest } from './request.ts';
import { type DriftSubjects, findSubjects } from './resources-to-check.ts';
import { withUnallowedGrants, withUnreadAuthority } from './unallowed-grants.ts';

type OfStack = 'stack' | 'authOf' | 'playbook' | 'options';

interface StacksRun extends WatchOptions, Omit<DriftRequest, OfStack> {
  /** For each stack, the rest of its request. */
  readonly toCheck: readonly Pick<DriftRequest, OfStack>[];
  /** Selected, but left out because they don't load. */
  readonly unloadedStacks?: readonly string[];
  /** By URN, the writes since the `known` findings. */
  readonly written: ReadonlyMap<string, Written> | undefined;
}

interface Started {
  readonly request: DriftRequest;
  readonly subjects: Promise<DriftSubjects>;
}

export async function runDrift(run: StacksRun): Promise<DriftReport> {
  const { state, stacks, unloadedStacks = [], grantSearch, written, now } = run;
  const knownWords = new Set<string>();
  const [sessionOf, providers] = [readSessions(), new Set<Parameters<Sessions>[0]>()];
  const sessions: Sessions = (provider) => {
    providers.add(provider);
    return sessionOf(provider);
  };
  const started = run.toCheck.map((own): Started => {
    const request: DriftRequest = { ...run, ...own, ...(stacks && { knownWords }) };
    return { request, subjects: findSubjects(request, sessions) };
  });
  const comparing = Promise.all(
    started.map(async ({ request, subjects }) => {
      const report = await withUnallowedGrants(request, await findDrift(request, sessions, subjects), sessions);
      const dated = written ? withWrites(report, written) : report;
      return { request, report: grantSearch ? dated : withoutGrants(request, withUnreadAuthority(request, dated)) };
    }),
  );
  // Stacks may share a project or a resource, so one search for grants serves them all.
  const query = { all: state.model, now };
  const checks = grantSearch
    ? await withUnownedGrants(await comparing, { ...grantSearch, ...query })
    : withPublicGrants(...(await Promise.all([comparing, searchBeside(started, query, sessions)])));
  const found = await finishDrift(run, checks);
  if (stacks) refuseUnknown(run, (word) => knownWords.has(word));
  const diagnostics = run.completeHints(withOneEnableCommand(found.diagnostics));
  return {
    ...found,
    gaps: [
      ...(run.isOfAllStacks ? unlistedStacks(state.model, [...(stacks ?? []), ...unloadedStacks]) : []),
      ...(found.gaps ?? []),
    ],
    place_names: placeNames(state.model.owned.values(), providers),
    diagnostics: diagnostics.filter((one) => !isOpenEdit(one)),
    editWarnings: diagnostics.filter(isOpenEdit),
  };
}

/** Does not wait for the comparison, so it costs no round trip of its own. */
async function searchBeside(started: readonly Started[], query: Pick<RunQuery, 'all' | 'now'>, sessions: Sessions) {
  const checked = started.map(async ({ request, subjects }) => ({
    request,
    owned: (await subjects).selected.flatMap(({ owned }) => owned ?? []),
  }));
  return findPublicGrants(await Promise.all(checked), query, sessions);
}

/** There is drift, a dangerous finding has ended without an undo, or `--strict` has met a stack that infra.yaml does not list. */
export function hasFindings(report: DriftReport, isStrict: boolean): boolean {
  return (
    hasDrift(report) ||
    hasDangerousEnd(report) ||
    (isStrict && report.gaps?.some(({ reason }) => reason === 'unlisted_stacks') === true)
  );
}

function withWrites(report: DriftReport, written: ReadonlyMap<string, Written>): DriftReport {
  return { ...report, resources: report.resources.map((entry) => ({ ...entry, written: written.get(entry.urn) })) };
}
