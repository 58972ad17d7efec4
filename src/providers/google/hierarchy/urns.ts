import { type JsonObject, textAt } from '../../../core/value.ts';

/** The URNs that the log has for a cloud id. */
export type UrnsOf = (id: string) => readonly string[];

export const PROJECT_URN = 'google:cloudresourcemanager:project:';
const GENERIC_IN_PROJECT = /^google:\w+:[\w.]+:projects\//;
const NUMBER = /^\d+$/;

/** Turns a project number into the id, if the log knows it. */
export function projectIdOf(project: string, urnsOf: UrnsOf): string {
  if (!NUMBER.test(project)) return project;
  const ids = urnsOf(`projects/${project}`).flatMap((urn) =>
    urn.startsWith(PROJECT_URN) ? [urn.slice(PROJECT_URN.length)] : [],
  );
  const [id, ...others] = new Set(ids.filter((name) => !NUMBER.test(name)));
  // A log that gives one number to several projects can't be trusted on this.
  return id === undefined || others.length > 0 ? project : id;
}

/** Turns `projects/<number>` into `projects/<id>`, if the log knows it. */
export function byProjectId(name: string, urnsOf: UrnsOf): string {
  const [, number] = /^projects\/(\d+)$/.exec(name) ?? [];
  return number === undefined ? name : `projects/${projectIdOf(number, urnsOf)}`;
}

/** A URN that names a project, by its number or by its id. */
export interface ProjectUrn {
  readonly before: string;
  readonly project: string;
  readonly isNumber: boolean;
  readonly after: string;
}

/** Splits a URN around the project that follows one of the given prefixes. */
export function projectIn(urn: string, beginnings: readonly string[]): ProjectUrn | null {
  const before = beginnings.find((beginning) => urn.startsWith(beginning)) ?? GENERIC_IN_PROJECT.exec(urn)?.[0];
  const [, project, after] = /^([^/]+)(|\/.*)$/s.exec(urn.slice(before?.length)) ?? [];
  return before === undefined || project === undefined || after === undefined
    ? null
    : { before, project, isNumber: NUMBER.test(project), after };
}

export function projectUrn(projectId: string): string {
  return `${PROJECT_URN}${projectId}`;
}

/** The containers of a resource with a `project_id`. */
export function inProject(_urn: string, desired: JsonObject): readonly string[] {
  return [projectUrn(textAt(desired, 'project_id'))];
}

/** The containers of a resource with a `parent`. No stack owns an organisation. */
export function inParent(_urn: string, desired: JsonObject): readonly string[] {
  return textAt(desired, 'parent').startsWith('folders/') ? [textAt(desired, 'parent')] : [];
}

export const FOLDER_URN = 'google:cloudresourcemanager:folder:';

export function folderUrn(parent: string, displayName: string): string {
  return `${FOLDER_URN}${parent}/${displayName}`;
}

/** The `<parent>/<display name>` of a folder's URN. */
export function folderTail(urn: string): string {
  return urn.slice(FOLDER_URN.length);
}

/** `p` of `projects/p`. */
export function idOf(name: string): string {
  return name.slice(name.indexOf('/') + 1);
}
