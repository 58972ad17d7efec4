import type { ActionTables, GrantHolder, GrantStep } from '../../../core/steps/action-tables.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { hintForBucket, kindName } from '../actions.ts';
import { grant } from '../kinds/grant.ts';

export const yandexActionTables: ActionTables = { ownNames: () => [], grantOn };

function grantOn({ kind, result }: GrantHolder, written: JsonObject): GrantStep | string {
  const targets = grant.dependencies.filter(({ field }) => grant.child?.parents.includes(field));
  const on = (target: JsonObject, remark?: string): GrantStep => ({
    kind: kindName(grant),
    input: { ...target, role: written['role'] ?? '<role>', ...subjectIn(written) },
    remark,
  });
  const named = [...targets.flatMap(({ input, field }) => [input, field]), 'cloud_id'].filter((key) => key in written);
  if (kind === null && named.length > 0) return on(Object.fromEntries(named.map((key) => [key, textAt(written, key)])));
  if (kind === null)
    return on({ '<target>': '<step>' }, `<target> is one of ${targets.map(({ input }) => input).join(', ')}.`);
  const target = targets.find((one) => kindName(one.kind) === kind);
  if (kind.includes('bucket')) return hintForBucket(written);
  if (target === undefined) return `${kindName(grant)} takes no ${kind} as its resource`;
  if (result !== undefined) return on({ [target.field]: `{{ ${result}.id }}` });
  const given = [target.input, target.field].find((key) => key in written);
  if (given !== undefined) return on({ [given]: textAt(written, given) });
  const remark = `<step> is the step of the ${target.kind.noun}. If it has none, write ${target.field}: <id> instead.`;
  return on({ [target.input]: '<step>' }, remark);
}

/** A grant has one subject. */
function subjectIn({ subject, member, members, ...others }: JsonObject): JsonObject {
  const account = ['service_account_dependency', 'service_account_id'].find((key) => key in others);
  if (account !== undefined && (subject ?? member ?? members) === undefined)
    return { [account]: textAt(others, account) };
  const [only, other] = [subject ?? member ?? (Array.isArray(members) ? members : [])].flat();
  return { subject: typeof only === 'string' && other === undefined ? only : '<type>:<id>' };
}
