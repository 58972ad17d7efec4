import type { UnmanagedField } from '../../core/changes/change.ts';
import { type Code, type Diagnostic, detailText, diagnostic, shortList } from '../../core/diagnostics.ts';
import {
  type Author,
  type Authored,
  type Known,
  newestAuthors,
  type UnmanagedEntry,
} from '../../core/documents/authors-and-unmanaged.ts';
import type { DriftEntry, DriftReport, OrphansReport, UncoveredGrant } from '../../core/documents/reports.ts';
import type { OpenChange } from '../../core/log/facts.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { displayObject, jsonEquals } from '../../core/values/value.ts';
import { type OpenedReader, openReader, unknownKind } from '../../ownership/cloud-readers.ts';
import { Ownership } from '../../ownership/identity/resource-index.ts';
import { declaredResources } from '../../plan/decide/read-without-planning.ts';
import { withEarlyReads } from '../../plan/decide/resolve-identities.ts';
import type { AuthorAnswer, AuthorQuestion, Watcher } from '../../providers/watcher-port.ts';
import type { CheckRequest, DriftRequest } from '../drift/request.ts';
import type { ClaimsRequest } from './owned-report-parts.ts';

/** No role helps a search that ended for one of these causes. */
const NOT_OF_ACCESS: readonly string[] = [
  'API_DISABLED',
  'INCOMPLETE_INVENTORY',
  'THROTTLED',
  'TIMEOUT',
] satisfies Code[];

/** A state does not say when it was written, so `--who` looks back this far. */
export const HISTORY_MS = 30 * 24 * 60 * 60 * 1000;

/** Is told by how much the number of findings that wait for an author has changed. */
type OnWaiting = (change: number) => void;

/** A query for a change's author, and the provider to send it to. */
export interface Inquiry extends AuthorQuestion {
  readonly reader: Promise<OpenedReader>;
}

type Inquiries = ReadonlyMap<Authored, Inquiry>;

/** `drift --who`: adds the authors to each changed, missing or untracked resource, and to each grant. */
export async function withDriftAuthors(
  request: CheckRequest | DriftRequest,
  report: DriftReport,
  onWaiting: OnWaiting,
): Promise<DriftReport> {
  const ownership = new Ownership(request.catalogues, request.state.model);
  const untracked = report.resources.some(({ drift, known }) => drift === 'untracked' && !known);
  const declared =
    'playbook' in request && request.playbook !== null && untracked
      ? declaredResources(request, ownership, await withEarlyReads(request, ownership, request.playbook))
      : [];
  const inquiryOf = ({
    urn,
    stack,
    drift,
    desired,
    fields,
    leaves = [],
    unmanaged_fields,
    hasOnlyOpenEdits,
  }: DriftEntry): Inquiry | null => {
    if (drift === 'missing' || (drift === 'modified' && !hasOnlyOpenEdits) || unmanaged_fields.length > 0)
      return aboutOwned(request, ownership, urn, [...fields.map((path) => ({ path })), ...leaves, ...unmanaged_fields]);
    if (drift !== 'untracked') return null;
    const { item } =
      declared.find((one) => one.urn === urn || jsonEquals(displayObject(one.item.declaration.desired), desired)) ?? {};
    if (item === undefined) return null;
    const finding = {
      about: 'resource',
      resourceType: item.spec.resourceType,
      urn,
      lastDesired: desired,
      resourceId: null,
    } as const;
    return { finding, since: null, reader: openReader(request, stack, item.declaration, item.step) };
  };
  const { authored, warnings } = await ask(
    new Map([...inquiries(report.resources, inquiryOf), ...aboutGrants(request, report.grants ?? [])]),
    onWaiting,
  );
  return {
    ...report,
    resources: report.resources.map(authored),
    grants: report.grants?.map(authored),
    diagnostics: [...report.diagnostics, ...warnings],
  };
}

/** Identifies an unmanaged resource. It stays the same when a report marks the entry. */
export function inquiryKey({ urn, kind, name, cloudId }: UnmanagedEntry): string {
  return JSON.stringify([urn, kind, name, cloudId]);
}

/** `orphans --who`. `ofUnmanaged` comes from the search, by `inquiryKey`. */
export async function withOrphanAuthors(
  request: ClaimsRequest,
  report: OrphansReport,
  ofUnmanaged: ReadonlyMap<string, Inquiry>,
  onWaiting: OnWaiting,
): Promise<OrphansReport> {
  const ownership = new Ownership(request.catalogues, request.state.model);
  const { unmanaged } = report;
  const resources = unmanaged?.resources ?? [];
  const inquiryOf = (one: UnmanagedEntry) => ofUnmanaged.get(inquiryKey(one)) ?? null;
  const ofOrphans = inquiries(report.orphans, ({ urn }) => aboutOwned(request, ownership, urn));
  const { authored, warnings } = await ask(
    new Map([
      ...ofOrphans,
      ...aboutGrants(request, report.grants),
      ...inquiries(resources, inquiryOf),
      ...resources.flatMap((one) => [...aboutNewGrants(one, inquiryOf(one))]),
    ]),
    onWaiting,
  );
  const withAuthors = (one: UnmanagedEntry) => ({ ...authored(one), dangers: one.dangers?.map(authored) });
  return {
    ...report,
    orphans: report.orphans.map(authored),
    grants: report.grants.map(authored),
    unmanaged: unmanaged && { ...unmanaged, resources: resources.map(withAuthors) },
    diagnostics: [...report.diagnostics, ...warnings],
  };
}

/** The inquiries about the grants that a known resource has gained. Their authors need not be its own. */
function aboutNewGrants({ dangers = [], knownDangers }: UnmanagedEntry, ofResource: Inquiry | null): Inquiries {
  if (knownDangers === undefined || ofResource === null) return new Map();
  const added = dangers.filter((danger) => !knownDangers.includes(danger));
  return inquiries(added, ({ grant }) => (grant ? { ...ofResource, finding: { about: 'grant', ...grant } } : null));
}

/** The inquiry for each new finding. A known one costs no search. */
function inquiries<T extends Authored & Known>(
  findings: readonly T[],
  inquiryOf: (finding: T) => Inquiry | null,
): Inquiries {
  return new Map(
    findings.flatMap((finding) => {
      const inquiry = finding.known ? null : inquiryOf(finding);
      return inquiry === null ? [] : [[finding, inquiry] as const];
    }),
  );
}

/** The time after the last fact, and the earlier times in which the changes that it left open were made. */
function timesOf(lastFact: number | null, open: readonly OpenChange[]): Pick<Inquiry, 'since' | 'counts'> {
  if (lastFact === null || open.length === 0) return { since: lastFact };
  const isWithin = (time: number, { after, until }: OpenChange) => time > (after ?? 0) && time <= (until ?? lastFact);
  return {
    since: Math.min(lastFact, ...open.map(({ after }) => Math.max(0, Number(after) || 0))),
    counts: (time) => time > lastFact || open.some((change) => isWithin(time, change)),
  };
}

function aboutOwned(
  request: ClaimsRequest,
  ownership: Ownership,
  urn: string,
  differing: readonly Pick<UnmanagedField, 'path' | 'of'>[] = [],
): Inquiry | null {
  const owned = ownership.entryOf(urn);
  if (owned === null) return null;
  const declaration = ownership.declarationOf(owned);
  const reader = declaration && openReader(request, owned.stack, declaration);
  const open =
    owned.memory?.open_changes?.filter(({ path }) => differing.some((one) => isAtOrBelow(one.path, path))) ?? [];
  return {
    finding: {
      about: 'resource',
      ...owned,
      inheritsFrom: differing.flatMap(({ of }) => of ?? []),
      paths: differing.map(({ path }) => path),
    },
    ...timesOf(request.state.marks?.get(owned.urn)?.decidedAt ?? request.historySince ?? null, open),
    reader: reader ?? Promise.resolve({ kind: 'unusable', why: unknownKind(urn) }),
  };
}

function aboutGrants(request: ClaimsRequest, grants: readonly UncoveredGrant[]): Inquiries {
  return inquiries(grants, ({ urn, stack, holder, resource, role, member, settings: scope }) => {
    const provider = urn.slice(0, urn.indexOf(':'));
    const { auth, endpoint, settings = null } = request.authOf(stack, provider);
    const reader = request.readers.open({
      provider,
      auth,
      endpoint,
      settings: scope ? { ...settings, ...scope } : settings,
    });
    // No fact of the resource accepts a grant on it, so a later apply must not hide the author.
    const since = request.state.marks?.get(holder ?? '')?.ownedSince ?? request.historySince ?? null;
    return { finding: { about: 'grant', resource, role, member }, since, reader };
  });
}

/** Sends all questions for one provider at once, so that it can share its queries. */
async function ask(asked: Inquiries, onWaiting: OnWaiting) {
  let waiting = asked.size;
  const onAnswer = () => {
    waiting -= 1;
    onWaiting(-1);
  };
  onWaiting(waiting);
  const opened = await Promise.all(
    [...asked].map(async ([subject, inquiry]) => {
      const reader = await inquiry.reader;
      return { subject, inquiry, watcher: reader.kind === 'open' ? reader.provider.watcher : undefined, reader };
    }),
  );
  const groups = [...Map.groupBy(opened, ({ watcher }) => watcher)].map(async ([watcher, group]) => {
    const answers = await watcher?.findAuthors(
      group.map(({ inquiry }) => inquiry),
      onAnswer,
    );
    return group.map(({ subject, inquiry, reader }, at) => ({
      subject,
      inquiry,
      watcher,
      answer: answers?.[at] ?? unasked(inquiry, reader),
    }));
  });
  const answered = (await Promise.all(groups)).flat();
  onWaiting(-waiting);
  const authors = new Map(
    answered.map(({ subject, inquiry, answer }) => [subject, authorsOf(subject, inquiry, answer)]),
  );
  return {
    authored: <T extends Authored>(finding: T): T =>
      authors.has(finding) ? { ...finding, changed_by: authors.get(finding) } : finding,
    warnings: unreadWarning(answered),
  };
}

function unasked({ finding }: Inquiry, reader: OpenedReader): AuthorAnswer {
  const place = finding.about === 'resource' ? finding.urn : 'the cloud';
  const why = reader.kind === 'unusable' ? reader.why : diagnostic('UNSUPPORTED', 'This cloud keeps no history.');
  return { kind: 'unread', place, why };
}

/** The finding's authors: those of the answer, and those that it had in the last report. */
function authorsOf(
  { changed_by: earlier }: Authored,
  { counts }: Inquiry,
  answer: AuthorAnswer,
): readonly Author[] | null {
  if (answer.kind === 'unread') return earlier ?? null;
  return newestAuthors(
    answer.authors.filter(({ time }) => counts?.(Date.parse(time)) ?? true),
    earlier ?? [],
  );
}

/** One warning, however many logs can't be read. It gives the first failure, and each kind that has no history. */
function unreadWarning(
  answered: readonly { readonly watcher: Watcher | undefined; readonly answer: AuthorAnswer }[],
): readonly Diagnostic[] {
  const unread = answered.flatMap(({ watcher, answer }) =>
    answer.kind === 'unread'
      ? {
          ...answer,
          role: answer.hasNoHistory || NOT_OF_ACCESS.includes(answer.why.code) ? undefined : watcher?.historyRole,
        }
      : [],
  );
  const failed = unread.find(({ hasNoHistory }) => !hasNoHistory);
  const causes = [...(failed === undefined ? [] : [failed]), ...unread.filter(({ hasNoHistory }) => hasNoHistory)];
  const [first] = causes;
  if (first === undefined) return [];
  const reasons = [...new Set(causes.map(({ why }) => detailText(why)))].join(' ');
  const places = shortList([...new Set(unread.map(({ place }) => place))]);
  const roles = [...new Set(unread.flatMap(({ role }) => role ?? []))].join(' or ');
  const needs = roles === '' ? '' : `, which takes the role ${roles}`;
  return [
    diagnostic('AUTHORS_UNREAD', `infra can't read the history of ${places}${needs}: ${reasons}`, {
      hint: first.why.hint,
    }),
  ];
}
