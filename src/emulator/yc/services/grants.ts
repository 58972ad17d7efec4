import { denied, invalidField, notFound, RpcFailure } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import type { World } from '../world/world.ts';
import { answer } from './operations.ts';

const FLAGS: FlagTypes = { ...TARGET, role: 'string', subject: 'string', async: 'bool' };

/** The access bindings of the resource that `idOf` finds. */
export function grantCommands(words: string, idOf: (call: Call) => string): readonly Command[] {
  const change = (verb: 'add' | 'remove'): Command => ({
    words: `${words} ${verb}-access-binding`,
    flags: FLAGS,
    required: ['role', 'subject'],
    isChange: true,
    run(call) {
      const { state, knobs } = call.world;
      const [id, role = '', subject = ''] = [idOf(call), call.flags.text('role'), call.flags.text('subject')];
      if (!subject.includes(':')) throw invalidField('subject', 'must be TYPE:ID');
      const before = state.grants[id] ?? [];
      const others = before.filter((one) => one.role !== role || one.subject !== subject);
      const isThere = others.length < before.length;
      if (knobs.services?.strictGrants && isThere === (verb === 'add'))
        throw isThere
          ? new RpcFailure('AlreadyExists', 'Access binding already exists')
          : notFound('Access binding not found');
      state.grants[id] = verb === 'add' ? [...others, { role, subject }] : others;
      return answer(call, `${words} ${verb}-access-binding`, () => ({ id }));
    },
  });
  const list: Command = {
    words: `${words} list-access-bindings`,
    flags: { ...TARGET, limit: 'int' },
    columns: ['role_id', 'subject'],
    run(call) {
      const rows = (call.world.state.grants[idOf(call)] ?? [])
        .slice(0, call.flags.number('limit'))
        .map(({ role, subject }) => {
          const [type, ...id] = subject.split(':');
          return { role_id: role, subject: { id: id.join(':'), type } };
        });
      return { output: call.world.knobs.services?.partLists === 'object' ? { access_bindings: rows } : rows };
    },
  };
  return [list, change('add'), change('remove')];
}

/** Refuses unless the account has one of the roles on one of the resources, or on its folder or cloud. */
export function checkRole(
  { state, knobs }: World,
  accountId: string,
  roles: readonly string[],
  resourceIds: readonly string[],
): void {
  const bindings = resourceIds.flatMap((id) => withAncestors(state, id)).flatMap((id) => state.grants[id] ?? []);
  const hasRole = bindings.some(
    ({ role, subject }) => subject === `serviceAccount:${accountId}` && [...roles, 'admin'].includes(role),
  );
  if (!hasRole || knobs.services?.grantsAreLate) throw denied();
}

function withAncestors({ services, folders }: World['state'], id: string): readonly string[] {
  const folderId = Object.values(services).find((table) => id in table)?.[id]?.folderId ?? id;
  return [id, folderId, folders[folderId]?.cloudId ?? id];
}
