import type { Diagnostic } from '../../core/diagnostics.ts';
import { UNKNOWN_STATUS } from '../../core/documents/inventory.ts';
import type { FieldRule, InputProblem } from '../../core/steps/resource.ts';
import type { Step } from '../../core/steps/step.ts';
import { type JsonObject, listAt, objectOf, textAt, type ValueObject } from '../../core/values/value.ts';
import type { DangerRules } from '../kit/dangers.ts';
import { type InputField, problem, textField } from '../kit/inputs.ts';
import { descriptionRule, nameRule, zoneRule } from './inputs/formats.ts';
import type { BaseRow } from './yc/answers.ts';

export type Labels = Readonly<Record<string, string>>;

/** Arguments of `yc`. */
export type Words = readonly string[];

/** A live rule of a security group; `content` has the playbook's keys. */
export interface LiveRule {
  readonly id: string;
  readonly content: JsonObject;
}

/** A live resource. All other output of `yc` is discarded. */
export interface Live {
  readonly kind: string;
  readonly id: string;
  readonly folderId: string;
  readonly name: string;
  readonly status: string;
  readonly zoneId: string | null;
  readonly labels: Labels;
  readonly publicAddresses: readonly string[];
  /** The live values of the kind's fields. */
  readonly fields: JsonObject;
  /** Ids of the resources that this one depends on. */
  readonly uses: readonly string[];
  readonly rules: readonly LiveRule[];
  /** The cloud creates and deletes it together with another resource. */
  readonly isBuiltIn: boolean;
  /** Comments for its step in an imported playbook. */
  readonly importNotes: readonly string[];
  /** Why the cloud would refuse to delete it. `isUse`: because another resource uses it. */
  readonly deletionObstacle: { readonly detail: string; readonly isUse: boolean } | null;
}

/** The ways in which a field changes. A refusal continues a sentence that starts with the field's name. */
const CHANGES = {
  'in place': { rule: 'mutable' },
  grow: { rule: 'growing', refusal: 'can grow in place, but not shrink: keep the live value, or make another NOUN' },
  replace: {
    rule: 'fixed',
    refusal: 'can only be changed by replacing the NOUN, and infra replaces nothing as a side effect',
  },
  stop: {
    rule: 'fixed',
    refusal:
      'can only be changed while the machine is stopped, and infra never stops one: change it by hand, or keep the live value',
  },
  interface: {
    rule: 'fixed',
    refusal:
      "is a change of the machine's network interface, which infra does not make: change it by hand (yc compute instance update-network-interface), or keep the live value",
  },
  // `yc` never shows the value, so only the label infra-spec can tell that it changed.
  'create only': { rule: 'identity' },
} as const;

/** The arguments of a create that are not desired fields. */
export interface CreateExtras {
  readonly labels: Labels;
  /** The IP address of the dependency that `isUsedByIp`. */
  readonly publicAddress: string;
  readonly userDataPath: string | null;
}

/** One field of a kind: its input, its `yc` flag, and how it changes. */
export interface Field {
  readonly input: InputField;
  /** Null: an option of the step, which is neither compared nor recorded. */
  readonly change: keyof typeof CHANGES | null;
  /** The flag that takes the value, or a function that gives the arguments. Used only where the field is set. */
  readonly flag?: string | ((value: string, desired: JsonObject) => Words);
  /** For `update`, where it differs from `flag`. */
  readonly updateFlag?: Field['flag'];
  /** The input names a step of that kind, and the desired `field` gets the id of its resource. */
  readonly needs?: { readonly kind: KindDefinition; readonly field: string };
  /** The live value is reported only to steps that set the field. A new field needs this to keep older digests. */
  readonly onlyIfSet?: true;
}

interface Dependency {
  readonly input: string;
  readonly required: boolean;
  readonly kind: KindDefinition;
  readonly field: string;
}

/** An ensure step with the steps that it depends on, by field. */
export interface LinkedStep {
  readonly step: Step;
  readonly values: ValueObject;
  readonly needs: ReadonlyMap<string, LinkedStep>;
}

interface KindTraits {
  /** The kind's name in actions and URNs. */
  readonly kind: string;
  readonly service: string;
  /** The kind's name in messages. */
  readonly noun: string;
  readonly plural: string;
  /** Lower numbers come first. A kind is imported after its dependencies, and deleted before them. */
  readonly order: { readonly inventory: number; readonly import: number; readonly delete: number };
  /** The status in which other resources can use it. */
  readonly readyStatus?: string;
  /** Its dependants are its contents: protecting it protects them. */
  readonly isContainer?: true;
  /** Deleting it destroys data. */
  readonly losesData?: boolean;
  /** Its dangerous values and changes, by field. */
  readonly dangers?: DangerRules;
  /** Its dependants refer to it by its IP address, not by its id. */
  readonly isUsedByIp?: true;
  /** `yc` has no `add-labels` for it, so the whole map is sent. */
  readonly replacesLabels?: true;
  /** Inputs that are given together or not at all. */
  readonly together?: readonly (readonly [string, string])[];
  /** A step needs one of these inputs, unless `resource_id` says that the resource exists. */
  readonly neededToCreate?: readonly string[];
  /** Names its `create only` fields in messages. */
  readonly hiddenNoun?: string;
  /** Items of the input `list` may name another step of this kind. `self` replaces a step's own name. */
  readonly peers?: { readonly list: string; readonly input: string; readonly field: string; readonly self: JsonObject };
  readonly defaults?: (values: ValueObject) => ValueObject;
  /** Checks several inputs against each other. */
  readonly check?: (values: ValueObject) => readonly InputProblem[];
  /** Checks all ensure steps of the kind against each other and against their dependencies. */
  readonly checkLinks?: (steps: readonly LinkedStep[]) => readonly Diagnostic[];
  /** Flags of `create` that combine several fields. They follow the fields' own flags. */
  readonly createFlags?: (desired: JsonObject, extras: CreateExtras) => Words;
  /** Notes that a plan shows with a create. */
  readonly createNotes?: (desired: ValueObject) => readonly Diagnostic[];
  /** A verb with flags, for changes that `update` can't make. Live rules are null in a plan. */
  readonly updateVerb?: (changed: JsonObject, actual: JsonObject, rules: readonly LiveRule[] | null) => Words | null;
  /** Adjusts an imported input. `linked` are the dependency fields that lead to steps. */
  readonly forImport?: (input: JsonObject, linked: readonly string[]) => JsonObject;
  /** In the order of their flags, which is part of a plan's digest. Every kind has `name` as well. */
  readonly fields: readonly Field[];
}

interface KindSpec<Row> extends KindTraits {
  /** The members of `yc`'s JSON that are read. */
  readonly row: { safeParse(value: unknown): { data?: Row | undefined } };
  readonly live: (row: Row) => Partial<Live>;
}

/** A kind with the tables that follow from its fields. */
export interface KindDefinition extends KindTraits {
  readonly dependencies: readonly Dependency[];
  /** Keys of its options, and of its `create only` fields. */
  readonly options: readonly string[];
  readonly hidden: readonly string[];
  readonly changedByHand: readonly string[];
  readonly fieldRules: Readonly<Record<string, FieldRule>>;
  readonly hindrances: Readonly<Record<string, string>>;
  /** Null where the object has another shape. */
  readonly parse: (row: unknown) => Live | null;
}

const NAME: Field = {
  input: textField('name', { required: true, isStatic: true, rule: nameRule }),
  change: 'in place',
  flag: '--name',
  updateFlag: '--new-name',
};

export const DESCRIPTION: Field = {
  input: textField('description', { rule: descriptionRule }),
  change: 'in place',
  flag: '--description',
};

export const ZONE: Field = {
  input: textField('zone_id', { required: true, rule: zoneRule }),
  change: 'replace',
  flag: '--zone',
};

/** The input `<name>_dependency`, which gives the field `<name>_id`. */
export function dependency(
  name: string,
  kind: KindDefinition,
  change: Field['change'],
  { required = true } = {},
): Field {
  const input = textField(`${name}_dependency`, { required, isStatic: true });
  return { input, change, needs: { kind, field: `${name}_id` } };
}

/** The field's key in a desired state. */
export function fieldKey({ input, needs }: Field): string {
  return needs?.field ?? input.key;
}

export function defineKind<Row extends BaseRow>({ row, live, ...traits }: KindSpec<Row>): KindDefinition {
  const fields = [NAME, ...traits.fields];
  const fieldRules: Record<string, FieldRule> = {};
  const hindrances: Record<string, string> = {};
  for (const field of fields) {
    if (field.change === null) continue;
    const change = CHANGES[field.change];
    fieldRules[fieldKey(field)] = change.rule;
    if ('refusal' in change) hindrances[fieldKey(field)] = change.refusal.replace('NOUN', traits.noun);
  }
  return {
    ...traits,
    fields,
    dependencies: fields.flatMap(({ input: { key, required }, needs }) =>
      needs === undefined ? [] : [{ input: key, required, ...needs }],
    ),
    options: fields.filter(({ change }) => change === null).map(fieldKey),
    hidden: fields.filter(({ change }) => change === 'create only').map(fieldKey),
    fieldRules: { ...fieldRules, labels: 'merged' },
    hindrances,
    changedByHand: fields.filter(({ change }) => change === 'stop' || change === 'interface').map(fieldKey),
    parse: (value) => {
      const { data } = row.safeParse(value);
      return data === undefined ? null : liveOf(traits.kind, data, live(data));
    },
  };
}

function liveOf(kind: string, { id, folder_id: folderId, name, labels }: BaseRow, own: Partial<Live>): Live {
  return {
    kind,
    id,
    folderId,
    name,
    labels,
    status: UNKNOWN_STATUS,
    zoneId: null,
    publicAddresses: [],
    uses: [],
    rules: [],
    isBuiltIn: false,
    importNotes: [],
    deletionObstacle: null,
    ...own,
    fields: { name, ...own.fields },
  };
}

/** Checks valid inputs against each other. */
export function checkValues({ together = [], check }: KindDefinition, values: ValueObject): readonly InputProblem[] {
  const unpaired = together
    .filter(([one, other]) => (values[one] === undefined) !== (values[other] === undefined))
    .map(([one, other]) => problem([], `"${one}" and "${other}" are given together or not at all.`, 'MISSING_KEY'));
  return [...unpaired, ...(check?.(values) ?? [])];
}

export function withArticle({ noun }: KindDefinition): string {
  return /^[aeiou]/.test(noun) ? `an ${noun}` : `a ${noun}`;
}

export function canUse(user: KindDefinition, used: KindDefinition): boolean {
  return user === used ? user.peers !== undefined : user.dependencies.some(({ kind }) => kind === used);
}

/** For each item of the kind's `peers` list, the id that it refers to, or the empty text. */
export function peerIds({ peers }: KindDefinition, fields: ValueObject): readonly string[] {
  return peers === undefined ? [] : listAt(fields, peers.list).map((item) => textAt(objectOf(item), peers.field));
}

export function sendsUserData(desired: ValueObject): boolean {
  return 'user_data_sha256' in desired || 'ssh_public_keys' in desired;
}
