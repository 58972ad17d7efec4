import { knownLater } from '../../core/values/placeholders.ts';

export const PROJECT_URN = 'google:cloudresourcemanager:project:';

/** The start of the full name of a project, folder, organisation or tag. */
export const HIERARCHY = '//cloudresourcemanager.googleapis.com/';

/** The service that a container belongs to. */
export function containerService(name: string): string {
  return name.startsWith('billingAccounts/') ? 'cloudbilling' : 'cloudresourcemanager';
}

export function projectUrn(projectId: string): string {
  return `${PROJECT_URN}${projectId}`;
}

/** The id in a name: `p` for `projects/p`. */
export function idOf(name: string): string {
  return name.slice(name.indexOf('/') + 1);
}

/** `p`, for a project that is written as `p` or as `projects/p`. */
export function bareProject(project: string): string {
  return project.replace(/^projects\//, '');
}

/** Turns the id `1` into `organizations/1`, and leaves a full name alone. */
export function withCollection(collection: string, text: string): string {
  return text.includes('/') ? text : `${collection}/${text}`;
}

/** The URNs that the log has for a cloud id. */
export type UrnsOf = (id: string) => readonly string[];

/** Turns a project's number into its id, if the log knows it. */
export function projectIdOf(number: string, urnsOf: UrnsOf): string {
  const urns = urnsOf(`projects/${number}`).filter((urn) => urn.startsWith(PROJECT_URN));
  const [id, ...others] = new Set(urns.map((urn) => urn.slice(PROJECT_URN.length)).filter((id) => !/^\d+$/.test(id)));
  // A log that gives one number to several projects can't be trusted on this.
  return id === undefined || others.length > 0 ? number : id;
}

/** Encodes one path segment. A placeholder such as `<resolved>` is only shown, so it stays readable. */
export function segment(text: string): string {
  return /^(<[a-z ]+>|[\w.-]*)$/.test(text) ? text : encodeURIComponent(text).replaceAll('%3A', ':');
}

/** Encodes a name such as `folders/12`, and keeps its slashes. */
export function nameSegments(name: string): string {
  return name.split('/').map(segment).join('/');
}

/** Stand in a planned request for what Google chooses during the apply. Digests cover them. */
export const CHOSEN = { id: knownLater('id'), version: knownLater('version') } as const;

export function hasWildcard(value: string): boolean {
  return /[*?[\]]/.test(value);
}
