import { type Code, type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import { type Assessment, NO_OBJECTION, type Write } from '../../../../core/steps/write-assessment.ts';
import { display, type JsonObject, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { textField } from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import { type Foreign, IN_PROJECT, type ResourceDefinition, resultShape } from '../../definition/define-resource.ts';
import { BILLING_ACCOUNT, projectIdField, projectIdIn, refuseWildcards } from '../../definition/inputs.ts';
import { given, type Listed, mapSome, type Survey } from '../../definition/listing.ts';
import { likelyProjectResult } from '../../definition/project-results.ts';
import { nameSegments, segment } from '../../names.ts';
import { type Answer, BILLING_INFO, type ListAnswer, type Reads, valueOr } from '../../read-kit/cached-reads.ts';
import {
  ABSENT,
  awaitsApi,
  found,
  invisible,
  isInsidePending,
  knownPlace,
  notVisible,
} from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';

const URN = 'google:cloudbilling:billing-link:';

/** Pages are read one after another and single links in parallel, so a page costs about as much as ten links. */
const LINKS_WORTH_A_PAGE = 10;
/** A listing reads the links of this many projects to learn which accounts are in use. */
const PROBES = 5;

const accountOf = (link: JsonObject) => textAt(link, 'billingAccountName');
const accountIn = (desired: ValueObject) => textAt(desired, 'billing_account');

export const kind: ResourceDefinition = {
  type: 'billing-link',
  service: 'cloudbilling',
  noun: 'billing link',
  example: { project_id: 'acme-logs', billing_account: '0A1B2C-3D4E5F-6A7B8C' },
  words: { subject: 'of project {project_id}', verbs: ['link', 'remove'] },
  order: { stage: 'billing', project: projectIdIn, needsAccessTo: accountIn },
  places: (desired) => ({ billing_account: desired['billing_account'], ...IN_PROJECT.places(desired) }),
  fields: { project_id: 'identity', billing_account: 'mutable' },
  result: resultShape(['name', 'projectId', 'billingAccountName', 'billingEnabled']),
  actions: [
    {
      name: 'cloudbilling.projects.link',
      kind: 'ensure',
      converge: 'ensure_billing_link',
      likelyResult: likelyProjectResult,
      input: [projectIdField, textField('billing_account', { ...BILLING_ACCOUNT, required: true })],
    },
    {
      name: 'cloudbilling.projects.unlink',
      kind: 'delete',
      input: [projectIdField, textField('billing_account', BILLING_ACCOUNT)],
      check: refuseWildcards(['project_id', 'billing_account']),
    },
  ],
  lateFormats: { billing_account: BILLING_ACCOUNT.format },
  normalize: ({ billing_account: account }) =>
    typeof account === 'string' ? { billing_account: BILLING_ACCOUNT.normalize(account) } : {},
  urn: (desired) => URN + projectIdIn(desired),
  beforeProject: URN,
  requests,
  fromForeign,
  containers: IN_PROJECT.containers,
  traits: { isUpkeep: true, isSettingOfParent: true },
  permissions: {
    create: ['resourcemanager.projects.createBillingAssignment'],
    update: ['resourcemanager.projects.createBillingAssignment'],
    delete: ['resourcemanager.projects.deleteBillingAssignment'],
    read: ['resourcemanager.projects.get'],
  },
  observe,
  find,
  assess,
  listing: { name: 'billing_link', list },
  answerProblem: ({ change, desired }, resource) => {
    const wanted = change === 'delete' ? '' : accountIn(desired);
    if (accountOf(resource) === wanted) return null;
    return `The link was written, and the response shows "${accountOf(resource)}" instead of "${wanted}".`;
  },
  answerWarnings: ({ change, declaration }, resource) =>
    change === 'delete' || resource['billingEnabled'] === true ? [] : [billingDisabled(resource, declaration.address)],
};

function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const billingAccountName = change === 'delete' ? '' : display(desired['billing_account'] ?? '');
  const path = `projects/${segment(projectIdIn(desired))}/billingInfo`;
  return [{ service: 'billing', method: 'PUT', path, body: { billingAccountName } }];
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const [project, wanted] = [projectIdIn(target.desired), knownPlace(target, 'billing_account')];
  const answer = isInsidePending(target) ? null : await readLink(project, wanted, reads);
  if (answer?.kind === 'failed') {
    const name = `The billing link of the project ${project}`;
    return (await awaitsApi(answer, target, reads))
      ? notVisible(answer, target, name)
      : invisible(answer, target, name);
  }
  const link = answer?.value ?? {};
  const live = accountOf(link);
  const warnings =
    target.purpose === 'delete' || wanted === null ? [] : await linkWarnings(link, wanted, target, reads);
  if (live === '') return warnings.length === 0 ? ABSENT : { kind: 'absent', warnings };
  return found(target, link, { actual: { project_id: project, billing_account: live }, state: 'linked', warnings });
}

/** The planner counts the links of all steps, also of those that it reads by itself. So this must, to send its requests. */
function find(target: Target, reads: Reads): Promise<Observation> {
  const { declaration, desired, peers = [] } = target;
  const account = accountIn(desired);
  reads.cached(`peers' links ${account}`, () => {
    for (const peer of peers)
      if (peer.action.name === declaration.action.name && accountIn(peer.desired) === account)
        linksOf(account, reads).wanted.add(projectIdIn(peer.desired));
  });
  return observe(target, reads);
}

async function assess(write: Write, target: Target): Promise<Assessment> {
  if (write.kind !== 'delete') return NO_OBJECTION;
  const obstacles = otherAccount(textAt(write.live.actual, 'billing_account'), target);
  return { obstacles, warnings: [stopsWorkloads(target, 'Unlinking billing')] };
}

/**
 * Looks for the link in the expected account's list. It reads only as many pages as cost less than reading the wanted
 * links one by one: none for one link.
 */
export async function readLink(project: string, account: string | null, reads: Reads): Promise<Answer<JsonObject>> {
  if (account === null) return reads.billingInfo(project);
  const { wanted, source, pages } = linksOf(account, reads);
  wanted.add(project);
  // Lets the other steps that are ready be counted first.
  await new Promise((resolve) => setImmediate(resolve));
  for (let index = 0; index * LINKS_WORTH_A_PAGE < wanted.size - 1; index += 1) {
    pages[index] ??= source.next().then(({ done, value }) => (done ? null : byProject(value, account)));
    const page = await pages[index];
    if (page == null) break;
    const link = page.get(project);
    if (link !== undefined) return { kind: 'ok', value: link };
  }
  return reads.billingInfo(project);
}

function linksOf(account: string, reads: Reads) {
  return reads.cached(`links ${account}`, () => ({
    wanted: new Set<string>(),
    source: reads.pages(linkList(account), 'projectBillingInfo', BILLING_INFO),
    pages: [] as Promise<Links | null>[],
  }));
}

function linkList(account: string): ApiRequest {
  return { service: 'billing', method: 'GET', path: `${nameSegments(account)}/projects`, query: { pageSize: '100' } };
}

type Links = ReadonlyMap<string, JsonObject>;

/** Null if the list can't be read, or has another account's link and so can't be trusted. */
function byProject(listed: ListAnswer, account: string): Links | null {
  if (listed.kind === 'failed' || listed.value.some((link) => accountOf(link) !== account)) return null;
  return new Map(listed.value.map((link) => [textAt(link, 'projectId'), link]));
}

async function linkWarnings(link: JsonObject, wanted: string, target: Target, reads: Reads): Promise<Diagnostic[]> {
  const { address } = target.declaration;
  const warnings: Diagnostic[] = [];
  const warn = (code: Code, text: string) => warnings.push(diagnostic(code, text, { address, severity: 'warning' }));
  const live = accountOf(link);
  if (live !== '' && live !== wanted)
    warn('BILLING_LINKED', `The project is linked to ${live} now, and will be billed to ${wanted} instead.`);
  // Google accepts a link to a closed account, and turns billing off.
  if (valueOr(await reads.billingAccount(wanted), {})['open'] === false) {
    warn('BILLING_CLOSED', `${wanted} is closed: a link to it does not enable billing.`);
    if (live !== wanted) warnings.push(stopsWorkloads(target, 'Linking to a closed account'));
  } else if (live === wanted && link['billingEnabled'] === false) warnings.push(billingDisabled(link, address));
  return warnings;
}

function stopsWorkloads({ desired, declaration: { address } }: Target, cause: string): Diagnostic {
  const detail = `${cause} stops all paid services and machines in ${textAt(desired, 'project_id')}. Google may then delete their data.`;
  return diagnostic('STOPS_WORKLOADS', detail, { address });
}

function billingDisabled(resource: JsonObject, address: string): Diagnostic {
  const detail = `The project is linked to ${accountOf(resource)}, but billing is not enabled: the account is closed or suspended.`;
  return diagnostic('BILLING_DISABLED', detail, { address });
}

/** Blocks an unlink if the live account differs from the one in the step or, failing that, in the log. */
function otherAccount(live: string, target: Target): readonly Diagnostic[] {
  const recorded = accountIn(objectOf(target.recorded));
  const account = knownPlace(target, 'billing_account') ?? (recorded ? BILLING_ACCOUNT.normalize(recorded) : live);
  if (account === live) return [];
  const detail = `The project is linked to ${live} and not to ${account}; that link is left alone.`;
  const hint = `To unlink that account, write billing_account: ${live} into the input of an unlink step.`;
  return [diagnostic('NOT_OURS', detail, { address: target.declaration.address, hint })];
}

function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(URN)) return null;
  const account = ['billing_account', ...BILLING_ACCOUNT.aliases].map((key) => textAt(desired, key)).find(Boolean);
  const project_id = urn.slice(URN.length);
  return { urn, desired: { project_id, ...(account && { billing_account: BILLING_ACCOUNT.normalize(account) }) } };
}

async function list(survey: Survey): Promise<Listed> {
  const links = await readLinks(survey);
  const resources = survey.projectIds.flatMap((id) => {
    const { billingAccountName: name, billingEnabled } = links.get(id) ?? {};
    const status = billingEnabled === undefined ? {} : { status: billingEnabled ? 'ENABLED' : 'DISABLED' };
    return name ? { id, name: String(name), ...status } : [];
  });
  const steps = resources.map(({ id, name }) => ({
    key: `billing_link:${id}`,
    names: [`billing ${id}`],
    home: `projects/${id}`,
    action: 'google.cloudbilling.projects.link',
    input: { project_id: id, billing_account: name },
    droppable: [],
  }));
  return { resources, steps };
}

/** Reads a few projects to learn their accounts, lists those accounts, then reads the remaining projects one by one. */
async function readLinks({ projectIds, reads }: Survey): Promise<Links> {
  const readEach = async (ids: readonly string[]) => {
    const answers = await mapSome(ids, async (id) => ({ id, answer: await reads.billingInfo(id) }));
    return answers.map(({ id, answer }) => [id, given(answer, `The billing link of ${id}`)] as const);
  };
  const links = new Map(await readEach(projectIds.slice(0, PROBES)));
  if (projectIds.length <= PROBES) return links;
  const accounts = [...new Set([...links.values()].map(accountOf))].filter((account) => account !== '');
  const lists = await mapSome(accounts, async (account) =>
    byProject(await reads.list(linkList(account), 'projectBillingInfo', BILLING_INFO), account),
  );
  for (const listed of lists) for (const [id, link] of listed ?? []) links.set(id, link);
  return new Map([...links, ...(await readEach(projectIds.filter((id) => !links.has(id))))]);
}
