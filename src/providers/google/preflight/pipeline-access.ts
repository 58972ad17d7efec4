// Decides which of the steps' needs a pipeline is granted, and where. docs/guides/pipeline-roles.md has the rules.

import { distinctJson } from '../../../core/distinct.ts';
import {
  type AccessStep,
  type DeriveAccess,
  PLANNER,
  PREVIEWER,
  WATCHER,
} from '../../../core/documents/pipeline-access.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { lazily } from '../../../core/values/value.ts';
import { idOf } from '../names.ts';
import {
  API_CONSUMER,
  BILLING_READER,
  BROWSER,
  BUCKET_READERS,
  creatorGrant,
  DELETES_PROJECT,
  GRANTED_ABOVE_PROJECTS,
  isPublicRead,
  LINKS_BILLING,
  OWN_PROJECT_ROLE,
  POWERS,
  PREDEFINED_VIEWERS,
  READS_DATA,
  READS_OF_EVERY_PLAN,
  WATCHER_ROLES,
  watcherReadsIn,
} from '../services/pipeline-roles.ts';
import { BASE_APIS } from './apis.ts';
import { hasKnownNeeds, lifetimeNeeds, type StepNeeds, type WriteNeed } from './lifetime-needs.ts';
import {
  type EnvironmentNeeds,
  isManaged,
  isOrganization,
  isProject,
  Pipeline,
  projectsOf,
  sorted,
} from './pipeline-environments.ts';
import { roleHas, rolesWithAny, smallestRole, smallestRoles } from './roles.ts';
import { preflightRulesOf } from './service-rules.ts';

const isBilling = (place: string) => place.startsWith('billingAccounts/');
const collectionOf = (permission: string) => permission.replace(/\.\w+$/, '');

export const deriveAccess: DeriveAccess = (given, bootstrap) => {
  const all = given.flatMap(({ steps }) => steps.filter(hasKnownNeeds));
  const environments = given.map((one) => ({ ...one, needs: lifetimeNeeds(one.steps.filter(hasKnownNeeds), all) }));
  const pipeline = new Pipeline(environments, bootstrap);
  for (const environment of environments) new EnvironmentAccess(environment, pipeline).derive();
  const proposals = distinctJson(pipeline.proposals).map((grant) => ({ ...grant, mark: markOf(grant.role) }));
  const warnings = [...sharedProjects(environments, pipeline), ...pipeline.warnings()];
  return { entries: distinctJson(pipeline.entries), proposals, warnings };
};

const powerfulRoles = lazily(() =>
  Object.entries(POWERS).map(([words, pattern]) => ({ words, roles: rolesWithAny(pattern) })),
);

function markOf(role: string): string | undefined {
  return (
    powerfulRoles()
      .flatMap(({ words, roles }) => (roles.has(role) ? words : []))
      .join(', and ') || undefined
  );
}

/** Whether a role has the permission that is neither basic nor able to delete a project. */
function isDerivable(permission: string): boolean {
  const role = smallestRole(permission) ?? '';
  return role.includes('.') && !roleHas(role, DELETES_PROJECT);
}

function sharedProjects(environments: readonly EnvironmentNeeds[], pipeline: Pipeline): readonly string[] {
  const { previewProject } = pipeline.bootstrap;
  const writers = environments.flatMap(({ name, applier, needs }) => {
    const projects =
      applier === PREVIEWER
        ? [`projects/${previewProject}`]
        : pipeline.projectsFor(needs.filter(({ mayWrite }) => mayWrite));
    return projects.map((project) => ({ name, applier, project }));
  });
  return [...Map.groupBy(writers, ({ project }) => project)]
    .filter(([, own]) => new Set(own.map(({ applier }) => applier)).size > 1)
    .map(
      ([project, own]) =>
        `${own.map(({ name }) => name).join(' and ')} share the project ${idOf(project)}, so the roles for one reach the other's resources. Give each environment its own.`,
    );
}

class EnvironmentAccess {
  readonly #environment: EnvironmentNeeds;
  readonly #pipeline: Pipeline;
  readonly #needs: readonly StepNeeds[];
  readonly #projects: readonly string[];
  /** The one project of the previews' account. Null for any other applier. */
  readonly #previewProject: string | null;

  constructor(environment: EnvironmentNeeds, pipeline: Pipeline) {
    this.#environment = environment;
    this.#pipeline = pipeline;
    this.#previewProject = environment.applier === PREVIEWER ? `projects/${pipeline.bootstrap.previewProject}` : null;
    this.#needs = environment.needs
      .filter((step) => isManaged(step) || !isPublicRead(step.mainRead ?? '', step.place ?? ''))
      .filter((step) => this.#undeclaredBucketOf(step) === null && this.#admits(step.place, [step]));
    this.#projects = pipeline.projectsFor(this.#needs.filter(isManaged));
  }

  derive(): void {
    const unknown = this.#environment.steps.filter((step) => !hasKnownNeeds(step));
    this.#deriveNone(this.#unknownPermissions, unknown);
    this.#add(['projects'], this.#projects.map(idOf));
    this.#enableApis();
    this.#grantWrites();
    for (const step of this.#environment.needs) this.#proposeOnBucket(step);
    const { newProjects, ownProject } = this.#pipeline;
    const readFrom = ({ place }: StepNeeds) => newProjects.get(place ?? '') ?? place ?? '';
    for (const [place, steps] of Map.groupBy(this.#needs, readFrom)) this.#grantReads(place, steps);
    this.#proposeForGuards();
    if (this.#previewProject !== null) return;
    // The jobs check that the APIs which they call are enabled there.
    this.#grantReads(ownProject, []);
    this.#grant(ownProject, WATCHER, [API_CONSUMER]);
  }

  /** Whether anything can be derived for this place. If not, it says why. */
  #admits(place: string | null, steps: readonly AccessStep[]): place is string {
    const { newProjects, bootstrap } = this.#pipeline;
    if (place === null) this.#deriveNone("the playbooks don't give the id of the project or folder", steps);
    else if (this.#previewProject !== null && place !== this.#previewProject)
      this.#deriveNone(`previews get access only in ${this.#previewProject}, not on ${place}`, steps);
    else if (newProjects.get(place) === null)
      this.#deriveNone(
        `the playbooks don't give the id of ${idOf(place)}'s parent. Once the project exists, list it under existing_projects in ${bootstrap.file}`,
        steps,
      );
    else return true;
    return false;
  }

  #enableApis(): void {
    const { bootstrap, ownProject } = this.#pipeline;
    const apisOf = (isWanted: (step: StepNeeds) => boolean) => this.#needs.filter(isWanted).map(({ api }) => api);
    const isOfCaller = ({ api }: StepNeeds) => (preflightRulesOf(api).enabledIn ?? 'own project') !== 'own project';
    const staysInOwn = ({ place, writes }: StepNeeds) => place === ownProject && writes.every(fitsOwnProject);
    this.#add(['apis', bootstrap.project], sorted([...BASE_APIS, ...apisOf(isOfCaller), ...apisOf(staysInOwn)]));
    if (this.#previewProject !== null) this.#add(['apis', idOf(this.#previewProject)], sorted(apisOf(() => true)));
  }

  #grantWrites(): void {
    const { newProjects, ownProject } = this.#pipeline;
    const { applier } = this.#environment;
    const creating = this.#needs.filter(({ place, creation }) => creation && newProjects.has(place ?? ''));
    for (const step of creating) this.#grantCreation(step);
    const created = projectsOf(creating);
    const writes = this.#needs.flatMap((step) =>
      step.writes
        .flatMap((need) => this.#liftToOrganization(step, need) ?? [])
        .filter(({ place }) => !created.includes(place ?? ''))
        .flatMap((need) => this.#grantable(step, need) ?? []),
    );
    const own = this.#pipeline.projectsFor(this.#needs.filter(({ mayWrite }) => mayWrite));
    const isDerived = ({ place, permission }: PlacedWrite) =>
      permission === LINKS_BILLING || (own.includes(place) && (place !== ownProject || fitsOwnProject({ permission })));
    for (const [place, there] of Map.groupBy(writes.filter(isDerived), (one) => one.place))
      this.#grant(place, applier, place === ownProject ? [OWN_PROJECT_ROLE] : rolesFor(there));
    const foreign = writes.filter((one) => !isDerived(one));
    for (const [place, there] of Map.groupBy(foreign, (one) => one.holder ?? one.place))
      this.#proposeWrites(place, there);
  }

  #proposeWrites(place: string, writes: readonly PlacedWrite[]): void {
    const identity = this.#environment.applier;
    const steps = writes.map(({ step }) => step);
    const roles = rolesFor(writes).filter((role) => !this.#pipeline.isAdded({ place, identity, role }));
    this.#propose(place, identity, roles, steps);
    if (roles.length > 0 && writes.every(({ doubt }) => doubt !== undefined))
      this.#pipeline.warn(`The grant on ${place} may be needless: ${writes[0]?.doubt}.`, steps);
  }

  /** Moves a need whose role no project can hold. Null if the organisation is unknown, which it then says. */
  #liftToOrganization(step: StepNeeds, need: WriteNeed): WriteNeed | null {
    const { permission = '' } = need;
    const { organization, bootstrap } = this.#pipeline;
    if (!GRANTED_ABOVE_PROJECTS.test(permission) || isOrganization(need.place ?? '')) return need;
    if (organization !== null) return { permission, place: organization };
    const why = `${smallestRole(permission)} is granted on the organisation. Set organization in ${bootstrap.file}`;
    this.#deriveNone(why, [step]);
    return null;
  }

  /** Null if the bootstrap can't or must not grant this write. It then says why. */
  #grantable(step: StepNeeds, need: WriteNeed): PlacedWrite | null {
    const { place, permission, isUse } = need;
    const { newProjects, ownProject, bootstrap } = this.#pipeline;
    if (!this.#admits(place, [step])) return null;
    const writesInOwnProject = step.place === ownProject || (place === ownProject && !isUse);
    if (writesInOwnProject && !fitsOwnProject(need))
      this.#pipeline.warn(
        `In the pipeline's own project ${bootstrap.project}, no write beyond ${OWN_PROJECT_ROLE} is derived, since it could reach the log and the identities. Move these steps to another project, with the resources that they use.`,
        [step],
      );
    else if (permission === undefined && isUse) this.#nameUnknownUse(step, place);
    else if (permission === undefined) this.#deriveNone(this.#unknownPermissions, [step]);
    else if (!isDerivable(permission)) this.#deriveNone(`no role that infra may derive has ${permission}`, [step]);
    else if (newProjects.has(place))
      this.#deriveNone(
        `another environment creates ${idOf(place)}. Once it exists, list it under existing_projects in ${bootstrap.file}`,
        [step],
      );
    else return { ...need, step, place, permission };
    return null;
  }

  #grantCreation(step: StepNeeds): void {
    const { place, creation } = step;
    if (place === null || creation?.parent == null) return;
    const { applier } = this.#environment;
    const { project, repositoryId, file } = this.#pipeline.bootstrap;
    const roles = smallestRoles([creation.permission]);
    if (creation.isInNewFolder || isOrganization(creation.parent))
      this.#propose(creation.parent, applier, roles, [step]);
    else this.#grant(creation.parent, applier, roles);
    this.#add(['creator_grants'], [creatorGrant(place, { id: `infra-${applier}-${repositoryId}`, project })]);
    this.#pipeline.warn(
      `The creator of a project becomes its Owner, so its applier needs no other role there. The reads hold in all of ${creation.parent}. If somebody else has created the project, list it under existing_projects in ${file}, and run this again.`,
      [step],
    );
  }

  /** For a step in a bucket that no step declares. Its name does not tell its project. */
  #undeclaredBucketOf({ place, holder, mainRead = '' }: StepNeeds) {
    const reader = BUCKET_READERS[mainRead];
    return place === null && holder && reader && this.#previewProject === null ? { name: holder, reader } : null;
  }

  #proposeOnBucket(step: StepNeeds): void {
    const bucket = this.#undeclaredBucketOf(step);
    if (bucket === null) return;
    const { logBucket, file } = this.#pipeline.bootstrap;
    if (lastId(bucket.name) === logBucket) {
      this.#deriveNone(`the pipeline gets no further role on its event log. Move these steps to ${file}`, [step]);
      return;
    }
    const writes = step.writes.flatMap(({ permission, holder }) => (holder === bucket.name && permission) || []);
    this.#propose(bucket.name, this.#environment.applier, smallestRoles(writes), [step]);
    for (const identity of this.#readers) this.#propose(bucket.name, identity, [bucket.reader], [step]);
  }

  /** Names a step that uses another project's resource with an unknown permission, unless the applier has a role there. */
  #nameUnknownUse(step: StepNeeds, project: string): void {
    const { additions, file } = this.#pipeline.bootstrap;
    const added = additions.filter(({ identity }) => identity === this.#environment.applier);
    if (this.#projects.includes(project) || added.some(({ place }) => `${place}/`.includes(`${project}/`))) return;
    const why = `the applier may need a role to use a resource of ${project}. Grant it under additions in ${file}`;
    this.#deriveNone(why, [step]);
  }

  /** The applier gets the planner's reads, because it plans again. */
  #grantReads(place: string, steps: readonly StepNeeds[]): void {
    const isDerived = isProject(place) || this.#pipeline.parentFolders.includes(place);
    const roles = isBilling(place) ? [BILLING_READER] : [BROWSER.role, ...this.#readerRoles(place, steps)];
    const isWatched = !isBilling(place) && steps.some(isManaged);
    for (const identity of this.#readers) {
      const all = identity === WATCHER && isWatched ? [...roles, ...this.#watcherRoles(place)] : roles;
      if (isDerived) this.#grant(place, identity, all);
      else this.#propose(place, identity, all, steps);
    }
  }

  get #readers(): readonly string[] {
    return this.#previewProject === null ? [this.#environment.applier, PLANNER, WATCHER] : [PREVIEWER];
  }

  /** The project or organisation that holds a place's custom roles. A folder can't hold one. */
  #homeOfRoles(place: string): string | null {
    return place.startsWith('folders/') ? this.#pipeline.organization : place;
  }

  /** The watcher also reads the kinds that no playbook has. The planner must not, so this is a second custom role. */
  #watcherRoles(place: string): readonly string[] {
    const home = this.#homeOfRoles(place);
    if (home === null) return WATCHER_ROLES;
    const role = `${home}/roles/infraWatcher${this.#pipeline.bootstrap.repositoryId}`;
    this.#add(['reads', role], sorted(watcherReadsIn(home)));
    return [role, ...WATCHER_ROLES];
  }

  /** Google's own viewers often read data too, so the reads get a custom role. */
  #readerRoles(place: string, steps: readonly StepNeeds[]): readonly string[] {
    const { bootstrap } = this.#pipeline;
    for (const step of steps) this.#nameUnreadable(step);
    const home = this.#homeOfRoles(place);
    if (home === null) {
      this.#pipeline.warn(
        `The custom role that reads in ${place} needs the organisation's id. Set organization in ${bootstrap.file}, and run infra init --access.`,
        steps.slice(0, 1),
      );
      return [];
    }
    const role = `${home}/roles/infraReader${bootstrap.repositoryId}`;
    const reads = steps
      .flatMap((step) => step.reads)
      .filter((one) => !READS_DATA.test(one) && !BROWSER.permissions.test(one));
    const viewerOf = (permission: string) => PREDEFINED_VIEWERS[collectionOf(permission)];
    this.#add(['reads', role], sorted([...READS_OF_EVERY_PLAN, ...reads.filter((one) => !viewerOf(one))]));
    return [role, ...sorted(reads.flatMap((one) => viewerOf(one) ?? []))];
  }

  #nameUnreadable(step: StepNeeds): void {
    const { mainRead, holder: place } = step;
    if (mainRead === undefined) this.#deriveNone(this.#unknownPermissions, [step]);
    if (mainRead === undefined || !READS_DATA.test(mainRead) || this.#previewProject !== null) return;
    const role = BUCKET_READERS[mainRead];
    if (role !== undefined && place !== undefined) {
      const readers = step.mayWrite ? [PLANNER, WATCHER] : this.#readers;
      const lacking = readers
        .map((identity) => ({ place, identity, role }))
        .filter((one) => !this.#pipeline.isAdded(one));
      if (lacking.length === 0) return;
      this.#pipeline.proposals.push(...lacking);
    }
    this.#deriveNone(
      `the planner and the watcher would need ${mainRead}, which reads data. Grant it on that resource alone, once it exists, under additions in ${this.#pipeline.bootstrap.file}`,
      [step],
    );
  }

  /** An apply is refused unless it can read the way from a guarded step's project up to the organisation. */
  #proposeForGuards(): void {
    for (const [organization, steps] of Map.groupBy(this.#needs, ({ guard }) => guard?.requireOrg))
      if (organization)
        this.#propose(`organizations/${organization}`, this.#environment.applier, [BROWSER.role], steps.slice(0, 1));
  }

  #add(keys: readonly string[], values: readonly string[]): void {
    for (const value of values)
      this.#pipeline.entries.push({ keys: [this.#environment.name, ...keys], value, mark: markOf(value) });
  }

  #grant(place: string, identity: string, roles: readonly string[]): void {
    this.#add(['grants', place, identity], roles);
  }

  #propose(place: string, identity: string, roles: readonly string[], steps: readonly AccessStep[]): void {
    for (const role of roles) this.#pipeline.propose({ place, identity, role }, steps);
  }

  get #unknownPermissions(): string {
    return `infra does not know which permissions these steps need. Add their roles under additions in ${this.#pipeline.bootstrap.file}`;
  }

  #deriveNone(why: string, steps: readonly AccessStep[]): void {
    this.#pipeline.warn(`No role is derived: ${why}.`, steps);
  }
}

interface PlacedWrite extends WriteNeed {
  readonly step: StepNeeds;
  readonly place: string;
  readonly permission: string;
}

function rolesFor(writes: readonly PlacedWrite[]): readonly string[] {
  return sorted(smallestRoles(sorted(writes.map(({ permission }) => permission))));
}

function fitsOwnProject({ permission }: { readonly permission: string | undefined }): boolean {
  return roleHas(OWN_PROJECT_ROLE, permission ?? '');
}
