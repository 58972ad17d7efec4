// Google keeps the grants of a deleted account as `deleted:<member>?uid=<number>`. They give nobody access.

export function isDeletedMember(member: string): boolean {
  return member.startsWith('deleted:');
}

/** The member that an undelete would restore. */
export function memberBeforeDeletion(member: string): string {
  return member.replace(/^deleted:|\?uid=\w+$/g, '');
}

/** For a finding of which an issue has only the name or the URN. */
export function namesDeletedMember(text: string): boolean {
  return /[ /]deleted:(user|group|serviceAccount|principal):/.test(text);
}
