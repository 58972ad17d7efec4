// Says who has which role in the emulator's state, whatever form gives it: a policy, a dataset's list or a group.
import type { WorldState } from '../../../src/emulator/google/world/state.ts';
import { type JsonObject, objectsAt } from '../../../src/emulator/json.ts';
import { mentions } from './resource.ts';

type State = Pick<WorldState, 'policies' | 'resources'>;

const LIST_ROLES: Readonly<Record<string, string>> = {
  READER: 'roles/bigquery.dataViewer',
  WRITER: 'roles/bigquery.dataEditor',
  OWNER: 'roles/bigquery.dataOwner',
};

const idOf = (key: unknown) => String((key as JsonObject | undefined)?.['id']);

/** The roles of an email address, on any resource. */
function rolesOf({ policies, resources }: State, address: string): string[] {
  const addresses = new Set([address]);
  for (const member of addresses)
    for (const [key, { preferredMemberKey }] of Object.entries(resources))
      if (idOf(preferredMemberKey) === member)
        addresses.add(idOf(resources[key.replace(/\/memberships\/.*/, '')]?.['groupKey']));

  const bindings = Object.values(policies)
    .flatMap((policy) => policy.bindings)
    .filter(({ members }) => members.some((member) => addresses.has(member.replace(/^\w+:/, ''))));
  const entries = Object.values(resources)
    .flatMap((fields) => objectsAt(fields, 'access'))
    .filter(({ userByEmail, groupByEmail }) => addresses.has(String(userByEmail ?? groupByEmail)));
  return [...bindings, ...entries].map(({ role }) => LIST_ROLES[String(role)] ?? String(role));
}

/** By email address, the role that the playbooks give to each member. */
export type Declared = Readonly<Record<string, string>>;

/** The judge of one edit of the playbooks. */
export class AccessJudge {
  readonly #before: Declared;
  readonly #after: Declared;

  constructor(before: Declared, after: Declared) {
    this.#before = before;
    this.#after = after;
  }

  /** After each request: the members who are declared before and after the edit, and have neither role. */
  cutOff(state: State): string[] {
    const stayers = Object.keys(this.#before).filter((address) => address in this.#after);
    const isDeclared = (address: string, role: string) => [this.#before[address], this.#after[address]].includes(role);
    return stayers.filter((address) => !rolesOf(state, address).some((role) => isDeclared(address, role)));
  }

  /** After a run: the members who have a role that is no longer declared, and whom none of the `reasons` names. */
  lingering(state: State, reasons: readonly string[] = []): string[] {
    return Object.keys(this.#before)
      .filter((address) => rolesOf(state, address).some((role) => role !== this.#after[address]))
      .filter((address) => !reasons.some((reason) => mentions(reason, address)));
  }
}
