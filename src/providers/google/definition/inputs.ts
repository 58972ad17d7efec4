import { advice, type Hint, harmless } from '../../../core/command-hints.ts';
import type { Code } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { refusedCharacter } from '../../../core/text/characters.ts';
import { display, isMap, isUnknown, textAt, type Value, type ValueObject } from '../../../core/values/value.ts';
import {
  asStatic,
  booleanField,
  type FormatProblem,
  type InputField,
  type InputPath,
  type LinkProblem,
  problem,
  scalar,
  type TextOptions,
  textField,
} from '../../kit/inputs.ts';
import { bareProject, hasWildcard, withCollection } from '../names.ts';

// The inputs that several kinds have. An input of one kind is in that kind's file.

const BY_DISPLAY_NAME = 'folders/by-display-name/';
const FIND_ORGANIZATION = advice`\`${harmless('gcloud organizations list')}\` shows the number.`;

/** A string that is part of the resource's URN, so it must be there before anything runs. */
export function identityField(key: string, options: TextOptions = {}): InputField {
  return textField(key, { required: true, isStatic: true, ...options });
}

export function asOption(field: InputField): InputField {
  return { ...asStatic(field), required: false, isOption: true };
}

export const undeleteField = asOption(booleanField('undelete'));

export const projectIdField = identityField('project_id', { aliases: ['projectId'], format: projectIdFormat });

/** The `project` input, in the form that the generic kinds take. */
export const projectField = identityField('project', {
  aliases: ['project_id'],
  normalize: bareProject,
  format: projectIdFormat,
});

/** Old projects may start with a digit or carry a domain (`example.com:id`), and any project has a number. */
export function projectIdFormat(id: string): FormatProblem | null {
  if (/^(?:[a-z0-9][a-z0-9-]{4,28}[a-z0-9]|[a-z0-9.-]+:[a-z0-9-]+|[0-9]+)$/.test(id)) return null;
  const detail = `The project id "${id}" must have 6 to 30 lower-case letters, digits and hyphens, start with a letter and not end with a hyphen.${refusedCharacter(id, /[a-z0-9-]/)}`;
  return { detail };
}

export function projectIdIn(values: ValueObject): string {
  return textAt(values, 'project_id');
}

export function serviceNameFormat(name: string): FormatProblem | null {
  if (/^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)+$/.test(name)) return null;
  const detail = `"${name}" is not a service name; expected a DNS name such as run.googleapis.com.`;
  const full = fullServiceName(name);
  return full === name ? { detail } : { detail, hint: `Write ${full}.` };
}

/** `run` is short for `run.googleapis.com`. */
export function fullServiceName(name: string): string {
  return /^[a-z][a-z0-9-]*$/.test(name) ? `${name}.googleapis.com` : name;
}

export const BILLING_ACCOUNT = {
  aliases: ['billingAccount', 'billingAccountName', 'billing_account_name'],
  normalize: (text) => withCollection('billingAccounts', text),
  format: (name) => {
    const detail = `"${name}" is not a billing account; expected billingAccounts/XXXXXX-XXXXXX-XXXXXX with upper-case hexadecimal digits.`;
    return /^billingAccounts\/[0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6}$/.test(name) ? null : { detail };
  },
} satisfies TextOptions;

export const organizationField = identityField('organization', {
  aliases: ['org_id', 'organization_id'],
  normalize: (text) => withCollection('organizations', text),
  format: (name) => {
    if (/^organizations\/[0-9]+$/.test(name)) return null;
    const meant = meantParent(name);
    const hint = meant?.startsWith('organizations/') ? `Write ${meant}.` : FIND_ORGANIZATION;
    return { detail: `"${name}" is not an organisation; expected organizations/<number>.`, hint };
  },
});

/** The organisation in which a path of display names is looked up. */
export const treeField = asOption(organizationField);

export const parentField = textField('parent', { required: true, normalize: parentReference, format: parentFormat });

/** Normalises a bare number (a folder), a console URL, and a path such as `A/B`. Other text stays as written. */
export function parentReference(written: string): string {
  const text = written.trim();
  const query = consoleQuery(text);
  if (query?.has('folder')) return `folders/${query.get('folder')}`;
  if (query?.has('organizationId')) return `organizations/${query.get('organizationId')}`;
  if (/^[0-9]+$/.test(text)) return `folders/${text}`;
  const isName = /^(organizations|folders|projects|billingAccounts)\//.test(text) || meantParent(text) !== null;
  return isName || !text.includes('/') || text.includes('://') ? text : `${BY_DISPLAY_NAME}${text}`;
}

/** Like `parentReference`, and takes a project's console URL too. */
export function scopeReference(written: string): string {
  const project = consoleQuery(written.trim())?.get('project') ?? null;
  return project === null ? parentReference(written) : `projects/${project}`;
}

function consoleQuery(text: string): URLSearchParams | null {
  const isConsole = text.startsWith('https://console.cloud.google.com/') && URL.canParse(text);
  return isConsole ? new URL(text).searchParams : null;
}

/** The display names from the organisation down; null for a reference by id. */
export function displayPath(reference: string): readonly string[] | null {
  return reference.startsWith(BY_DISPLAY_NAME) ? reference.slice(BY_DISPLAY_NAME.length).split('/') : null;
}

export function pathOf(names: readonly string[]): string {
  return BY_DISPLAY_NAME + names.join('/');
}

export function parentFormat(name: string): FormatProblem | null {
  if (/^(?:(?:organizations|folders)\/[0-9]+|folders\/by-display-name(?:\/[^/]+)+)$/.test(name)) return null;
  const detail = `"${name}" is not a parent; expected organizations/<number> or folders/<number>.`;
  return { detail, hint: parentHint(name), certain: name === '' || meantParent(name) !== null };
}

function parentHint(name: string): Hint {
  const meant = meantParent(name);
  if (meant !== null) return `Write ${meant}.`;
  const names = name.replace(/^folders\/(by-display-name\b)?/, '').match(/[^/]+/g);
  if (names === null || /^(organizations|projects|billingAccounts)\/|[.:]/.test(name)) return FIND_ORGANIZATION;
  return `To refer to a folder by its name write ${BY_DISPLAY_NAME}${names.join('/')} and add "organization: <number>" to the input, unless guard.require_org pins it.`;
}

const MISSPELT_PARENT =
  /^(?:\/\/cloudresourcemanager\.googleapis\.com)?\/?(?:(org(?:ani[sz]ation)?s?)|folders?)[/:] ?([0-9]+)\/?$/i;

/** The parent that a typo such as `organization/1` or `Folders/2` means. */
export function meantParent(text: string): string | null {
  const [, organization, number] = MISSPELT_PARENT.exec(text) ?? [];
  return number === undefined ? null : `${organization === undefined ? 'folders' : 'organizations'}/${number}`;
}

/** A bare number as `parent` is a folder's, unless it is the organisation that the step or its guard names. */
export function withOrganizationAsParent(input: ValueObject, pinned: string | null): ValueObject {
  const names = () => [pinned, ...[treeField.key, ...treeField.aliases].map((key) => scalar(input[key] ?? null))];
  const mend = (values: ValueObject): ValueObject => {
    const number = scalar(values['parent'] ?? null)?.trim() ?? '';
    const parent = `organizations/${number}`;
    const isOrganization = /^[0-9]+$/.test(number) && names().some((one) => one === number || one === parent);
    return isOrganization ? { ...values, parent } : values;
  };
  return mend(isMap(input['was']) ? { ...input, was: mend(input['was']) } : input);
}

export function refuseWildcards(keys: readonly string[]): (values: ValueObject) => readonly LinkProblem[] {
  return (values) =>
    keys.flatMap((key) => {
      const detail = `"${key}" is "${textAt(values, key)}", which looks like a pattern. A delete needs the exact name.`;
      return hasWildcard(textAt(values, key)) ? problem([key], detail, 'WILDCARD') : [];
    });
}

export type BadList = { readonly problem: InputProblem };

/** The error for a list input whose elements can't be expanded into steps. */
export function badList(path: InputProblem['path'], detail: string, hint: string, code: Code = 'INVALID_VALUE') {
  return { problem: { path, code, detail, hint } };
}

/** Checks one name, or a list of names. */
export function checkNames(value: Value, path: InputPath): BadList | null {
  const items = [value].flat();
  const index = items.findIndex((item) => item === '' || (typeof item === 'object' && !isUnknown(item)));
  const wrong = items[index];
  if (wrong === undefined) return null;
  const detail = `"${path[0]}" has ${JSON.stringify(display(wrong)).slice(0, 60)} where a name is expected.`;
  const hint = Array.isArray(wrong)
    ? 'Join lists with `+` or `| flatten`.'
    : 'Write each name in quotes, or [] for none.';
  return badList(Array.isArray(value) ? [...path, index] : path, detail, hint);
}

/** An element's key in its step's address. An unknown value is named by its reference, so the address never changes. */
export function elementKey(value: Value): string {
  return (isUnknown(value) ? value.template?.text : undefined) ?? String(display(value));
}
