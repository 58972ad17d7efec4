import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { policyMethods } from '../iam/methods.ts';
import { splitFullName } from '../iam/requests.ts';
import { nameSegments } from '../names.ts';
import type { ApiCall, GoogleClient } from '../transport/client.ts';

/** Whether the caller holds a permission, or why Google did not say. */
export type Held = boolean | Diagnostic;

/** Google's limit for one call. */
const MOST_PERMISSIONS = 100;
/** A permission test that takes longer counts as inconclusive. */
export const QUESTION_BUDGET_MS = 10_000;

/** Asks `testIamPermissions` of a container (`projects/p`) or a full resource name. */
export async function testPermissions(
  client: GoogleClient,
  resource: string,
  permissions: readonly string[],
): Promise<ReadonlyMap<string, Held>> {
  const all = [...new Set(permissions)].sort();
  const calls = Array.from({ length: Math.ceil(all.length / MOST_PERMISSIONS) }, (_, index) =>
    ask(client, resource, all.slice(index * MOST_PERMISSIONS, (index + 1) * MOST_PERMISSIONS)),
  );
  return new Map((await Promise.all(calls)).flat());
}

type Answers = readonly (readonly [string, Held])[];

async function ask(client: GoogleClient, resource: string, permissions: readonly string[]): Promise<Answers> {
  if (permissions.length === 0) return [];
  const unanswered = (why: Diagnostic, asked = permissions): Answers => asked.map((one) => [one, why]);
  const call = callOf(resource, permissions);
  if (call === null) return unanswered(diagnostic('UNSUPPORTED', 'The API has no testIamPermissions.'));
  const answer = await client.call({ ...call, repeatability: 'read', budgetMs: QUESTION_BUDGET_MS });
  if (answer.kind === 'ok') {
    const { permissions: held = [], kind: _, ...others } = answer.body;
    if (Array.isArray(held) && (held.length > 0 || Object.keys(others).length === 0))
      return permissions.map((one) => [one, held.includes(one)]);
    return unanswered(diagnostic('INVALID_RESPONSE', 'The response is not that of testIamPermissions.'));
  }
  if (answer.kind !== 'refused') return unanswered(answer.diagnostic);
  const { status, message, diagnostic: why } = answer.failure;
  if (status !== 400 || permissions.length === 1) return unanswered(why);
  // One permission that does not apply to the resource fails the whole call, and Google does not always name it.
  const words = message.split(/[^\w./]+/).map((word) => word.replace(/\.$/, ''));
  const named = permissions.filter((one) => words.includes(one));
  if (named.length > 0) {
    const rest = permissions.filter((one) => !named.includes(one));
    return [...unanswered(why, named), ...(await ask(client, resource, rest))];
  }
  const half = Math.ceil(permissions.length / 2);
  const halves = [permissions.slice(0, half), permissions.slice(half)];
  return (await Promise.all(halves.map((part) => ask(client, resource, part)))).flat();
}

function callOf(resource: string, permissions: readonly string[]): Omit<ApiCall, 'repeatability'> | null {
  const parts = splitFullName(resource);
  if (parts === null) {
    const service = resource.startsWith('billingAccounts/') ? 'billing' : 'crm';
    return { service, method: 'POST', path: `${nameSegments(resource)}:testIamPermissions`, body: { permissions } };
  }
  const set = policyMethods(parts.service, parts.name)?.set;
  if (set === undefined) return null;
  // Only Cloud Storage sets a policy by PUT, and its permission test has a form of its own.
  if (set.method === 'PUT')
    return { ...set, method: 'GET', path: `${set.path}/testPermissions`, query: { permissions } };
  return { ...set, path: set.path.replace(/setIamPolicy$/, 'testIamPermissions'), body: { permissions } };
}
