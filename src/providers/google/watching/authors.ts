import { diagnostic } from '../../../core/diagnostics.ts';
import type { Author } from '../../../core/documents/watching.ts';
import { groupBy } from '../../../core/graph.ts';
import { textAt } from '../../../core/values/value.ts';
import type { AuthorAnswer, AuthorQuestion } from '../../watcher.ts';
import { mapSome } from '../definition/listing.ts';
import { lookUp } from '../generic/read/observe.ts';
import { resourceNamed } from '../inventory/surroundings.ts';
import { idOf } from '../names.ts';
import { type Reads, valueOr } from '../reads/reads.ts';
import { readActivity, type Wanted } from '../services/logging/activity-log.ts';
import { lastId, ownerOf } from '../tables/names.ts';
import { explains, joinOperations, type Logged, readEntry } from './audit-entries.ts';
import { auditNamesOf } from './services.ts';
import { type Subject, subjectOf } from './subjects.ts';

interface Asked extends AuthorQuestion {
  readonly subject: Subject;
}

const NO_LOG = diagnostic('UNSUPPORTED', "infra can't tell which project's log has its changes.");
const UNTRACED = diagnostic('UNSUPPORTED', "infra can't recognise the log's entries for this kind.");

/** Asks the Admin Activity log of each project, folder or organisation once. */
export async function findAuthors(
  questions: readonly AuthorQuestion[],
  open: () => Reads,
): Promise<readonly AuthorAnswer[]> {
  const asked = questions.flatMap((question) => {
    const subject = subjectOf(question.finding);
    return subject === null ? [] : { ...question, subject };
  });
  const reads = open();
  const homes = await mapSome(asked, async (one) => [one, await homeOf(one.subject, reads)] as const);
  const byHome = [...groupBy(homes, ([, home]) => home)].filter(([home]) => home !== '');
  const answered = await mapSome(byHome, ([home, group]) =>
    askLog(
      home,
      group.map(([one]) => one),
      open,
    ),
  );
  const answers = new Map(answered.flat());
  return questions.map(({ finding }) => {
    const place =
      finding.about === 'resource' ? finding.urn : finding.about === 'grant' ? finding.resource : finding.id;
    return answers.get(finding) ?? { kind: 'unread', place, why: NO_LOG, hasNoHistory: true };
  });
}

/** With the project's id where that can be read, so that no project is asked twice. */
async function homeOf(subject: Subject, reads: Reads): Promise<string> {
  const home = subject.home || (await liveHome(subject, reads));
  if (!/^projects\/\d+$/.test(home)) return home;
  return `projects/${textAt(valueOr(await reads.project(idOf(home)), {}), 'projectId') || idOf(home)}`;
}

/** A bucket's name does not have its project. */
async function liveHome({ service, names, loggedUnder }: Subject, reads: Reads): Promise<string> {
  const resource = resourceNamed(service, [...names, ...loggedUnder][0]?.split('/', 2).join('/') ?? '');
  const live = resource === null ? null : await lookUp(resource, reads);
  if (resource === null || live?.kind !== 'found') return '';
  const field = resource.rules.naming.context?.project;
  return field === undefined ? ownerOf(textAt(live.live.body, 'parent')) : `projects/${live.live.body[field]}`;
}

async function askLog(scope: string, asked: readonly Asked[], open: () => Reads) {
  const times = asked.map(({ since }) => since);
  const since = times.reduce((a, b) => (a === null || b === null ? null : Math.min(a, b)));
  const wanted = [...groupBy(asked, ({ subject }) => subject.service)].map(([service, group]) =>
    wantedOf(service, group),
  );
  const entries: Logged[] = [];
  const why = await readActivity({ scope, since, wanted }, open, (entry) => {
    const logged = readEntry(entry, scope);
    if (logged !== null) entries.push(logged);
  });
  const changes = groupBy(joinOperations(entries), ({ service }) => service);
  return asked.map((one): readonly [AuthorQuestion['finding'], AuthorAnswer] => {
    const authors = authorsOf(one, changes.get(one.subject.service) ?? []);
    const { untraced } = auditNamesOf(one.subject.service);
    const place = one.subject.names.find((name) => untraced?.test(name));
    if (authors.length === 0 && place !== undefined)
      return [one.finding, { kind: 'unread', place, why: UNTRACED, hasNoHistory: true }];
    // The newest entries come first, so a search that ended early may still have found the author.
    const isUnread = why !== null && authors.length === 0;
    return [one.finding, isUnread ? { kind: 'unread', place: scope, why } : { kind: 'read', authors }];
  });
}

function wantedOf(service: string, asked: readonly Asked[]): Wanted {
  const { loggedAs = service, logsIds = false, harmlessMethods = [] } = auditNamesOf(service);
  const names = asked.flatMap(({ subject }) => [...subject.names, ...subject.loggedUnder]);
  const isNarrow = logsIds && names.every((name) => name !== ownerOf(name));
  const texts = isNarrow ? [...new Set(names.map(lastId))] : [];
  return { serviceName: `${loggedAs}.googleapis.com`, nameHas: texts, exceptMethods: harmlessMethods };
}

function authorsOf({ subject, since }: Asked, changes: readonly Logged[]): readonly Author[] {
  return changes
    .filter((change) => (since === null || change.at > since) && explains(change, subject))
    .flatMap(({ caller, at, method, tool }) =>
      caller === null ? [] : { ...caller, time: new Date(at).toISOString(), method, tool },
    );
}
