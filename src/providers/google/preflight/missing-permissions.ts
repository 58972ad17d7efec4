import { hintText } from '../../../core/command-hints.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { listOf, objectOf, once, textAt } from '../../../core/values/value.ts';
import type { PlannedStep, PlannedWrite, PreflightFinding } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { readPolicy } from '../iam/requests.ts';
import { idOf } from '../names.ts';
import { valueOr } from '../read-kit/cached-reads.ts';
import type { GoogleClient } from '../transport/client.ts';
import { grantCommand } from '../transport/gcloud-command.ts';
import type { ApiContext } from './apis.ts';
import { needsOf } from './needed-permissions.ts';
import { containerName, holdersOf, isContainer, type Need, ScopeFinder } from './places.ts';
import { roleHas, roleMayHave, smallestRole } from './roles.ts';
import { preflightRulesOf } from './service-rules.ts';
import { type Held, testPermissions } from './test-permissions.ts';

/** The shared context of the checks of one identity's writes. */
export interface Preflight extends ApiContext {
  readonly client: GoogleClient;
  readonly writes: readonly PlannedWrite[];
  /** All writes of the plan, including those of other identities. */
  readonly plan: readonly PlannedWrite[];
}

/** The roles that Google gives whoever creates a resource of this type. */
const CREATOR_GETS: Readonly<Record<string, readonly string[]>> = {
  project: ['roles/owner'],
  folder: ['roles/resourcemanager.folderAdmin', 'roles/resourcemanager.folderEditor'],
};

const creatorMayGet = (type: string) => preflightRulesOf(type).creatorMayGet?.[type] ?? '';

interface Question extends Need {
  readonly write: PlannedWrite;
  readonly permission: string;
  readonly holders: readonly string[];
}

const typeOf = ({ declaration }: PlannedWrite) => declaration.action.resourceType;

/** Finds the permissions that each write lacks or may lack. Each container and resource is tested once. */
export class Access {
  readonly #preflight: Preflight;
  readonly #places: ScopeFinder;
  readonly #own: ReadonlySet<PlannedWrite>;
  readonly #answers = new Map<string, ReadonlyMap<string, Held>>();
  readonly #grantsOf: (permission: string) => readonly PlannedWrite[];
  readonly #moved: ReadonlySet<string | undefined>;

  constructor(preflight: Preflight) {
    const { plan, writes } = preflight;
    this.#preflight = preflight;
    this.#places = new ScopeFinder(plan);
    this.#own = new Set(writes);
    const grants = grantsToExistingMembers(plan);
    this.#grantsOf = once((permission) =>
      grants.filter(({ desired }) => roleMayHave(textAt(desired, 'role'), permission)),
    );
    this.#moved = new Set(plan.filter((write) => write.change === 'move' && isContainer(write)).map(containerName));
  }

  /** The findings of each write, in the order of the writes. */
  async findings(): Promise<readonly (readonly PreflightFinding[])[]> {
    const needs = this.#preflight.writes.map((write) => ({ write, all: needsOf(write, this.#places) }));
    const asked = needs.map(({ write, all }) => all.flatMap((need) => this.#question(write, need) ?? []));
    await this.#ask(asked.flat(), ({ place }) => place.container);
    // Most callers get their roles on a project or above, so a resource is tested only if the permission is missing on
    // its container.
    const open = asked.flat().filter(({ place, permission }) => this.#held(place.container, permission) !== true);
    await this.#ask(open, ({ holders }) => holders[0]);
    return Promise.all(
      needs.map(async ({ all }, index) => {
        const found = await Promise.all((asked[index] ?? []).map((question) => this.#judge(question)));
        const unnamed = all.filter(({ permission }) => permission === undefined).map(unnamedPermission);
        return [...found.filter((finding) => finding !== null), ...unnamed];
      }),
    );
  }

  /** The permission test for one need. Null if there is nothing to test. */
  #question(write: PlannedWrite, need: Need): Question | null {
    const { permission, place } = need;
    if (permission === undefined) return null;
    const gained = place.created.filter((one) => this.#own.has(one)).flatMap((one) => CREATOR_GETS[typeOf(one)] ?? []);
    return gained.some((role) => roleHas(role, permission))
      ? null
      : { ...need, write, permission, holders: holdersOf(place, write) };
  }

  async #ask(questions: readonly Question[], whom: (question: Question) => string | null | undefined): Promise<void> {
    const asking = [...Map.groupBy(questions, whom)].map(async ([resource, own]) => {
      const permissions = own.map(({ permission }) => permission);
      if (resource) this.#answers.set(resource, await testPermissions(this.#preflight.client, resource, permissions));
    });
    await Promise.all(asking);
  }

  #held(resource: string | null | undefined, permission: string): Held | undefined {
    return this.#answers.get(resource ?? '')?.get(permission);
  }

  /** Google may refuse the test to a caller without any role in a project. It then refuses the project's read too. */
  async #heldOnContainer({ permission, place: { container } }: Question): Promise<Held | undefined> {
    const held = this.#held(container, permission);
    const isRefused = typeof held === 'object' && held.code === 'PERMISSION_DENIED';
    if (!isRefused || !container?.startsWith('projects/')) return held;
    const read = await this.#preflight.reads.project(idOf(container));
    return read.kind === 'failed' && read.status === 403 ? false : held;
  }

  async #heldOnResource({ permission, place: { resource }, holders }: Question): Promise<Held | undefined> {
    const tested = this.#held(holders[0], permission);
    if (typeof tested === 'boolean' || resource === undefined) return tested;
    const { fallbackTest } = preflightRulesOf(resource.service);
    return (await fallbackTest?.(resource.name, permission, this.#preflight.reads)) ?? tested;
  }

  async #judge(question: Question): Promise<PreflightFinding | null> {
    const { permission, place, holders } = question;
    const [holder] = holders;
    const above = await this.#heldOnContainer(question);
    if (above === true) return null;
    const own = await this.#heldOnResource(question);
    if (own === true) return null;
    const on = place.container ?? holder;
    if (on === undefined)
      return { answer: 'unknown', detail: `${permission} is needed on a resource that can't be asked yet.` };
    if (own !== false && above !== false) return unanswered(permission, on, above ?? own);
    const role = smallestRole(permission);
    const lacks = `${permission} is missing on ${on}`;
    const advice = role === null ? '' : ` ${role} has it.`;
    const hint = role === null ? null : grantCommand(on, role);
    const doubt =
      question.doubt ?? (own === false ? null : await this.#mayHoldBelow(question)) ?? (await this.#mayGain(question));
    if (doubt !== null) return { answer: 'unknown', detail: `${lacks}, but ${doubt}.${advice}`, hint };
    return { answer: 'no', detail: `${lacks}.${advice}`, hint, missing: permission };
  }

  /** For a resource on which permissions can't be tested: its policy may show that nobody has the permission there. */
  async #mayHoldBelow({ permission, holders }: Question): Promise<string | null> {
    for (const holder of holders) {
      const policy = await readPolicy(holder, this.#preflight.reads);
      if (policy.kind === 'failed') return `the grants on ${holder} can't be checked`;
      const roles = listOf(policy.value['bindings']).map((binding) => textAt(objectOf(binding), 'role'));
      const role = roles.find((one) => roleMayHave(one, permission));
      if (role !== undefined) return `${role} is granted on ${holder}, perhaps to you`;
    }
    return null;
  }

  /** Says how this plan may give the caller the permission. */
  async #mayGain({ write, permission, place, holders }: Question): Promise<string | null> {
    const creator = place.created.find((one) => roleHas(creatorMayGet(typeOf(one)), permission));
    if (creator !== undefined) return `${creator.declaration.address} may give its creator that permission`;
    const grants = this.#grantsOf(permission).filter((grant) => mayComeBefore(grant, write));
    if (grants.length === 0 && this.#moved.size === 0) return null;
    const lineage = await this.#lineage(place.container);
    const grant = grants.find((one) => {
      const [creating] = this.#places.ofField(one, 'resource').created;
      const resource = textAt(one.desired, 'resource');
      if (creating !== undefined) return place.created.includes(creating);
      // A secret's version has the project's number, and a grant usually its id.
      const isHolder = lineage.spellingsOf(resource).some((name) => holders.includes(name));
      return isHolder || lineage.has(resource) || (!lineage.isWhole && ABOVE_PROJECTS.test(resource));
    });
    if (grant !== undefined) {
      const { desired, declaration } = grant;
      const order = write.waitsFor(declaration.address) ? '' : ' (this step does not wait for it)';
      return `${declaration.address} grants ${textAt(desired, 'role')} to ${textAt(desired, 'member')}, who may be you${order}`;
    }
    const moved = isContainer(write) ? undefined : [...this.#moved].find((name) => lineage.has(name ?? ''));
    return moved === undefined ? null : `this plan moves ${moved}, which changes the grants that it inherits`;
  }

  /** A container with its ancestors, as far as they can be read. */
  async #lineage(container: string | null) {
    const { reads } = this.#preflight;
    const names = new Set<string>();
    let name = container ?? '';
    while (/^(projects|folders)\//.test(name) && !names.has(name)) {
      const read = name.startsWith('projects/') ? reads.project(name.slice('projects/'.length)) : reads.folder(name);
      const found = valueOr(await read, {});
      names
        .add(name)
        .add(textAt(found, 'name'))
        .add(`projects/${textAt(found, 'projectId')}`);
      name = textAt(found, 'parent');
    }
    const projects = [...names].filter((one) => /^projects\/./.test(one));
    const spellingsOf = (resource: string) => {
      const [project = ''] = /projects\/[^/]+/.exec(resource) ?? [];
      return projects.includes(project) ? projects.map((one) => resource.replace(project, one)) : [resource];
    };
    return { has: (one: string) => one !== '' && (one === name || names.has(one)), isWhole: name !== '', spellingsOf };
  }
}

const ABOVE_PROJECTS = /^(folders|organizations)\//;

function unnamedPermission({ used }: Need): PreflightFinding {
  const what = used === undefined ? 'the permission for this request' : `whether you need a permission to use ${used}`;
  return { answer: 'unknown', detail: `infra does not know ${what}.` };
}

function unanswered(permission: string, on: string, why: Diagnostic | undefined): PreflightFinding {
  const detail = `Google did not say whether you have ${permission} on ${on}. ${hintText(why?.detail ?? '')}`.trim();
  return { answer: 'unknown', detail, hint: why?.hint ?? null };
}

/** An account that does not exist yet is not the caller. */
export function grantsToExistingMembers<Step extends PlannedStep>(plan: readonly Step[]): readonly Step[] {
  const creates = plan.filter(({ change }) => change === 'create');
  const aliases = creates.flatMap(({ declaration, desired }) => kindOf(declaration).order.aliases?.(desired) ?? []);
  const newMembers = new Set(['', ...aliases]);
  return creates.filter(
    ({ declaration, desired }) => declaration.action.isGrant === true && !newMembers.has(textAt(desired, 'member')),
  );
}

/** One grant can give the permission for another only if the other waits for it. */
function mayComeBefore(grant: PlannedWrite, write: PlannedWrite): boolean {
  if (write.declaration.action.isGrant === true) return write.waitsFor(grant.declaration.address);
  return !grant.waitsFor(write.declaration.address);
}
