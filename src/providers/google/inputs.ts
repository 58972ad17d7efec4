import { isMap, isUnknown, textAt, type Value, type ValueObject } from '../../core/value.ts';
import {
  booleanField,
  formatProblem,
  type InputField,
  type LinkProblem,
  mapField,
  problem,
  readMembers,
  rejected,
  scalar,
  type TextOptions,
  textField,
} from '../kit/inputs.ts';
import { parentReference } from './hierarchy/folder-path.ts';
import {
  billingAccountFormat,
  folderFormat,
  hasWildcard,
  labelCountProblem,
  labelProblem,
  newProjectIdFormat,
  organizationFormat,
  parentFormat,
  projectIdFormat,
} from './validation.ts';

type Spelling = Pick<TextOptions, 'required' | 'isStatic' | 'format'>;

/** Turns the id `1` into `organizations/1`, and leaves a full name alone. */
export function withCollection(collection: string, text: string): string {
  return text.includes('/') ? text : `${collection}/${text}`;
}

const organization = (options: Spelling): InputField =>
  textField('organization', {
    ...options,
    aliases: ['org_id', 'organization_id'],
    normalize: (text) => withCollection('organizations', text),
    format: organizationFormat,
  });

export const organizationField = organization({ required: true, isStatic: true });

/** Where `folders/by-display-name/` is looked up. */
export const treeField = organization({ isStatic: true });

export const projectIdField = textField('project_id', {
  aliases: ['projectId'],
  required: true,
  isStatic: true,
  format: projectIdFormat,
});

export const newProjectIdField = textField('project_id', {
  aliases: ['projectId'],
  required: true,
  isStatic: true,
  format: newProjectIdFormat,
});

const BILLING_SPELLINGS = ['billingAccount', 'billingAccountName', 'billing_account_name'];

export function billingAccountField(options: Spelling): InputField {
  return textField('billing_account', {
    ...options,
    aliases: BILLING_SPELLINGS,
    normalize: (text) => withCollection('billingAccounts', text),
    format: billingAccountFormat,
  });
}

export const parentField = textField('parent', {
  required: true,
  normalize: parentReference,
  format: (value) => (isFolderPath(value) ? null : parentFormat(value)),
});

export const folderField = textField('folder', {
  aliases: ['folder_id'],
  required: true,
  normalize: parentReference,
  format: (value) => (isFolderPath(value) ? null : folderFormat(value)),
});

function isFolderPath(value: string): boolean {
  return /^folders\/by-display-name\/[^/]+(\/[^/]+)*$/.test(value);
}

export const undeleteField = booleanField('undelete');

/** The map, or single values, may come from another step's result. */
export const labelsField = mapField(
  'labels',
  (labels, path) => {
    const value = Object.fromEntries(
      Object.entries(labels).map(([key, written]) => [key, written === null ? null : (scalar(written) ?? written)]),
    );
    const count = labelCountProblem(Object.keys(labels).length);
    const problems = Object.entries(value).flatMap(([key, text]) => labelProblems(key, text, [...path, key]));
    return { value, problems: count === null ? problems : [formatProblem(path, count), ...problems] };
  },
  false,
);

function labelProblems(key: string, value: Value, path: readonly string[]): readonly LinkProblem[] {
  if (isUnknown(value)) return [];
  if (value === null)
    return [
      problem(
        path,
        `The label "${key}" has no value.`,
        'INVALID_VALUE',
        "Write '' for an empty value, or add | default('') to the template.",
      ),
    ];
  if (typeof value !== 'string') return [problem(path, `The label "${key}" must be text.`)];
  const wrong = labelProblem(key, value);
  return wrong === null ? [] : [formatProblem(path, wrong)];
}

const WAS_FIELDS = [
  textField('display_name', { aliases: ['displayName'], isStatic: true }),
  textField('parent', { normalize: parentReference }),
];

/** The name or place that a folder had when it was last applied. */
export const wasField: InputField = {
  key: 'was',
  aliases: [],
  required: false,
  read: (value, path) => {
    if (isMap(value)) return readMembers(WAS_FIELDS, value, path);
    const old = scalar(value) ?? 'old-name';
    return rejected(
      path,
      '"was" renames or moves an existing folder. It is a map of the former display_name, the former parent, or both.',
      'INVALID_VALUE',
      `Write was: { ${old.includes('/') ? 'parent' : 'display_name'}: ${old} }`,
    );
  },
};

/** A bare number as `parent` is a folder's, unless it is the organisation that the step or its guard names. */
export function withOrganizationAsParent(input: ValueObject, pinned: string | null): ValueObject {
  const named = [treeField.key, ...treeField.aliases].map((key) => scalar(input[key] ?? null));
  const mend = (values: ValueObject): ValueObject => {
    const number = scalar(values['parent'] ?? null)?.trim() ?? '';
    const parent = `organizations/${number}`;
    const isOrganization =
      /^[0-9]+$/.test(number) && [pinned, ...named].some((one) => one === number || one === parent);
    return isOrganization ? { ...values, parent } : values;
  };
  return mend(isMap(input['was']) ? { ...input, was: mend(input['was']) } : input);
}

export function refuseWildcards(keys: readonly string[]): (values: ValueObject) => readonly LinkProblem[] {
  return (values) =>
    keys
      .filter((key) => hasWildcard(textAt(values, key)))
      .map((key) =>
        problem(
          [key],
          `"${key}" is "${textAt(values, key)}", which looks like a pattern. A delete needs the exact name.`,
          'WILDCARD',
        ),
      );
}

/** Drops the undefined members. */
export function present(values: Readonly<Record<string, Value | undefined>>): ValueObject {
  const there: Record<string, Value> = {};
  for (const key in values) {
    const value = values[key];
    if (value !== undefined) there[key] = value;
  }
  return there;
}
