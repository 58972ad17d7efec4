import type { ActionTables, GrantHolder, GrantStep } from '../../../core/steps/action-tables.ts';
import { type JsonObject, pick, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { policyResource, takesGrants } from '../iam/requests.ts';
import { RESOURCE_GRANTS } from '../services/iam/resource-binding.ts';
import { kindsOfPath, showPattern, singular } from '../tables/names.ts';
import { unusualPagesOf } from './reference-pages.ts';

export const googleActionTables: ActionTables = { ownNames, grantOn };

function ownNames(service: string): ReturnType<ActionTables['ownNames']> {
  return Object.entries(unusualPagesOf(service)).flatMap(([path, name]) => {
    // A singleton is described on the page of its holder.
    if (!path.endsWith('*')) return [];
    const place = (['region', 'zone', 'global'] as const).find((word) => new RegExp(`^${word}[A-Z]`).test(name));
    return { name, kind: `google.${service}.${kindsOfPath(path)[0]}`, place };
  });
}

const CONTAINER = /^google\.cloud(?:resourcemanager|billing)\.(projects|folders|organizations|billingAccounts)$/;
const KEPT_INPUTS = ['role', 'roles', 'member', 'members', 'condition'];

function grantOn({ kind, result }: GrantHolder, written: JsonObject): GrantStep | string {
  const kept = pick(written, KEPT_INPUTS);
  const lacking = ['role', 'member'].filter((key) => !(key in kept || `${key}s` in kept));
  const on = (resource: string, remark?: string): GrantStep => ({
    kind: `google.${RESOURCE_GRANTS}`,
    input: { resource, ...Object.fromEntries(lacking.map((key) => [key, `<${key}>`])), ...kept },
    remark,
  });
  const ofStep = `{{ ${result ?? 'steps.<step>.resource'} }}`;
  const resource = textAt(written, 'resource');
  if (kind === null) return resource === '' ? on(ofStep, '<step> is the step of the resource.') : on(resource);
  const container = CONTAINER.exec(kind.replace('_accounts', 'Accounts'))?.[1];
  if (container !== undefined) return on(result === undefined ? containerName(container, written) : ofStep);
  const definition = GENERIC_KINDS.named(kind.replace('google.', ''));
  const names = (definition?.api.collections() ?? []).map(({ service, pattern }) => ({
    host: `//${service}.googleapis.com/`,
    pattern,
  }));
  const granted = names.filter(({ host, pattern }) => takesGrants(policyResource(host + pattern.replaceAll('*', 'x'))));
  const name = granted.find(({ pattern }) => pattern.startsWith('projects/')) ?? granted[0];
  if (name === undefined) return `${kind} has no IAM policy of its own, so no step can grant a role on one alone`;
  if (result !== undefined) return on(ofStep);
  const fullName = policyResource(name.host + showPattern(name.pattern));
  const filled = filledName(fullName, written);
  if (filled !== null) return on(filled);
  return on(ofStep, `<step> is the step of the ${definition?.noun}. If it has none, "resource" is ${fullName}.`);
}

/** Null unless the input has a plain id for each piece but the project. */
function filledName(template: string, written: JsonObject): string | null {
  const idOf = (piece: string) => {
    const id = textAt(written, piece) || textAt(written, `${piece}_id`);
    if (id === '' && piece === 'project') return '{{ infra.project }}';
    // An account's name ends in its address, which may be of any project.
    return /^[\w.-]+$/.test(id) && piece !== 'serviceAccount' ? id : null;
  };
  const parts = template.split(/[{}]/).map((part, at) => (at % 2 === 0 ? part : idOf(part)));
  return parts.includes(null) ? null : parts.join('');
}

function containerName(collection: string, written: JsonObject): string {
  const word = singular(collection).replace('Account', '_account');
  const keys = [word, `${word}_id`, `${word}Id`, ...(word === 'organization' ? ['org_id'] : []), 'resource'];
  const id = keys.map((key) => written[key]).find((value) => typeof value === 'string' || typeof value === 'number');
  const given = String(id ?? (collection === 'projects' ? '{{ infra.project }}' : '<id>'));
  return given.startsWith(`${collection}/`) ? given : `${collection}/${given}`;
}
