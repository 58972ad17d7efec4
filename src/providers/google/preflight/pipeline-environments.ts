// Says which projects belong to which environment of a pipeline, and collects the access that is derived for all.

import {
  type AccessEntry,
  type AccessStep,
  type BootstrapValues,
  type PipelineEnvironment,
  type PipelineGrant,
  PREVIEWER,
  warningWithSteps,
} from '../../../core/documents/pipeline-access.ts';
import { append } from '../../../core/graph.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { kindOf } from '../actions.ts';
import { policyResource } from '../iam/requests.ts';
import { idOf } from '../names.ts';
import type { StepNeeds } from './lifetime-needs.ts';

export interface EnvironmentNeeds extends PipelineEnvironment {
  readonly needs: readonly StepNeeds[];
}

export const isProject = (place: string) => place.startsWith('projects/');
export const isOrganization = (place: string) => place.startsWith('organizations/');
export const sorted = (names: readonly string[]) => [...new Set(names)].sort();

/** The environments' shared settings, and the access that is derived for them. */
export class Pipeline {
  readonly bootstrap: BootstrapValues;
  readonly ownProject: string;
  readonly organization: string | null;
  /** The parent of each project that an applier creates. The bootstrap can't grant on such a project: it may not exist. */
  readonly newProjects: ReadonlyMap<string, string | null>;
  /** The folders that steps name as the parents of those projects. */
  readonly parentFolders: readonly string[];
  readonly entries: AccessEntry[] = [];
  readonly proposals: PipelineGrant[] = [];
  readonly #resourceProjects: readonly string[];
  readonly #stepsByWarning = new Map<string, string[]>();

  constructor(environments: readonly EnvironmentNeeds[], bootstrap: BootstrapValues) {
    this.bootstrap = bootstrap;
    this.ownProject = `projects/${bootstrap.project}`;
    const needs = environments.flatMap((one) => (one.applier === PREVIEWER ? [] : one.needs));
    this.#resourceProjects = projectsOf(needs.filter(declaresWholeResource));
    const organization = bootstrap.organization ?? needs.find(({ guard }) => guard?.requireOrg)?.guard?.requireOrg;
    this.organization = organization ? `organizations/${lastId(organization)}` : null;
    const existing = [bootstrap.project, bootstrap.previewProject, ...bootstrap.existingProjects];
    const creations = needs.flatMap(({ place, creation }) =>
      place && creation && !existing.includes(idOf(place)) ? { ...creation, place } : [],
    );
    this.newProjects = new Map(creations.map(({ place, parent }) => [place, parent]));
    this.parentFolders = creations.flatMap(({ parent, isInNewFolder }) =>
      parent === null || isInNewFolder || isOrganization(parent) ? [] : parent,
    );
  }

  /**
   * An environment's projects are those in which it declares a whole resource. If it has only grants and parts, such as
   * a zone's records, they are the projects of these that no other environment has.
   */
  projectsFor(steps: readonly StepNeeds[]): readonly string[] {
    const own = projectsOf(steps.filter(declaresWholeResource));
    return own.length > 0 ? own : projectsOf(steps).filter((one) => !this.#resourceProjects.includes(one));
  }

  warn(text: string, steps: readonly AccessStep[]): void {
    for (const { declaration } of steps) append(this.#stepsByWarning, text, declaration.address);
  }

  warnings(): readonly string[] {
    return [...this.#stepsByWarning].map(([text, steps]) => warningWithSteps(text, steps));
  }

  /** Whether the team's additions have the grant, on its resource or on the project in that resource's name. */
  isAdded({ place, identity, role }: PipelineGrant): boolean {
    const places = [place, /projects\/[^/]+/.exec(place)?.[0]];
    return this.bootstrap.additions.some(
      (one) => places.includes(policyResource(one.place)) && one.identity === identity && one.role === role,
    );
  }

  /** Leaves a grant to the team. */
  propose(grant: PipelineGrant, steps: readonly AccessStep[]): void {
    if (this.isAdded(grant)) return;
    const { place } = grant;
    this.proposals.push(grant);
    const why = isOrganization(place)
      ? 'it would hold in the whole organisation. Where you can, use a folder'
      : "it could reach beyond the environment's projects";
    this.warn(`A grant on ${place} is only printed below, because ${why}.`, steps);
  }
}

export function projectsOf(needs: readonly StepNeeds[]): readonly string[] {
  return [...new Set(needs.map(({ place }) => place ?? '').filter(isProject))];
}

export function isManaged({ declaration }: StepNeeds): boolean {
  return declaration.action.kind !== 'read';
}

function declaresWholeResource(step: StepNeeds): boolean {
  const isPart = step.holder !== undefined || step.declaration.action.resourceType.split('.').length > 2;
  return isManaged(step) && !isPart && kindOf(step.declaration).policyEdit === undefined;
}
