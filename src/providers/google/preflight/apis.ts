import { hintText, onRealCloud } from '../../../core/command-hints.ts';
import { distinctBy } from '../../../core/distinct.ts';
import { hostOfService, SHORT_NAMES } from '../../../core/steps/service-short-names.ts';
import { textAt } from '../../../core/values/value.ts';
import type { MissingApis, Outlook, PlannedStep } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { splitFullName } from '../iam/requests.ts';
import { containerService } from '../names.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import type { ApiInProject, CalledApis } from '../read-kit/called-apis.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { isNumber } from '../transport/failure-details.ts';
import { enableCommand } from '../transport/gcloud-command.ts';
import { projectOfAccount, type Quota, quotaProjectFor } from '../transport/quota-project.ts';
import { containerName, isContainer, isKnownName } from './places.ts';
import { preflightRulesOf } from './service-rules.ts';

const hostOf = (service: string) => `${service}.googleapis.com`;

/** The APIs that infra itself calls in every run. */
export const BASE_APIS = SHORT_NAMES.map(hostOfService);

export const projectOf = ({ declaration, desired }: PlannedStep) => kindOf(declaration).order.project?.(desired) ?? '';
export const isEnable = ({ declaration, change }: PlannedStep) =>
  kindOf(declaration).write === 'services' && change !== 'delete';

/** The API that a step's writes call. A grant goes to the API of the resource that has the policy. */
export function apiOf({ declaration, desired }: PlannedStep): string {
  const { order, policyEdit } = kindOf(declaration);
  if (policyEdit === undefined) return order.api ?? hostOf(declaration.action.service);
  const resource = textAt(desired, 'resource');
  return order.api ?? hostOf(splitFullName(resource)?.service ?? containerService(resource));
}

export interface ApiContext {
  readonly reads: Reads;
  readonly quota: Quota;
  readonly trials: Pick<CalledApis, 'passed' | 'refused'>;
  /** The caller's e-mail address, if it is known to be a service account. */
  readonly account?: string | undefined;
  /** All writes of the plan, including those of other identities. */
  readonly plan: readonly PlannedStep[];
}

export interface NeededApi extends ApiInProject {
  /** The project, as a message names it. */
  readonly where: string;
}

/** Says in which projects the steps' APIs have to be enabled, and which of them are off. */
export class Apis {
  readonly #context: ApiContext;
  readonly #projectOfAccount: string | null;
  readonly #newProjects: ReadonlySet<string | undefined>;
  readonly #enables: ReadonlyMap<string, readonly PlannedStep[]>;

  constructor(context: ApiContext) {
    const { account, plan } = context;
    this.#context = context;
    this.#projectOfAccount = projectOfAccount(account);
    this.#newProjects = new Set(plan.filter((one) => one.change === 'create' && isContainer(one)).map(containerName));
    this.#enables = Map.groupBy(plan.filter(isEnable), projectOf);
  }

  /** Whether the plan creates the project. */
  isNew(project: string): boolean {
    return this.#newProjects.has(`projects/${project}`);
  }

  /** Whether the plan has yet to make the step's project, or to enable an API in it. */
  isProjectUnready(step: PlannedStep): boolean {
    const [project, { api = '' }] = [projectOf(step), kindOf(step.declaration).order];
    return this.isNew(project) || this.#willEnable({ api, project });
  }

  /** For a project that is known only by its number, while steps name projects by their ids. */
  willEnableAnywhere(api: string): boolean {
    return [...this.#enables.keys()].some((project) => this.#enablesIn(project, api));
  }

  #willEnable({ api, project }: ApiInProject): boolean {
    return isNumber(project) ? this.willEnableAnywhere(api) : this.#enablesIn(project, api);
  }

  #enablesIn(project: string, api: string): boolean {
    const enabled = this.#enables.get(project)?.map(({ desired }) => textAt(desired, 'service')) ?? [];
    return enabled.some((one) => one === api || preflightRulesOf(one).alsoEnables?.map(hostOf).includes(api));
  }

  /** Where the step's API has to be on already. Leaves out the caller's project if that is not known. */
  neededBy(step: PlannedStep): readonly NeededApi[] {
    if (preflightRulesOf(apiOf(step)).isAlwaysOn) return [];
    return this.#placesOf(step).filter((needed) => !this.#willEnable(needed));
  }

  #placesOf(step: PlannedStep): readonly NeededApi[] {
    const [api, own] = [apiOf(step), projectOf(step)];
    const { enabledIn, asksForQuotaProject } = preflightRulesOf(api);
    const { quota } = this.#context;
    const sent = asksForQuotaProject ? quota.quotaProject : quotaProjectFor(quota, api);
    const countsAccount =
      enabledIn === "caller's project" || enabledIn === 'both projects' || enabledIn === 'both for polls';
    const callers = sent ?? (countsAccount ? this.#projectOfAccount : null);
    const inOwn = [{ api, project: own, where: `the project ${own}` }];
    const inCallers = callers === null ? [] : [{ api, project: callers, where: `the quota project ${callers}` }];
    const inOther = callers === own ? [] : inCallers;
    // The plan has just read an existing resource through this API, but it has polled no operation.
    const wasRead = step.observation !== null;
    if (enabledIn === 'both for polls') return [...(wasRead ? [] : inOwn), ...inOther];
    if (wasRead) return [];
    if (own === '' || enabledIn === 'quota project' || (enabledIn === "caller's project" && callers !== null))
      return inCallers;
    return enabledIn === 'own project' || this.#context.trials.passed.has(api) ? inOwn : [...inOwn, ...inOther];
  }

  /**
   * The APIs that the plan's reads found off, and those that the steps need and no read has tried, such as behind a
   * network that is still to be created. With `scope`, the tried ones are checked too.
   */
  async missing(steps: readonly PlannedStep[], scope?: 'everywhere'): Promise<MissingApis | null> {
    const { trials, quota } = this.#context;
    const called = new Set([...BASE_APIS, ...steps.map(apiOf)]);
    const refused = trials.refused.filter((one) => called.has(one.api) && !this.#willEnable(one));
    const wasRefused = among(refused);
    const inKnownProjects = (step: PlannedStep) =>
      this.neededBy(step).filter(({ project }) => isKnownName(project, step));
    const isInDoubt = (one: ApiInProject) => {
      // The preflight has its own check of new projects. A playbook that enables nothing in one may leave that to others.
      if (this.isNew(one.project)) return scope === undefined && this.#enables.has(one.project);
      return scope === 'everywhere' || wasRefused(one) || !trials.passed.has(one.api);
    };
    const needed = distinctBy(steps.flatMap(inKnownProjects), keyOf).filter(isInDoubt);
    const areOff = await Promise.all(needed.map((one) => this.#isOff(one)));
    const listed = needed.filter((_, index) => areOff[index]);
    const all = distinctBy([...refused, ...listed], keyOf);
    if (all.length === 0) return null;
    // Some APIs work in a project that has not enabled them. And one that the plan enables may bring others along.
    const isCertain = among(
      listed.filter(
        (one) => (wasRefused(one) || one.project === quota.quotaProject) && !this.#enables.has(one.project),
      ),
    );
    const apis = new Set(all.map(({ api }) => api));
    const isListed = among(listed);
    const outlookOf = (step: PlannedStep): Outlook => {
      const own = this.neededBy(step);
      return own.some(isCertain) ? 'fails' : own.some(isListed) ? 'may fail' : 'unknown';
    };
    const callers = steps.filter((step) => apis.has(apiOf(step)));
    return {
      ...this.#inWords(all),
      count: all.length,
      steps: new Map(callers.map((step) => [step.declaration.address, outlookOf(step)])),
    };
  }

  async #isOff({ api, project }: ApiInProject): Promise<boolean> {
    if (this.isNew(project)) return true;
    const enabled = await enabledServices(project, this.#context.reads);
    return enabled.kind === 'ok' && !enabled.value.has(api);
  }

  #inWords(missing: readonly ApiInProject[]): Pick<MissingApis, 'detail' | 'hint'> {
    const groups = [...Map.groupBy(missing, ({ project }) => project)]
      .map(([project, own]) => ({ project, apis: own.map(({ api }) => api).sort() }))
      .sort((a, b) => (a.project < b.project ? -1 : 1));
    const sentences = groups.map(({ project, apis }) => {
      const noun = project === this.#context.quota.quotaProject ? 'quota project' : 'project';
      return `The plan needs ${apis.join(', ')} in the ${noun} ${project}, and does not enable ${apis.length === 1 ? 'it' : 'them'} there.`;
    });
    const existing = groups.filter(({ project }) => !this.isNew(project));
    const commands = existing.map(({ project, apis }) => hintText(enableCommand(apis, project)));
    const hint = commands.length === 0 ? ADD_TO_SERVICES : onRealCloud(commands.join(' && '));
    return { detail: sentences.join(' '), hint };
  }
}

const ADD_TO_SERVICES = "Add each to `services` in the step that enables the project's APIs.";

const keyOf = ({ api, project }: ApiInProject) => `${project} ${api}`;

function among(all: readonly ApiInProject[]): (one: ApiInProject) => boolean {
  const keys = new Set(all.map(keyOf));
  return (one) => keys.has(keyOf(one));
}
