import type { AccessWrite } from '../../../core/steps/access-review.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import type { Grant } from './policy.ts';

/** How one planned write changes who may set a policy. */
export interface AccessEffect {
  /** The resource whose policy gains `adds` and loses `removes`. */
  readonly policy?: string;
  readonly adds?: readonly Grant[];
  readonly removes?: readonly Grant[];
  /** Whether the write deletes or disables this member, so that its grants give nothing any more. */
  readonly endsMember?: (member: string) => boolean;
  /** The membership that the write adds, changes or removes: its group's name, and its member's address in lower case. */
  readonly membership?: { readonly group: string; readonly address: string };
  /** The ended member is a group that stays, without members. Its administrators in Workspace can fill it again. */
  readonly emptiesGroup?: boolean;
  /** A custom role, with its fields after the write. */
  readonly role?: { readonly name: string; readonly fields: JsonObject };
  /** The containers in which that member or role most likely has grants that no log knows. */
  readonly homes?: (reads: Reads) => Promise<readonly string[]>;
  /** The names of the resource that the write deletes, together with its policy. */
  readonly endsPolicies?: readonly string[];
}

/** `resource` is Google's JSON of the live resource, and empty for a create. */
export type AccessRule = (write: AccessWrite, resource: JsonObject) => AccessEffect;
