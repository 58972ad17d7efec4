/**
 * Tells a resource from an earlier or later one of its name: a uid, a numeric id or a creation time. It is written
 * `<field>=<value>`, and enters no digest.
 */
export type CreationMark = string;

export function creationMark(field: string, value: string): CreationMark {
  return `${field}=${value}`;
}

/** Contents without a mark of their own, such as a Cloud SQL database, go by their container's. */
export function markInside(container: CreationMark | undefined): CreationMark | undefined {
  return container && `container.${container}`;
}

/** Whether the marks prove two resources. A missing mark proves nothing, and neither do marks from different fields. */
export function isOtherMark(known: CreationMark | undefined, live: CreationMark | undefined): boolean {
  if (known === undefined || live === undefined) return false;
  return known !== live && known.split('=')[0] === live.split('=')[0];
}
