import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../core/resource.ts';
import { display, isJsonObject, type JsonObject, textAt, type ValueObject } from '../../../core/value.ts';
import type { Target } from '../../lifecycle-provider.ts';
import {
  type ApiRequest,
  type Declared,
  type Foreign,
  type ResourceDefinition,
  resultShape,
  segment,
} from '../define-resource.ts';
import { inProject } from '../hierarchy/urns.ts';
import { billingAccountField, present, projectIdField, refuseWildcards, withCollection } from '../inputs.ts';
import { given, type Listed, mapSome, type Survey } from '../inventory/listing.ts';
import { ABSENT, found, invisible, isInsidePending, knownPlace } from '../observing.ts';
import type { Reads } from '../reads.ts';

const BILLING_INFO = resultShape(['name', 'projectId', 'billingAccountName', 'billingEnabled']);
const URN = 'google:cloudbilling:billing-link:';

const declare = ({ project_id, billing_account }: ValueObject): Declared => ({
  desired: present({ project_id, billing_account }),
  options: {},
});

export const kind: ResourceDefinition = {
  type: 'billing-link',
  service: 'cloudbilling',
  noun: 'billing link',
  example: { project_id: 'acme-logs', billing_account: '0A1B2C-3D4E5F-6A7B8C' },
  words: { subject: 'of project {project_id}', verbs: ['link', 'remove'] },
  order: {
    stage: 'billing',
    project: (desired) => textAt(desired, 'project_id'),
    needsAccessTo: (desired) => textAt(desired, 'billing_account'),
  },
  places: (desired) => ({
    billing_account: desired['billing_account'],
    project_id: `projects/${textAt(desired, 'project_id')}`,
  }),
  fields: { project_id: 'identity', billing_account: 'mutable' },
  actions: [
    {
      name: 'cloudbilling.projects.link',
      kind: 'ensure',
      converge: 'ensure_billing_link',
      result: BILLING_INFO,
      input: [projectIdField, billingAccountField({ required: true })],
      declare,
    },
    {
      name: 'cloudbilling.projects.unlink',
      kind: 'delete',
      converge: 'destroy',
      result: BILLING_INFO,
      input: [projectIdField, billingAccountField({})],
      check: refuseWildcards(['project_id', 'billing_account']),
      declare,
    },
  ],
  urn: (desired) => `${URN}${textAt(desired, 'project_id')}`,
  beforeProject: URN,
  requests,
  fromForeign,
  containers: inProject,
  removal: (desired) => ({ action: 'google.cloudbilling.projects.unlink', input: desired }),
  permissions: {
    create: ['resourcemanager.projects.createBillingAssignment'],
    update: ['resourcemanager.projects.createBillingAssignment'],
    delete: ['resourcemanager.projects.deleteBillingAssignment'],
    read: ['resourcemanager.projects.get'],
  },
  observe,
  listing: { name: 'billing_link', list },
  answerProblem: ({ change, desired }, resource) => {
    const wanted = change === 'delete' ? '' : textAt(desired, 'billing_account');
    return textAt(resource, 'billingAccountName') === wanted
      ? null
      : `The link was written, and the answer shows "${textAt(resource, 'billingAccountName')}" instead of "${wanted}".`;
  },
  answerWarnings: ({ change, declaration }, resource) =>
    change === 'delete' || resource['billingEnabled'] === true ? [] : [billingDisabled(resource, declaration.address)],
};

function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const billingAccountName = change === 'delete' ? '' : display(desired['billing_account'] ?? '');
  return [
    {
      service: 'billing',
      method: 'PUT',
      path: `projects/${segment(desired['project_id'])}/billingInfo`,
      body: { billingAccountName },
    },
  ];
}

function normalizeBillingInfo(projectId: string, resource: JsonObject): JsonObject {
  return { project_id: projectId, billing_account: textAt(resource, 'billingAccountName') };
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  if (isInsidePending(target)) return unlinked(target, reads);
  const projectId = textAt(target.desired, 'project_id');
  const answer = await reads.billingInfo(projectId, knownPlace(target, 'billing_account'));
  if (answer.kind === 'failed') return invisible(answer, target, `The billing link of the project ${projectId}`);
  return textAt(answer.value, 'billingAccountName') === '' ? unlinked(target, reads) : see(answer.value, target, reads);
}

async function unlinked(target: Target, reads: Reads): Promise<Observation> {
  const warnings = target.forDelete ? [] : await closedAccount(target, '', reads);
  return warnings.length === 0 ? ABSENT : { kind: 'absent', warnings };
}

async function see(resource: JsonObject, target: Target, reads: Reads): Promise<Observation> {
  const actual = normalizeBillingInfo(textAt(target.desired, 'project_id'), resource);
  return found(resource, {
    actual,
    state: 'linked',
    warnings: target.forDelete
      ? [stopsWorkloads(target, 'Unlinking billing')]
      : [...leftAccount(actual, target), ...(await billingWarnings(resource, target, reads))],
    blockers: target.forDelete ? otherAccount(actual, target) : [],
  });
}

function leftAccount(actual: JsonObject, target: Target): readonly Diagnostic[] {
  const [left, wanted] = [textAt(actual, 'billing_account'), knownPlace(target, 'billing_account')];
  if (wanted === null || left === wanted) return [];
  const detail = `The project is linked to ${left} now, and will be billed to ${wanted} instead.`;
  return [diagnostic('BILLING_LINKED', detail, { address: target.declaration.address, severity: 'warning' })];
}

async function billingWarnings(resource: JsonObject, target: Target, reads: Reads): Promise<readonly Diagnostic[]> {
  const closed = await closedAccount(target, textAt(resource, 'billingAccountName'), reads);
  if (closed.length > 0) return closed;
  const isCurrent = textAt(resource, 'billingAccountName') === knownPlace(target, 'billing_account');
  return isCurrent && resource['billingEnabled'] === false
    ? [billingDisabled(resource, target.declaration.address)]
    : [];
}

/** Google accepts a link to a closed account, and turns billing off. */
async function closedAccount(target: Target, liveAccount: string, reads: Reads): Promise<readonly Diagnostic[]> {
  const account = knownPlace(target, 'billing_account');
  const wanted = account === null ? null : await reads.billingAccount(account);
  if (wanted?.kind !== 'ok' || wanted.value['open'] !== false) return [];
  const detail = `${account} is closed: a link to it does not enable billing.`;
  const closed = diagnostic('BILLING_CLOSED', detail, { address: target.declaration.address, severity: 'warning' });
  return account === liveAccount ? [closed] : [closed, stopsWorkloads(target, 'Linking to a closed account')];
}

function stopsWorkloads({ desired, declaration: { address } }: Target, cause: string): Diagnostic {
  const detail = `${cause} stops all paid workloads in ${textAt(desired, 'project_id')}. Google may then delete their data.`;
  return diagnostic('STOPS_WORKLOADS', detail, { address });
}

function billingDisabled(resource: JsonObject, address: string): Diagnostic {
  return diagnostic(
    'BILLING_DISABLED',
    `The project is linked to ${textAt(resource, 'billingAccountName')}, but billing is not enabled: the account is closed or suspended.`,
    { address },
  );
}

/** Blocks an unlink if the live account differs from the one in the step or, failing that, in the log. */
function otherAccount(actual: JsonObject, target: Target): readonly Diagnostic[] {
  const live = textAt(actual, 'billing_account');
  const account = knownPlace(target, 'billing_account') ?? recordedAccount(target);
  if (account === null || account === live) return [];
  const detail = `The project is linked to ${live} and not to ${account}; that link is left alone.`;
  const hint = `To unlink that account, write billing_account: ${live} into the input of an unlink step.`;
  return [diagnostic('NOT_OURS', detail, { address: target.declaration.address, hint })];
}

function recordedAccount({ recorded }: Target): string | null {
  const account = isJsonObject(recorded) ? textAt(recorded, 'billing_account') : '';
  return account === '' ? null : withCollection('billingAccounts', account);
}

function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(URN)) return null;
  const account = ['billing_account', 'billingAccount', 'billingAccountName', 'billing_account_name']
    .map((key) => textAt(desired, key))
    .find((value) => value !== '');
  return {
    urn,
    desired: {
      project_id: urn.slice(URN.length),
      ...(account === undefined ? {} : { billing_account: withCollection('billingAccounts', account) }),
    },
  };
}

async function list(survey: Survey): Promise<Listed> {
  const resources = [...(await readLinks(survey))].map(([id, link]) => {
    const { billingEnabled } = link;
    return {
      id,
      name: accountOf(link),
      ...(typeof billingEnabled === 'boolean' ? { status: billingEnabled ? 'ENABLED' : 'DISABLED' } : {}),
    };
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

const PROBES = 5;

/**
 * The billing info of each linked project. Reads a few projects to learn their accounts, lists those accounts, then
 * reads the remaining projects one by one.
 */
async function readLinks({ projectIds: projects, reads }: Survey): Promise<ReadonlyMap<string, JsonObject>> {
  const links = new Map<string, JsonObject>();
  const ask = async (some: readonly string[]): Promise<void> => {
    const answers = await mapSome(some, (projectId) => reads.billingInfo(projectId));
    for (const [index, projectId] of some.entries()) {
      const answer = answers[index];
      if (answer !== undefined) links.set(projectId, given(answer, `The billing link of ${projectId}`));
    }
  };
  await ask(projects.slice(0, PROBES));
  if (projects.length > PROBES) {
    const accounts = [...new Set([...links.values()].map(accountOf))].filter((account) => account !== '');
    for (const listed of await mapSome(accounts, (account) => reads.linkedTo(account))) {
      if (listed.kind === 'ok') for (const [projectId, link] of listed.value) links.set(projectId, link);
    }
    await ask(projects.filter((projectId) => !links.has(projectId)));
  }
  const isLinked = (projectId: string) => accountOf(links.get(projectId) ?? {}) !== '';
  return new Map(projects.filter(isLinked).map((projectId) => [projectId, links.get(projectId) ?? {}]));
}

function accountOf(link: JsonObject): string {
  return textAt(link, 'billingAccountName');
}
