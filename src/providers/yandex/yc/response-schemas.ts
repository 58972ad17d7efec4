import { isIPv4 } from 'node:net';
import * as z from 'zod/mini';
import { UNKNOWN_STATUS } from '../../../core/documents/inventory.ts';

/** Schemas for the JSON of `yc`. They drop every member that they don't name. */
export const id = z.string().check(z.regex(/^[a-z0-9]{3,50}$/));
const label = z.string().check(z.regex(/^[-_./\\@0-9a-z]{0,63}$/));
/** `yc` prints 64-bit numbers as strings. */
export const int = z.pipe(
  z.union([z.string().check(z.regex(/^-?\d{1,16}$/)), z.int()]),
  z.transform((value) => Number(value)),
);
export const ipv4 = z.string().check(z.refine((value) => isIPv4(value)));
export const word = z.string().check(z.maxLength(100), z.regex(/^(?!-)[\w./-]*$/));
export const freeText = z._default(z.string().check(z.maxLength(1024)), '');
export const bool = z._default(z.boolean(), false);

export const GIB = 2 ** 30;

/** A name is taken as it is: real ones break the documented rules, and only ids enter commands. */
export const base = {
  id,
  folder_id: id,
  name: freeText,
  description: freeText,
  labels: z._default(z.record(label, label), {}),
};

export const timestamp = z.string().check(z.refine((text) => !Number.isNaN(Date.parse(text))));
const created = z.object({ created_at: timestamp });

/** In UTC. Undefined if the row has no valid time. */
export function creationTimeOf(row: unknown): string | undefined {
  const { data } = created.safeParse(row);
  return data && new Date(data.created_at).toISOString();
}

const used = z.object({ last_used_at: z.optional(timestamp), last_authenticated_at: z.optional(timestamp) });

/** When a key was last used, or an account last signed in. In UTC. Undefined if the row has no valid time. */
export function lastUseOf(row: unknown): string | undefined {
  const { last_used_at, last_authenticated_at: time = last_used_at } = used.safeParse(row).data ?? {};
  return time && new Date(time).toISOString();
}

/** A duration, which `yc` prints as `90s`. */
export const seconds = z.pipe(
  z.string().check(z.regex(/^\d{1,12}(\.\d+)?s$/)),
  z.transform((text) => Number.parseFloat(text)),
);

export type BaseRow = z.infer<z.ZodMiniObject<typeof base>>;

/** `yc` leaves an empty list out. */
export function listOf<Item extends z.ZodMiniType>(item: Item) {
  return z._default(z.array(item), []);
}

/** A status that is known, or UNKNOWN. */
export function statusOf(status: string | undefined, known: readonly string[]): string {
  return status !== undefined && known.includes(status) ? status : UNKNOWN_STATUS;
}

/** Parses JSON; undefined if it is invalid or has a key twice, which parsers resolve differently. */
export function oneDocument(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return countKeys(value) === countWrittenKeys(text) ? value : undefined;
  } catch {
    return undefined;
  }
}

function countKeys(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const members: unknown[] = Object.values(value);
  return members.reduce((sum: number, member) => sum + countKeys(member), Array.isArray(value) ? 0 : members.length);
}

/** In valid JSON, each colon outside a string follows a key. */
function countWrittenKeys(text: string): number {
  let count = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at += 1) {
    if (text[at] === '\\') at += 1;
    else if (text[at] === '"') isInString = !isInString;
    else if (text[at] === ':' && !isInString) count += 1;
  }
  return count;
}

export const OPERATION_ID = /^[a-z0-9]{20}$/;

/** An operation in place of a result: the cloud accepted the request and is still working. */
const operationSchema = z.object({
  id: z.string().check(z.regex(OPERATION_ID)),
  metadata: z.object({ '@type': z.string().check(z.regex(/^type\.googleapis\.com\/yandex\.cloud\./)) }),
});

export function operationInAnswer(document: unknown): string | null {
  return operationSchema.safeParse(document).data?.id ?? null;
}
