// The IAM types of any resource, for `infra explain`.
import { type Argument, argumentAt, asTemplate, markOf, sampleOf } from '../../../kit/terraform/arguments.ts';
import type { Counterpart } from '../../../kit/terraform/explain-types.ts';
import { Attributes, unlessUntranslatable } from '../../definition/terraform-attributes.ts';
import { policyResource, takesGrants } from '../../iam/requests.ts';
import { containerOfGrants, grantActionOf, IAM_TYPE } from '../../services/iam/terraform-grants.ts';
import { showPattern } from '../../tables/names.ts';
import { ARGUMENTS, argumentsOf } from '../argument-table.ts';
import { candidatesOf, grantedName, kindsOf } from '../find-kind-and-name.ts';
import { collectionsOf } from './api-counterparts.ts';

interface GrantForm {
  readonly authoritative?: string;
  readonly note: string;
}

const GRANT_FORMS: Readonly<Record<string, GrantForm>> = {
  member: { note: 'The grant is additive: the other members of the role stay.' },
  binding: { authoritative: 'roles', note: 'The other members of the role are removed, under any condition.' },
  policy: {
    authoritative: 'policy',
    note: "Write the bindings as a map: members: { ROLE: [MEMBER] }. All other grants are removed, but for Google's own.",
  },
  audit_config: { note: 'The step sets the audit logs of one service.' },
};

const TAKES_RESULT = '"resource" also takes "{{ steps.<step>.resource }}".';
const AUDITS_STAY = 'Give each audit_config a google.iam.auditConfigs.ensure step. Other audit configurations stay.';

/** The arguments that the IAM types of every resource share. The others name the resource. */
const GRANT_KEYS: ReadonlyMap<string, string> = new Map([
  ...['role', 'member', 'members', 'condition', 'service'].map((name) => [name, name] as const),
  ...['title', 'description', 'expression'].map((name) => [`condition.${name}`, `condition.${name}`] as const),
  ['policy_data', 'members'],
  ['audit_log_config', 'auditLogConfigs'],
  ['audit_log_config.log_type', 'auditLogConfigs.logType'],
  ['audit_log_config.exempted_members', 'auditLogConfigs.exemptedMembers'],
]);

export function counterpartOfGrants(type: string): Counterpart | null {
  const [, holder = '', form = ''] = IAM_TYPE.exec(type) ?? [];
  const { authoritative, note = '' } = GRANT_FORMS[form] ?? {};
  const shared = argumentsOf(`project_iam_${form}`).filter(({ name }) => GRANT_KEYS.has(name));
  const all = ARGUMENTS.has(type) ? argumentsOf(type) : shared;
  const container = containerOfGrants(holder);
  const resource = container?.name ?? resourceOfGrants(holder, all);
  if (resource === null) return null;
  const own = form === 'audit_config' ? undefined : container;
  const place = own?.key ?? 'resource';
  return {
    actions: [`google.${grantActionOf(holder, form)}`],
    input: { ...(own === undefined && { resource }), ...(authoritative !== undefined && { authoritative }) },
    arguments: all,
    notes: [note, ...(container === undefined ? [TAKES_RESULT] : form === 'policy' ? [AUDITS_STAY] : [])],
    keysOf: (path) => {
      const name = path.join('.');
      // Cloud Run's types name their resource by `service`.
      const isShared = argumentAt(shared, path) !== undefined;
      const key = isShared ? GRANT_KEYS.get(name) : all.some((one) => one.name === name) ? place : undefined;
      return key === undefined ? [] : [`input.${key}`];
    },
  };
}

/** Of the `types` with this argument, those that it points to: `topic` names one kind, but `project` or `name` none. */
export function grantTypesMeantBy(argument: string, types: readonly string[]): readonly string[] {
  if (GRANT_KEYS.has(argument) && argument !== 'service') return types;
  const holderOf = (type: string) => IAM_TYPE.exec(type)?.[1] ?? '';
  const named = types.filter((type) => `_${holderOf(type)}`.endsWith(`_${argument.replace(/_(?:id|name)$/, '')}`));
  return new Set(named.map(holderOf)).size === 1 ? named : [];
}

/** The full name of the resource with the policy. Null if Google has no policy for it. */
function resourceOfGrants(holder: string, all: readonly Argument[]): string | null {
  const candidates = kindsOf(holder).length > 0 ? candidatesOf(holder) : collectionsOf(holder);
  const spelled = unlessUntranslatable(() => grantedName(holder, new Attributes(sampleOf(all))));
  for (const { api, collection } of candidates) {
    const fullName = (name: string) => policyResource(`//${api.service}.googleapis.com/${name}`);
    if (spelled !== null && takesGrants(fullName(spelled))) return asTemplate(fullName(spelled));
    const name = showPattern(collection.pattern).replace(/\{(\w+)\}/g, (_, word: string) => markOf(word));
    if (takesGrants(fullName(name))) return asTemplate(fullName(name));
  }
  return null;
}
