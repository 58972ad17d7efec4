// The URN of a key that Google names ends in a logical id, or else in a digest of the declared fields.

/** Whether a step may have this `logical_id`. */
export function isLogicalId(text: string): boolean {
  return /^[\w.-]+$/.test(text);
}

export function withLogicalId(urnByFields: string | null, id: string | undefined): string | null {
  if (urnByFields === null || id === undefined) return urnByFields;
  return urnByFields.slice(0, urnByFields.lastIndexOf('/') + 1) + id;
}
