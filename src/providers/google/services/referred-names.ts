// The names behind the references that are no plain paths. Each function is a `nameIn` of the table of references.

import { lastId } from '../../../core/text/last-part.ts';
import { projectOf, relativeName } from '../tables/names.ts';

/** Default accounts and service agents are Google's own, and appear when they are first needed. */
const OWN_ACCOUNT = /^(?!service-(?:org-|folder-)?\d+@)[a-z][\w-]*@(?!gcp-sa-)([\w-]+)\.iam\.gserviceaccount\.com$/;

/** For a member of a policy, or a bare e-mail address. */
export function memberName(member: string): string | null {
  const [email, project] = OWN_ACCOUNT.exec(member.replace(/^serviceAccount:/, '').toLowerCase()) ?? [];
  return email === undefined ? null : `projects/${project}/serviceAccounts/${email}`;
}

/** For an account's id, address or name. */
export function accountName(value: string, own: string): string | null {
  const isId = /^[\w-]+$/.test(value) && value !== 'default';
  return memberName(isId ? `${value}@${projectOf(own)}.iam.gserviceaccount.com` : lastId(value));
}

export function customRoleName(role: string): string | null {
  return /^(?:projects|organizations)\//.test(role) ? role : null;
}

export function bucketName(url: string): string | null {
  const bucket = /^(?:gs:\/\/|storage\.googleapis\.com\/)([\w.-]+)(?:\/|$)/.exec(url)?.[1];
  return bucket === undefined ? null : `b/${bucket}`;
}

/** A log sink's destination starts with a bare host. */
export function destinationName(destination: string): string {
  return bucketName(destination) ?? relativeName(destination).replace(/^\w+\.googleapis\.com\//, '');
}

/** The secret or key of a version. The version itself may be an alias, or come with a pending step. */
export function withoutVersion(name: string): string {
  return relativeName(name).replace(/\/(?:versions|cryptoKeyVersions)\/[^/]+$/, '');
}
