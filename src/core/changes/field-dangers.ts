import type { Json } from '../values/value.ts';

/**
 * The kinds of danger that a field can have. The names must not change: JSON output, SARIF and policies rely on them.
 */
export type FieldDangerKind =
  'data-loss' | 'public-access' | 'stopped-workload' | 'protection-off' | 'data-expiry' | 'role-gained' | 'role-lost';

/** A danger in words, with the parts that a short report needs. They are not yet escaped for output. */
export interface DangerWords {
  readonly text: string;
  /** The field with which the text starts. The rest says what happens to its value. */
  readonly subject?: string | undefined;
  /** A plan's wording in place of a text whose values are too long for a line. */
  readonly gist?: string | undefined;
  /** The same values in fewer words, for a plan that people read. */
  readonly inShort?: string | undefined;
  /** The other fields that the text tells of, such as the ports of an open range. */
  readonly furtherPaths?: readonly string[];
  /** The top-level fields whose edits cause it, unless that is its own field alone. Only for a plan that people read. */
  readonly causes?: readonly string[];
}

/** `ofField('sourceRanges', 'gains "0.0.0.0/0"')`. */
export function ofField(subject: string, news: string): DangerWords {
  return { text: `${subject} ${news}`, subject };
}

/** A dangerous change of one field, as the rules of the resource's kind describe it. */
export interface FieldDanger extends DangerWords {
  readonly kind: FieldDangerKind;
  /** The field's dotted path, without list positions. */
  readonly path: string;
  /**
   * The value is dangerous only in comparison with the earlier value, as with an allow list that grew. So it is not
   * reported where the earlier value is unknown.
   */
  readonly isRelative?: true;
}

/** A role that a resource's fields give to a member. The strings are not yet escaped for output. */
export interface FieldGrant {
  readonly member: string;
  /** The further members that it may mean, where a list has an id without its type. */
  readonly otherMembers?: readonly string[];
  readonly role: string;
  /** The resource that the role is granted on. Null if that is the resource whose fields have the grant. */
  readonly resource: string | null;
  readonly condition: Json;
  /** The member stands for everybody, as `allUsers` does. */
  readonly isPublic: boolean;
  /** The role is Owner or Editor, or lets its holder grant roles. */
  readonly isBroad?: true;
  /** The resource is a group, and the role is the member's role in it. */
  readonly isMembership?: true;
  /** No IAM policy has it, so `--grants` does not report it. */
  readonly isOutsideIam?: boolean;
}
