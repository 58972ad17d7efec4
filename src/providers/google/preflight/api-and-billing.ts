import { sentence } from '../../../core/command-hints.ts';
import { lazily, listOf, textAt } from '../../../core/values/value.ts';
import type { MissingApis, PlannedWrite, PreflightFinding } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { numberedName } from '../generic/read/project-number-lookups.ts';
import { splitFullName } from '../iam/requests.ts';
import { nameSegments } from '../names.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { LIST_OPEN_ACCOUNTS, linkCommand } from '../transport/gcloud-command.ts';
import { Apis, apiOf, BASE_APIS, isEnable, type NeededApi, projectOf } from './apis.ts';
import type { Preflight } from './missing-permissions.ts';
import { genericResource, isKnownName } from './places.ts';
import { preflightRulesOf } from './service-rules.ts';

const accountOf = ({ declaration, desired, change }: PlannedWrite) =>
  change === 'delete' ? undefined : kindOf(declaration).order.needsAccessTo?.(desired);
const mayGrantOnProject = ({ declaration, desired }: PlannedWrite) =>
  declaration.action.isGrant === true && splitFullName(textAt(desired, 'resource')) === null;

/** Checks that a write's API is on and its project is paid for, now or by this plan. */
export class Services {
  readonly apis: Apis;
  readonly #reads: Reads;
  readonly #missing: () => Promise<MissingApis | null>;
  readonly #hasGrants: boolean;
  readonly #links: ReadonlyMap<string, readonly PlannedWrite[]>;
  readonly #linksTo: ReadonlyMap<string | undefined, readonly PlannedWrite[]>;

  constructor(preflight: Preflight) {
    const { reads, writes, plan } = preflight;
    const links = plan.filter((write) => accountOf(write) !== undefined);
    this.apis = new Apis(preflight);
    this.#reads = reads;
    this.#missing = lazily(() => this.apis.missing(writes, 'everywhere'));
    this.#hasGrants = plan.some((one) => one.change === 'create' && mayGrantOnProject(one));
    this.#links = Map.groupBy(links, projectOf);
    this.#linksTo = Map.groupBy(links, accountOf);
  }

  async findings(write: PlannedWrite): Promise<readonly PreflightFinding[]> {
    const account = accountOf(write);
    const found = await Promise.all([
      ...this.apis.neededBy(write).map((needed) => this.#api(needed, write)),
      this.#projectNumber(write),
      account === undefined ? this.#billing(write) : this.#account(account, write),
      account === undefined ? null : this.#linkCount(account, write),
    ]);
    return found.filter((finding) => finding !== null);
  }

  async #api({ api, project, where }: NeededApi, write: PlannedWrite): Promise<PreflightFinding | null> {
    if (!isKnownName(project, write))
      return { answer: 'unknown', detail: `The project that needs ${api} is not known yet.` };
    const notEnabled = `${api} is not enabled in ${where}, and this plan does not enable it.`;
    // Unlike the console and gcloud, Google's API enables nothing in a new project.
    if (this.apis.isNew(project))
      return { answer: 'no', detail: notEnabled, hint: 'Add a google.serviceusage.services.enable step.' };
    const enabled = await enabledServices(project, this.#reads);
    if (enabled.kind === 'ok')
      return enabled.value.has(api)
        ? null
        : { answer: 'no', detail: notEnabled, hint: (await this.#missing())?.hint ?? null };
    const { code, detail, hint } = enabled.why;
    if (code === 'API_DISABLED' && api === 'serviceusage.googleapis.com') return { answer: 'no', detail, hint };
    // The checks of permissions and billing accounts call these APIs, and fail by themselves if one is disabled.
    if (BASE_APIS.includes(api)) return null;
    return { answer: 'unknown', detail: sentence`The APIs of ${where} can't be listed. ${detail}`, hint };
  }

  /** The plan does not read a resource whose parent it creates, so the number may not have been asked for yet. */
  async #projectNumber(write: PlannedWrite): Promise<PreflightFinding | null> {
    const project = projectOf(write);
    const { needsProjectNumber = genericResource(write)?.rules.import.listedByFullName } = preflightRulesOf(
      apiOf(write),
    );
    const exists = project !== '' && isKnownName(project, write) && !this.apis.isNew(project);
    if (needsProjectNumber !== true || !exists) return null;
    const numbered = await numberedName(`projects/${project}`, this.#reads);
    if (numbered.kind === 'ok') return null;
    const { why, refusal } = numbered;
    const isOff = why.code === 'API_DISABLED';
    if (isOff && this.apis.willEnableAnywhere('cloudresourcemanager.googleapis.com')) return null;
    // Any other refusal may be cured by a grant of this plan.
    const isCertain = isOff || (refusal?.status === 403 && !this.#hasGrants);
    return { answer: isCertain ? 'no' : 'unknown', detail: why.detail, hint: why.hint };
  }

  /** A paid API can't be enabled without billing. One that is on takes no new resources once the account has closed. */
  async #billing(write: PlannedWrite): Promise<PreflightFinding | null> {
    const project = projectOf(write);
    const api = isEnable(write) ? textAt(write.desired, 'service') : (kindOf(write.declaration).order.api ?? '');
    if (
      write.change !== 'create' ||
      !preflightRulesOf(api).needsBilling ||
      project === '' ||
      !isKnownName(project, write)
    )
      return null;
    // The billing link's own step reports any problem with its account.
    if (this.#links.has(project)) return null;
    const isNew = this.apis.isNew(project);
    const link = isNew ? null : await this.#reads.billingInfo(project);
    if (link?.kind === 'failed') {
      const detail = sentence`${api} needs billing, and the link of ${project} can't be read. ${link.why.detail}`;
      return isEnable(write) ? { answer: 'unknown', detail, hint: link.why.hint } : null;
    }
    const account = textAt(link?.value ?? {}, 'billingAccountName');
    if (link?.value['billingEnabled'] === true || (account === '' && !isEnable(write))) return null;
    const state = account === '' ? 'has no billing account' : `is linked to ${account}, which is closed or suspended`;
    const hint = isNew ? 'Add a google.cloudbilling.projects.link step.' : linkCommand(project);
    return { answer: 'no', detail: `${api} needs billing, and the project ${project} ${state}.`, hint };
  }

  /** Google accepts a link to a closed account, and leaves billing off. */
  async #account(account: string, write: PlannedWrite): Promise<PreflightFinding | null> {
    if (!isKnownName(account, write)) return { answer: 'unknown', detail: 'The billing account is not known yet.' };
    const read = await this.#reads.billingAccount(account);
    if (read.kind === 'failed') {
      const { code, detail, hint } = read.why;
      const willBeOn = this.apis.willEnableAnywhere('cloudbilling.googleapis.com');
      if (code === 'API_DISABLED' && !willBeOn) return { answer: 'no', detail, hint };
      return { answer: 'unknown', detail: sentence`Google did not say whether ${account} is open. ${detail}`, hint };
    }
    if (read.value['open'] === true) return null;
    return { answer: 'no', detail: `${account} is closed.`, hint: LIST_OPEN_ACCOUNTS };
  }

  /** No API tells an account's limit of projects, so the user gets the count. */
  async #linkCount(account: string, write: PlannedWrite): Promise<PreflightFinding | null> {
    if (!isKnownName(account, write)) return null;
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
