import { type Hint, hintOf } from '../../../core/advice.ts';
import { groupBy } from '../../../core/graph.ts';
import { cloudUrl, isShortName, SHORT_NAMES } from '../../../core/steps/services.ts';
import { listOf, textAt } from '../../../core/values/value.ts';
import type { PlannedWrite, PreflightFinding } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { numberedName } from '../generic/read/lookups.ts';
import { splitFullName } from '../iam/requests.ts';
import { nameSegments } from '../names.ts';
import type { Reads } from '../reads/reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { enableCommand, LIST_OPEN_ACCOUNTS, linkCommand } from '../transport/gcloud-command.ts';
import type { Preflight } from './access.ts';
import { containerName, genericResource, isContainer, isKnownName } from './places.ts';
import { preflightRulesOf } from './service-rules.ts';

const hostOf = (service: string) => `${service}.googleapis.com`;

/** The APIs that infra itself calls in every run. */
export const BASE_APIS = SHORT_NAMES.map((name) => new URL(cloudUrl(name)).host);

const projectOf = ({ declaration, desired }: PlannedWrite) => kindOf(declaration).order.project?.(desired) ?? '';
const isEnable = ({ declaration, change }: PlannedWrite) =>
  kindOf(declaration).write === 'services' && change !== 'delete';
const accountOf = ({ declaration, desired, change }: PlannedWrite) =>
  change === 'delete' ? undefined : kindOf(declaration).order.needsAccessTo?.(desired);
const mayGrantOnProject = ({ declaration, desired }: PlannedWrite) =>
  declaration.action.isGrant === true && splitFullName(textAt(desired, 'resource')) === null;

/** An API that a write calls, and the project in which it has to be enabled. */
interface NeededApi {
  readonly api: string;
  readonly project: string;
  /** The project, as a message names it. */
  readonly where: string;
}

/** Checks that a write's API is on and its project is paid for, now or by this plan. */
export class Services {
  readonly #reads: Reads;
  readonly #quotaProject: string | null;
  readonly #projectOfAccount: string | null;
  readonly #hasGrants: boolean;
  readonly #newProjects: ReadonlySet<string | undefined>;
  readonly #enables: ReadonlyMap<string, readonly PlannedWrite[]>;
  readonly #links: ReadonlyMap<string, readonly PlannedWrite[]>;
  readonly #linksTo: ReadonlyMap<string | undefined, readonly PlannedWrite[]>;

  constructor({ reads, quotaProject, account = '', plan }: Preflight) {
    const links = plan.filter((write) => accountOf(write) !== undefined);
    this.#reads = reads;
    this.#quotaProject = quotaProject;
    this.#projectOfAccount = /@([a-z][a-z\d-]+)\.iam\.gserviceaccount\.com$/.exec(account)?.[1] ?? null;
    this.#hasGrants = plan.some((one) => one.change === 'create' && mayGrantOnProject(one));
    this.#newProjects = new Set(plan.filter((one) => one.change === 'create' && isContainer(one)).map(containerName));
    this.#enables = groupBy(plan.filter(isEnable), projectOf);
    this.#links = groupBy(links, projectOf);
    this.#linksTo = groupBy(links, accountOf);
  }

  async findings(write: PlannedWrite): Promise<readonly PreflightFinding[]> {
    const account = accountOf(write);
    const found = await Promise.all([
      ...this.#neededApis(write).map((needed) => this.#api(needed)),
      this.#projectNumber(write),
      account === undefined ? this.#billing(write) : this.#account(account),
      account === undefined ? null : this.#linkCount(account),
    ]);
    return found.filter((finding) => finding !== null);
  }

  /** Whether the plan has yet to make the write's project, or to enable an API in it. */
  isProjectUnready(write: PlannedWrite): boolean {
    const [project, { api = '' }] = [projectOf(write), kindOf(write.declaration).order];
    return this.#newProjects.has(`projects/${project}`) || this.#willEnable(api, project);
  }

  #willEnable(api: string, project: string): boolean {
    const enabled = this.#enables.get(project)?.map(({ desired }) => textAt(desired, 'service')) ?? [];
    return enabled.some((one) => one === api || preflightRulesOf(one).alsoEnables?.map(hostOf).includes(api));
  }

  /** For an API that counts against the caller's project, which a refusal names by its number. */
  #willEnableAnywhere(api: string): boolean {
    return [...this.#enables.keys()].some((project) => this.#willEnable(api, project));
  }

  async #api(needed: NeededApi): Promise<PreflightFinding | null> {
    const { api, project } = needed;
    if (preflightRulesOf(api).isOn === 'always' || this.#willEnable(api, project)) return null;
    if (!isKnownName(project)) return { answer: 'unknown', detail: `The project that needs ${api} is not known yet.` };
    return this.#newProjects.has(`projects/${project}`) ? inNewProject(needed) : inLiveProject(needed, this.#reads);
  }

  /** Leaves out the caller's project if that is not known. */
  #neededApis(write: PlannedWrite): readonly NeededApi[] {
    const api = apiOf(write);
    const { enabledIn } = preflightRulesOf(api);
    const own = projectOf(write);
    const countsAccount = enabledIn === "caller's project" || enabledIn === 'both projects';
    const callers = this.#quotaProject ?? (countsAccount ? this.#projectOfAccount : null);
    const inOwn = [{ api, project: own, where: `the project ${own}` }];
    const inCallers = callers === null ? [] : [{ api, project: callers, where: `the quota project ${callers}` }];
    // The plan has just read an existing resource through this API, but it has polled no operation.
    const wasRead = write.observation !== null;
    if (enabledIn === 'both projects') return [...(wasRead ? [] : inOwn), ...(callers === own ? [] : inCallers)];
    if (wasRead) return [];
    return own === '' || enabledIn === 'quota project' || (countsAccount && callers !== null) ? inCallers : inOwn;
  }

  /** The plan does not read a resource whose parent it creates, so the number may not have been asked for yet. */
  async #projectNumber(write: PlannedWrite): Promise<PreflightFinding | null> {
    const project = projectOf(write);
    const { needsProjectNumber = genericResource(write)?.rules.import.listedByFullName } = preflightRulesOf(
      apiOf(write),
    );
    const exists = project !== '' && isKnownName(project) && !this.#newProjects.has(`projects/${project}`);
    if (needsProjectNumber !== true || !exists) return null;
    const numbered = await numberedName(`projects/${project}`, this.#reads);
    if (numbered.kind === 'ok') return null;
    const { why, refusal } = numbered;
    const isOff = why.code === 'API_DISABLED';
    if (isOff && this.#willEnableAnywhere('cloudresourcemanager.googleapis.com')) return null;
    // Any other refusal may be cured by a grant of this plan.
    const isCertain = isOff || (refusal?.status === 403 && !this.#hasGrants);
    return { answer: isCertain ? 'no' : 'unknown', detail: why.detail, hint: hintOf(why) };
  }

  /** A paid API can't be enabled without billing. One that is on takes no new resources once the account has closed. */
  async #billing(write: PlannedWrite): Promise<PreflightFinding | null> {
    const project = projectOf(write);
    const api = isEnable(write) ? textAt(write.desired, 'service') : (kindOf(write.declaration).order.api ?? '');
    if (write.change !== 'create' || !preflightRulesOf(api).needsBilling || project === '' || !isKnownName(project))
      return null;
    // The billing link's own step reports any problem with its account.
    if (this.#links.has(project)) return null;
    const isNew = this.#newProjects.has(`projects/${project}`);
    const link = isNew ? null : await this.#reads.billingInfo(project);
    if (link?.kind === 'failed') {
      const detail = `${api} needs billing, and the link of ${project} can't be read. ${link.why.detail}`;
      return isEnable(write) ? { answer: 'unknown', detail, hint: hintOf(link.why) } : null;
    }
    const account = textAt(link?.value ?? {}, 'billingAccountName');
    if (link?.value['billingEnabled'] === true || (account === '' && !isEnable(write))) return null;
    const state = account === '' ? 'has no billing account' : `is linked to ${account}, which is closed or suspended`;
    const hint = isNew ? 'Add a google.cloudbilling.projects.link step.' : linkCommand(project);
    return { answer: 'no', detail: `${api} needs billing, and the project ${project} ${state}.`, hint };
  }

  /** Google accepts a link to a closed account, and leaves billing off. */
  async #account(account: string): Promise<PreflightFinding | null> {
    if (!isKnownName(account)) return { answer: 'unknown', detail: 'The billing account is not known yet.' };
    const read = await this.#reads.billingAccount(account);
    if (read.kind === 'failed') {
      const { code, detail } = read.why;
      const hint = hintOf(read.why);
      const willBeOn = this.#willEnableAnywhere('cloudbilling.googleapis.com');
      if (code === 'API_DISABLED' && !willBeOn) return { answer: 'no', detail, hint };
      return { answer: 'unknown', detail: `Google did not say whether ${account} is open. ${detail}`, hint };
    }
    if (read.value['open'] === true) return null;
    return { answer: 'no', detail: `${account} is closed.`, hint: LIST_OPEN_ACCOUNTS };
  }

  /** No API tells an account's limit of projects, so the user gets the count. */
  async #linkCount(account: string): Promise<PreflightFinding | null> {
    if (!isKnownName(account)) return null;
    const query = { pageSize: '100' };
    const request = { service: 'billing', method: 'GET', path: `${nameSegments(account)}/projects`, query } as const;
    const page = await this.#reads.get(request);
    if (page.kind === 'failed') return null;
    const { projectBillingInfo, nextPageToken } = page.value;
    const linked = `${nextPageToken ? 'more than ' : ''}${listOf(projectBillingInfo).length}`;
    const added = this.#linksTo.get(account)?.length;
    return { answer: 'yes', detail: `projects of ${account}: ${linked} linked, ${added} to link` };
  }
}

/** The API of a write's first request. A regional host belongs to its service's API. */
function apiOf(write: PlannedWrite): string {
  const { order, policyEdit, requests } = kindOf(write.declaration);
  const { service = '' } = requests(write)[0] ?? {};
  if (isShortName(service)) return new URL(cloudUrl(service)).host;
  const granted = /^\/\/([\w.]+)\//.exec(textAt(write.desired, 'resource'))?.[1];
  return order.api ?? (policyEdit && granted) ?? service;
}

function notEnabled({ api, where }: NeededApi, hint: Hint): PreflightFinding {
  return { answer: 'no', detail: `${api} is not enabled in ${where}, and this plan does not enable it.`, hint };
}

function inNewProject(needed: NeededApi): PreflightFinding | null {
  if (preflightRulesOf(needed.api).isOn === 'in new projects') return null;
  return notEnabled(needed, 'Add a google.serviceusage.services.enable step.');
}

async function inLiveProject(needed: NeededApi, reads: Reads): Promise<PreflightFinding | null> {
  const { api, project, where } = needed;
  const enabled = await enabledServices(project, reads);
  if (enabled.kind === 'ok') return enabled.value.has(api) ? null : notEnabled(needed, enableCommand([api], project));
  const { code, detail } = enabled.why;
  const hint = hintOf(enabled.why);
  if (code === 'API_DISABLED' && api === 'serviceusage.googleapis.com') return { answer: 'no', detail, hint };
  // The checks of permissions and billing accounts call these APIs, and fail by themselves if one is disabled.
  if (BASE_APIS.includes(api)) return null;
  return { answer: 'unknown', detail: `The APIs of ${where} can't be listed. ${detail}`, hint };
}
