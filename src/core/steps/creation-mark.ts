/**
 * A value that tells a resource from an earlier or later resource of the same name: a uid, a numeric id or a creation
 * time. It is written as `<field>=<value>`. No digest covers it.
 */
export type CreationMark = string;

export function creationMark(field: string, value: string): CreationMark {
  return `${field}=${value}`;
}

/** The creation mark for a resource that has none of its own, such as a Cloud SQL database: its container's mark. */
export function markInside(container: CreationMark | undefined): CreationMark | undefined {
  return container && `container.${container}`;
}

/**
 * Whether the two marks prove that the live resource is not the known resource. A missing mark proves nothing, and
 * neither do two marks that come from different fields.
 */
export function isOtherMark(known: CreationMark | undefined, live: CreationMark | undefined): boolean {
  if (known === undefined || live === undefined) return false;
  return known !== live && known.split('=')[0] === live.split('=')[0];
}
