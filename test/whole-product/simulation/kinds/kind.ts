import { createHash } from 'node:crypto';
import type { Fields } from '../values.ts';

export const LOOPS = [
  'Google: Writer',
  'Google: SingleWrite',
  'Google: CheckedWrite',
  'Google: IAM',
  'Google: services',
  'Yandex: update',
  'Yandex: child',
] as const;

/** A field that people change, in the playbook or in the console. */
export interface MutableField {
  /** Its path in the step's input. */
  readonly input: string;
  readonly values: readonly unknown[];
  /** Its path in the cloud's resource, if that is another. */
  readonly live?: string;
  /** The cloud's form of a value, if that is another. */
  readonly as?: (value: never) => unknown;
  /** The value that a step declares by leaving the field out. */
  readonly unlessSet?: unknown;
  /** What a new resource gets without the field, in the cloud's form, if that is not zero. The cloud may omit it. */
  readonly usual?: unknown;
  /** The cloud omits its zero too. So only a missing object around the field stands for `usual`. */
  readonly omitsZero?: true;
  /** The cloud returns its zero, and a new resource lacks the field. */
  readonly keepsZero?: true;
  /** The cloud can't change it in place. */
  readonly isFixed?: true;
  /** Somebody in the console can clear it. */
  readonly isOptional?: true;
  /** No playbook declares it. */
  readonly isByHand?: true;
  /** The console sets these in the place of `values`. They may be secrets, so no log can hold them. */
  readonly hiddenValues?: readonly string[];
  /** It is part of a document that may hold secrets, so no log holds a value that the playbook lacks. */
  readonly isInDocument?: true;
}

/** What a kind's input is made from. */
export interface Names {
  readonly name: string;
  /** No other resource of the simulated run has it, so ranges made from it don't overlap. */
  readonly number: number;
  /** The name of a needed resource, by the id of its kind. */
  of(kind: string): string;
  /** The step of a needed resource. */
  step(kind: string): string;
}

export interface Kind {
  /** Letters only. It starts the names of its steps and resources. */
  readonly id: string;
  readonly action: string;
  /** The type of its `Thing`. Null if the cloud shows none. */
  readonly type: string | null;
  readonly loop: (typeof LOOPS)[number];
  readonly input: (names: Names) => Fields;
  /** The ids of the kinds that it needs. */
  readonly needs: readonly string[];
  readonly mutableFields: readonly MutableField[];
  /** It has no name of its own, and is known by that of this needed resource. */
  readonly namedAfter?: string;
  /** Two of it can't exist with the same needs. So it gets needs of its own, and is never renamed. */
  readonly isSole?: true;
  /** It is protected by default. */
  readonly holdsData?: true;
  /** It holds data, but the cloud answers nothing that tells it from a namesake. */
  readonly lacksMark?: true;
  /** The cloud shows when it is in progress, or has failed. */
  readonly showsState?: true;
  /** A new `revision` makes a new one. */
  readonly rotates?: true;
  /** It is a secret version, and has the secret of this needed key. */
  readonly stores?: string;
  /** A key of the step that no read shows, such as `options.x`, with values for it. */
  readonly unseen?: readonly [path: string, ...values: unknown[]];
  /** A field that the cloud keeps, and never returns. Its first value is the plain step's. */
  readonly unreturned?: MutableField;
  /** Its label `team` is a template over this result of its need, so only an apply knows the value. */
  readonly lateResult?: string;
  /** The Yandex folder of all its steps, if a grant or its cluster ties it to one. */
  readonly folder?: string;
  /** Further keys of its steps. */
  readonly keys?: Fields;
}

export type Traits = Partial<Omit<Kind, 'id' | 'action' | 'input'>>;

export function mutable(input: string, ...values: unknown[]): MutableField {
  return { input, values };
}

export function fixed(input: string, ...values: unknown[]): MutableField {
  return { input, values, isFixed: true };
}

/** For a field one of whose values is the cloud's default. */
export function usually(usual: unknown, field: MutableField): MutableField {
  return { ...field, usual };
}

export function byHand(input: string, ...values: unknown[]): MutableField {
  return { input, values, isByHand: true };
}

/** For a field that the cloud has under another path, or in another form. */
export function at(live: string, field: MutableField, as?: MutableField['as']): MutableField {
  return { ...field, live, ...(as && { as }) };
}

export function text(input: string): MutableField {
  return { ...mutable(input, 'first', 'second', 'third'), isOptional: true };
}

export function labels(path = 'labels'): MutableField[] {
  return [text(`${path}.team`), text(`${path}.tier`)];
}

/** Somebody types it into the console, so `infra` learns it only from the cloud. */
export const TYPED_SECRET = 'a-key-that-was-typed-into-the-console';

/** By their environment variables. A plain step has the first. */
export const PASSWORDS = {
  SIMULATED_SECRET: 'a-password-that-only-the-cloud-may-get',
  SECOND_SECRET: 'a-second-password-for-the-cloud',
  THIRD_SECRET: 'a-third-password-for-the-cloud',
};

export function hashOf(password: string): string {
  return createHash('sha256').update(password).digest('hex');
}

const HASHES = new Map(Object.entries(PASSWORDS).map(([name, value]) => [`{{ env.${name} }}`, hashOf(value)]));

export const PASSWORD = at('password_sha256', mutable('password', ...HASHES.keys()), (one: string) => HASHES.get(one));

export const PAYMENTS = 'https://main.example/pay';

/** A declared variable, whose plain step has the value `PAYMENTS`. */
export function variable(input: string): MutableField {
  const hiddenValues = ['spare', 'stranger'].map((host) => `https://${host}.example/${TYPED_SECRET}`);
  return { ...mutable(input, PAYMENTS, `${PAYMENTS}/2`, `${PAYMENTS}/3`), hiddenValues };
}

export const DESCRIPTION = text('description');

/** Whether its input and its resource both have `labels` at the top. */
export function hasLabels({ mutableFields }: Kind): boolean {
  return mutableFields.some((field) => field.input === 'labels.tier' && field.live === undefined);
}

export function livePath({ input, live = input }: MutableField): string {
  return live;
}

export function liveForm({ as }: MutableField, value: unknown): unknown {
  return as === undefined || value === undefined ? value : as(value as never);
}

export function hasVariable({ mutableFields }: Kind): boolean {
  return mutableFields.some(({ hiddenValues }) => hiddenValues !== undefined);
}

/** Of a workload: its variable, and its image or entry point. Each of its steps declares both. */
export function hotfixFields(kind: Kind | undefined): MutableField[] {
  return kind !== undefined && hasVariable(kind) ? kind.mutableFields.filter(({ isOptional }) => !isOptional) : [];
}

/** The path as `replace_on` takes it. */
export function withoutPositions(path: string): string {
  return path.replace(/\.\d+/g, '');
}
