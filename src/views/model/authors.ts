import { type Author, type Authored, distinctAuthors } from '../../core/documents/authors-and-unmanaged.ts';
import { count, escapeText } from '../text.ts';
import { type EntryDetail, fieldDetail } from './details.ts';
import { type PlaceNames, titledWords } from './place-names.ts';

const TOOLS: Readonly<Record<NonNullable<Author['tool']>, string>> = {
  console: ' in the console',
  gcloud: ' with gcloud',
  Terraform: ' with Terraform',
  Google: " by Google's automation",
  infra: ' with infra',
};

const SINCE = {
  fact: ' since infra last applied or recorded it',
  owned: ' since the stack has owned the resource',
  month: ' in the last 30 days',
  ever: '',
};

const UNREAD = fieldDetail('by whom is unknown', "the cloud's log can't be read");
const unlogged = (since: string) => `the cloud's log has no change of it${since}`;

/** The details of a finding without an author, each with the sentence for many such findings. */
export const ABSENT_AUTHORS = [
  {
    cause: 'unread',
    detail: UNREAD,
    ofMany: (total: number) => `The authors of ${total} findings are unknown: the cloud's log can't be read.`,
  },
  ...Object.values(SINCE).map((since) => ({
    cause: 'unlogged',
    detail: unlogged(since),
    ofMany: (total: number) => `For each of ${total} findings without an author, ${unlogged(since)}.`,
  })),
];

const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/**
 * `by ann@acme.example in the console, 2 hours ago`, a line for each change. Escaped. Empty without `--who`.
 * `since`: only the changes after the resource's last fact were asked for, or those while its stack has owned it.
 * Beside Terraform's states, which have no times, it is a `month`.
 */
export function authorTexts(
  { changed_by }: Authored,
  now: number,
  since: keyof typeof SINCE,
  places?: PlaceNames,
): readonly EntryDetail[] {
  if (changed_by === undefined) return [];
  if (changed_by === null) return [UNREAD];
  if (changed_by.length === 0) return [unlogged(SINCE[since])];
  // Terraform's last write tells how old the state is. Its earlier ones explain no finding.
  const [last, ...earlier] = changed_by.filter(({ tool }) => since === 'month' && tool === 'Terraform');
  const shown = changed_by.filter((author) => !earlier.includes(author));
  return shown.map((author) => {
    const mark = author === last ? ", Terraform's own write" : '';
    const how = author.method === '' ? '' : ` (${author.method})${mark}`;
    return escapeText(byWhom(author, now, places) + how);
  });
}

export function briefAuthor({ changed_by }: Authored): string {
  const authors = distinctAuthors(changed_by ?? []).map(({ who }) => escapeText(who));
  return authors.length === 0 ? '' : `by ${authors.join(', ')}`;
}

/** Continues a danger's line. The cloud's log does not say which of several people changed which field. */
export function lastAuthorText({ changed_by }: Authored, now: number, places?: PlaceNames): string {
  const [newest, ...earlier] = changed_by ?? [];
  if (newest === undefined) return '';
  const others = [...new Set(earlier.map(({ who }) => who))].filter((who) => who !== newest.who);
  return escapeText(
    `; changed ${byWhom(newest, now, places)}${others.length === 0 ? '' : `, and earlier by ${others.map((who) => titledWords([who], String, places)).join(', ')}`}`,
  );
}

function byWhom({ who, via, tool, time }: Author, now: number, places: PlaceNames): string {
  const actor = titledWords(via === null ? [who] : [who, 'as', via], String, places);
  return `by ${actor}${tool === null ? '' : TOOLS[tool]}, ${ago(now - Date.parse(time))}`;
}

function ago(ms: number): string {
  const [unit, length] = UNITS.find(([, one]) => ms >= one) ?? [];
  return unit === undefined || length === undefined ? 'just now' : `${count(Math.floor(ms / length), unit)} ago`;
}
