import { ApiError, fieldIssue, invalidArgument } from '../wire/errors.ts';

const RESTRICTED_WORDS = ['google', 'ssl', 'null', 'undefined'];
const MOST_LABELS = 64;

export function checkProjectId(projectId: string): void {
  const issue = (text: string) => fieldIssue('project_id', `project_id ${text}`);
  if (projectId.length < 6) throw issue('must be at least 6 characters long');
  if (projectId.length > 30) throw issue('must be at most 30 characters long');
  if (!/^[a-z][a-z0-9-]*[a-z0-9]$/.test(projectId)) {
    throw issue(
      'must start with a lowercase letter, followed by lowercase letters, digits or hyphens, and must not end with a hyphen',
    );
  }
  if (RESTRICTED_WORDS.some((word) => projectId.includes(word))) throw issue('contains a restricted word');
}

export function checkProjectName(displayName: string): void {
  const issue = (text: string) => fieldIssue('display_name', `project display name ${text}`);
  if (displayName.length < 4) throw issue('must be at least 4 characters');
  if (displayName.length > 30) throw issue('must be at most 30 characters');
  if (!/^[A-Za-z0-9\-'" !]+$/.test(displayName)) throw issue('contains invalid characters');
}

/** 1 to 30 letters, digits, spaces, hyphens and underscores, with a letter or digit at both ends. */
export function checkFolderName(displayName = ''): string {
  if (!/^[\p{L}\p{N}]([\p{L}\p{N}_\- ]{0,28}[\p{L}\p{N}])?$/u.test(displayName)) {
    throw invalidArgument('Request contains an invalid argument.', {
      '@type': 'type.googleapis.com/google.rpc.DebugInfo',
      detail: `[ORIGINAL ERROR] generic::invalid_argument: invalid folder display name: "${displayName}"`,
    });
  }
  return displayName;
}

export function checkLabels(labels: Readonly<Record<string, string>>): void {
  const entries = Object.entries(labels);
  if (entries.length > MOST_LABELS) throw fieldIssue('labels', `at most ${MOST_LABELS} labels are allowed`);
  for (const [key, value] of entries) {
    if (!/^[\p{Ll}\p{Lo}][\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,62}$/u.test(key))
      throw fieldIssue('labels', `label key "${key}" is invalid`);
    if (!/^[\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,63}$/u.test(value))
      throw fieldIssue('labels', `label value "${value}" is invalid`);
  }
}

export function checkParent(parent = ''): string {
  if (!/^(organizations|folders)\/\d+$/.test(parent)) {
    throw fieldIssue('parent', 'parent must be of the form organizations/{number} or folders/{number}');
  }
  return parent;
}

/** Checks the id of a folder or organisation in a path. */
export function checkNumber(id: string): void {
  if (!/^\d{1,19}$/.test(id)) throw invalidArgument();
}

/** Undefined if the caller sent no mask. */
export function parseUpdateMask(mask: string | undefined, allowed: readonly string[]): ReadonlySet<string> | undefined {
  if (mask === undefined || mask === '') return undefined;
  if (mask === '*') return new Set(allowed);
  const fields = mask
    .split(',')
    .map((field) => field.trim().replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()));
  const unknown = fields.find((field) => !allowed.includes(field));
  if (unknown !== undefined) throw invalidArgument(`Invalid update mask: field ${unknown} cannot be updated.`);
  return new Set(fields);
}

/** Throws a 409 if the caller's etag is out of date. */
export function checkResourceEtag(sent: string | undefined, current: string): void {
  if (!sent || sent === current) return;
  const message = 'There were concurrent changes to the resource. Please retry the whole read-modify-write.';
  throw new ApiError('ABORTED', message);
}
