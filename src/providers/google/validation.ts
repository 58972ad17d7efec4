import type { FormatProblem, FormatRule } from '../kit/inputs.ts';

function matches(pattern: RegExp, detail: (value: string) => string): FormatRule {
  return (value) => (pattern.test(value) ? null : { detail: detail(value) });
}

/** Old projects may start with a digit or carry a domain (`example.com:id`), and any project has a number. */
export const projectIdFormat = matches(
  /^(?:[a-z0-9][a-z0-9-]{4,28}[a-z0-9]|[a-z0-9.-]+:[a-z0-9-]+|[0-9]+)$/,
  (value) =>
    `The project id "${value}" must have 6 to 30 lower-case letters, digits and hyphens, start with a letter and not end with a hyphen.`,
);

const RESERVED_WORDS = ['google', 'ssl', 'null', 'undefined'];

/** Why Google creates no project with this id, although an existing project may have it. */
export function whyNotNewProjectId(id: string): string | null {
  if (/^[0-9]+$/.test(id)) return 'it is a number';
  if (id.includes(':')) return 'it has a domain';
  if (/^[0-9]/.test(id)) return 'it starts with a digit';
  const word = RESERVED_WORDS.find((reserved) => id.includes(reserved));
  return word === undefined ? null : `it contains "${word}", a reserved word`;
}

export const newProjectIdFormat: FormatRule = (id) => {
  const why = whyNotNewProjectId(id);
  const detail = `The project "${id}" must exist already. A new project can't have this id: ${why}.`;
  return projectIdFormat(id) ?? (why === null ? null : { detail, isDoubt: true });
};

export const projectNameFormat = matches(
  /^[A-Za-z0-9\-'" !]{4,30}$/,
  (value) =>
    `The project's display name "${value}" must have 4 to 30 letters, digits, spaces, hyphens, quotes or exclamation points.`,
);

export const folderNameFormat: FormatRule = (name) => {
  if (!/^[\p{L}\p{N}](?:[\p{L}\p{N}_\- ]{0,28}[\p{L}\p{N}])?$/u.test(name))
    return {
      detail: `The folder's display name "${name}" must have 3 to 30 letters, digits, spaces, hyphens and underscores, and start and end with a letter or digit.`,
    };
  const detail = `The folder's display name "${name}" is short. Google's reference allows 1 to 30 characters in one place and 3 to 30 in another.`;
  return [...name].length < 3 ? { detail, isDoubt: true } : null;
};

const MISSPELT_PARENT =
  /^(?:\/\/cloudresourcemanager\.googleapis\.com)?\/?(?:(org(?:ani[sz]ation)?s?)|folders?)[/:] ?([0-9]+)\/?$/i;

/** The name meant by a slip such as `organization/1` or `Folders/2`. */
export function meantParent(text: string): string | null {
  const [, organization, number] = MISSPELT_PARENT.exec(text) ?? [];
  return number === undefined ? null : `${organization === undefined ? 'folders' : 'organizations'}/${number}`;
}

export const organizationFormat: FormatRule = (value) => {
  if (/^organizations\/[0-9]+$/.test(value)) return null;
  const meant = meantParent(value);
  return {
    detail: `"${value}" is not an organisation; expected organizations/<number>.`,
    hint: meant?.startsWith('organizations/') ? `Write ${meant}.` : FIND_ORGANIZATION,
  };
};

const FIND_ORGANIZATION = '`gcloud organizations list` shows the number.';

export const billingAccountFormat = matches(
  /^billingAccounts\/[0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6}$/,
  (value) =>
    `"${value}" is not a billing account; expected billingAccounts/XXXXXX-XXXXXX-XXXXXX with upper-case hexadecimal digits.`,
);

export const serviceNameFormat = matches(
  /^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)+$/,
  (value) => `"${value}" is not a service name; expected a DNS name such as run.googleapis.com.`,
);

/** `_withcond_` marks a role in a policy that was read without its conditions. No real role has it. */
export const roleFormat = matches(
  /^(?!.*_withcond_)(roles\/[A-Za-z0-9_.]+|(projects\/[a-z0-9.:-]+|organizations\/[0-9]+)\/roles\/[A-Za-z0-9_.]+)$/,
  (value) =>
    `"${value}" is not a role; expected roles/<name>, projects/<id>/roles/<name> or organizations/<number>/roles/<name>.`,
);

export const parentFormat: FormatRule = (value) => {
  if (/^(organizations|folders)\/[0-9]+$/.test(value)) return null;
  const detail = `"${value}" is not a parent; expected organizations/<number> or folders/<number>.`;
  return { detail, hint: parentHint(value), certain: meantParent(value) !== null };
};

export const folderFormat: FormatRule = (value) => {
  if (/^folders\/[0-9]+$/.test(value)) return null;
  const hint = meantParent(value)?.startsWith('organizations/')
    ? 'For an organisation, use the actions google.cloudresourcemanager.organizations.iam.*.'
    : parentHint(value);
  return {
    detail: `"${value}" is not a folder; expected folders/<number>.`,
    hint,
    certain: meantParent(value) !== null,
  };
};

function parentHint(value: string): string {
  const meant = meantParent(value);
  if (meant !== null) return `Write ${meant}.`;
  const names = value
    .replace(/^folders\/(by-display-name\b)?/, '')
    .split('/')
    .filter((name) => name !== '');
  if (names.length === 0 || /^(organizations|projects|billingAccounts)\/|[.:]/.test(value)) return FIND_ORGANIZATION;
  return `To refer to a folder by its name write folders/by-display-name/${names.join('/')} and add "organization: <number>" to the input, unless guard.require_org pins it.`;
}

const MAX_LABELS = 64;
/** Letters are lower case, or from a script without case. */
const isLabelKey = (key: string) => /^[\p{Ll}\p{Lo}][\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,62}$/u.test(key);
const isLabelValue = (value: string) => /^[\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,63}$/u.test(value);

export function labelProblem(key: string, value: string): FormatProblem | null {
  if (!isLabelKey(key))
    return {
      detail: `The label key "${key}" must have 1 to 63 lower-case letters, digits, hyphens and underscores, and start with a letter.`,
    };
  if (!isLabelValue(value))
    return {
      detail: `The value "${value}" of the label "${key}" must have at most 63 lower-case letters, digits, hyphens and underscores.`,
    };
  return null;
}

export function labelCountProblem(count: number): FormatProblem | null {
  return count > MAX_LABELS ? { detail: `A project has at most ${MAX_LABELS} labels; ${count} are given.` } : null;
}

export function hasWildcard(value: string): boolean {
  return /[*?[\]]/.test(value);
}
