import type { PlannedStep } from '@stateless-infra/infra';
import type { Fields } from '../values.ts';

/** A resource as an outsider sees it in either cloud. A grant or a NAT is a thing of its own. */
export interface Thing {
  /** Its place in the emulator. A namesake may get the same. */
  readonly key: string;
  readonly type: string;
  /** The name that the simulated run gave it, or that of its parent if it has none. */
  readonly name: string;
  readonly fields: Fields;
  /** The key of the thing that it goes with. */
  readonly parent: string | null;
  /** Of a secret version that has the secret of a key: that key's id. */
  readonly secretOf?: string | undefined;
}

export type Things = ReadonlyMap<string, Thing>;

/** A thing as the console can change it. */
export interface Handle extends Thing {
  edit(path: string, value: unknown): void;
  remove(): void;
}

/** One request of `infra`, or one act in the console, with the world before and after it. */
export interface Exchange {
  /** `late`: a request that lands after its sender gave up or died. `neighbour`: as a command sees another's request. */
  readonly by: 'infra' | 'console' | 'late' | 'neighbour';
  readonly request: string;
  readonly isWrite: boolean;
  /** `failed`: the cloud answered with an error. `lost`: `infra` got no answer. */
  readonly fate: 'answered' | 'failed' | 'lost';
  readonly answer: string;
  /** The world's time. */
  readonly at: number;
  /** When `infra` sent the request. A colleague's whole command may run before it arrives. */
  readonly sentAt?: number;
  /** An act in the console while a write of `infra` was on its way. */
  readonly isRace?: boolean;
  /** A delete that reported success, and did nothing. */
  readonly isHollow?: boolean;
  /** Of a late request: the exchange in which its sender got no answer. */
  readonly sent?: Exchange;
  readonly before: Things;
  readonly after: Things;
  /** The keys of the things that a cloud still works on afterwards. */
  readonly inProgress: readonly string[];
}

/** What can go wrong with one request. */
export type Mishap = 'refused' | 'unavailable' | 'busy' | 'operation fails' | 'operation half fails' | YcMishap;

/** `rejected`: `yc` knows no such flag, and calls no cloud. `hollow`: a delete reports success, and does nothing. */
export type YcMishap = 'rejected' | 'hollow';

export interface Reply<Answer> {
  readonly answer: Answer;
  readonly text: string;
  readonly isError: boolean;
}

/** A request that waits for its cloud. */
export interface CloudRequest<Answer> {
  readonly text: string;
  readonly isWrite: boolean;
  serve(mishap?: Mishap): Reply<Answer>;
}

export interface Cloud {
  /** The same object until something changes. */
  handles(): readonly Handle[];
  /** The keys of the things that the cloud still works on. Asking is no read. */
  inProgress(): string[];
  /** Every secret that the cloud holds. */
  secrets(): readonly string[];
  /** Sends an earlier create of `infra` again, as somebody in the console. */
  repeat(request: string): void;
  /** Sends a request as a plan shows it under `would_call`. */
  send(call: PlannedStep['would_call'][number]): void;
  addGrant(thing: Thing, name: string, role?: string): void;
  /** Puts an object into a bucket, or a record into a DNS zone of Yandex. */
  fill(holder: Thing, name: string): void;
}

/** Each name has a kind's id, a number, and the stack. `all` is shared by stacks, and `hand` made in the console. */
const NAME = /[a-z]+\d+(?:dev|prod|pr1|all|hand)(?![a-z0-9])/g;

/** The first name of the simulated run in one of the texts. */
export function nameIn(...texts: readonly unknown[]): string | undefined {
  for (const text of texts) {
    const name = typeof text === 'string' ? text.match(NAME)?.[0] : undefined;
    if (name !== undefined) return name;
  }
  return undefined;
}

export function labelOf({ type, name }: Pick<Thing, 'type' | 'name'>): string {
  return `${type} ${name}`;
}

/** A grant, or a group's member. */
export function isAccess({ type }: { readonly type: string | null }): boolean {
  return type === 'grant' || type === 'cloudidentity.memberships';
}

export function isBucket({ type }: Thing): boolean {
  return type === 'storage.buckets' || type === 'storage.bucket';
}

/** Whether the user is a subscription to the topic, or lies in the network. */
export function isAttachedTo({ fields }: Thing, hub: Thing): boolean {
  const source = fields['topic'] ?? fields['networkId'];
  return source !== undefined && source === idOf(hub);
}

/** What a request names it by. */
export function idOf({ fields }: Thing): unknown {
  return fields['id'] ?? fields['name'];
}

const CREATION_TIME = /^(createTime|creationTime(stamp)?|timeCreated|created_at|createdAt)$/;

export function hasUid({ fields }: Thing): boolean {
  return ['uid', 'uuid', 'uniqueId'].some((key) => key in fields);
}

export function hasCreationTime({ fields }: Thing): boolean {
  return Object.keys(fields).some((key) => CREATION_TIME.test(key));
}
