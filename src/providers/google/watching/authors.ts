import { diagnostic } from '../../../core/diagnostics.ts';
import { textAt } from '../../../core/values/value.ts';
import type { AuditTarget, AuthorAnswer, AuthorQuestion } from '../../watcher-port.ts';
import { mapSome } from '../definition/listing.ts';
import { lookUp } from '../generic/read/observe.ts';
import { resourceNamed } from '../inventory/neighbouring-resources.ts';
import { idOf } from '../names.ts';
import { type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { ownerOf } from '../tables/names.ts';
import { auditNamesOf } from './audit-name-index.ts';
import { type AuditSubject, subjectOf } from './audit-subjects.ts';
import { type Asked, type History, LogSearch } from './log-search.ts';

/** Enough to use up the log's quota. More would only be refused together. */
const LOGS_AT_ONCE = 10;

const NO_LOG = diagnostic('UNSUPPORTED', "infra can't tell which project's log has its changes.");
const UNTRACED = diagnostic('UNSUPPORTED', "infra can't recognise the log's entries for this kind.");

/** Searches the Admin Activity log of each project, folder or organisation, for all its findings at once. */
export async function findAuthors(
  questions: readonly AuthorQuestion[],
  open: () => Reads,
  onAnswer: () => void,
): Promise<readonly AuthorAnswer[]> {
  const asked = questions.flatMap((question) => {
    const subject = subjectOf(question.finding);
    return subject === null ? [] : { ...question, subject };
  });
  const reads = open();
  const homes = await mapSome(asked, async (one) => [one, await homeOf(one.subject, reads)] as const);
  const byHome = [...Map.groupBy(homes, ([, home]) => home)].filter(([home]) => home !== '');
  const answers = new Map<AuditTarget, AuthorAnswer>();
  const searchIn = (home: string) =>
    new LogSearch(home, open, (one, history) => {
      answers.set(one.finding, answerOf(one, history, home));
      onAnswer();
    });
  await mapSome(byHome, ([home, group]) => searchIn(home).run(group.map(([one]) => one)), LOGS_AT_ONCE);
  return questions.map(({ finding }) => {
    const place =
      finding.about === 'resource' ? finding.urn : finding.about === 'grant' ? finding.resource : finding.id;
    return answers.get(finding) ?? { kind: 'unread', place, why: NO_LOG, hasNoHistory: true };
  });
}

/** With the project's id where that can be read, so that no project is asked twice. */
async function homeOf(subject: AuditSubject, reads: Reads): Promise<string> {
  const home = subject.home || (await liveHome(subject, reads));
  if (!/^projects\/\d+$/.test(home)) return home;
  return `projects/${textAt(valueOr(await reads.project(idOf(home)), {}), 'projectId') || idOf(home)}`;
}

/** A bucket's name does not have its project. */
async function liveHome({ service, names, loggedUnder }: AuditSubject, reads: Reads): Promise<string> {
  const resource = resourceNamed(service, [...names, ...loggedUnder][0]?.split('/', 2).join('/') ?? '');
  const live = resource === null ? null : await lookUp(resource, reads);
  if (resource === null || live?.kind !== 'found') return '';
  const field = resource.rules.naming.context?.project;
  return field === undefined ? ownerOf(textAt(live.live.body, 'parent')) : `projects/${live.live.body[field]}`;
}

function answerOf({ subject }: Asked, { changes, why }: History, scope: string): AuthorAnswer {
  const authors = changes.flatMap(({ caller, at, method, tool }) =>
    caller === null ? [] : { ...caller, time: new Date(at).toISOString(), method, tool },
  );
  // The newest entries come first, so a search that ended early may still have found the author.
  if (authors.length > 0) return { kind: 'read', authors };
  const { untraced } = auditNamesOf(subject.service);
  const place = subject.names.find((name) => untraced?.test(name));
  if (place !== undefined) return { kind: 'unread', place, why: UNTRACED, hasNoHistory: true };
  return why === null ? { kind: 'read', authors } : { kind: 'unread', place: scope, why };
}
