import type { Json } from '../json.ts';
import { holds, requireEntry, requireProject } from './access.ts';
import { policyRoutes } from './iam/routes.ts';
import { type ApiError, invalidArgument, precondition } from './wire/errors.ts';
import { byName, PAGING, pageAnswer } from './wire/paging.ts';
import type { Decoded } from './wire/request-decoder.ts';
import { type ApiRoutes, type Call, route } from './wire/route.ts';
import { type BillingAccount, isActive, type Project } from './world/state.ts';

const GET = 'billing.accounts.get';

const ACCOUNT = {
  name: 'string',
  open: 'bool',
  displayName: 'string',
  masterBillingAccount: 'string',
  parent: 'string',
  currencyCode: 'string',
} as const;
const INFO = { name: 'string', projectId: 'string', billingAccountName: 'string', billingEnabled: 'bool' } as const;

/** Billing writes zero values out, unlike the other two services. */
function accountJson(account: BillingAccount): Json {
  const { name, open, displayName, masterBillingAccount, parent } = account;
  return { name, open, displayName, masterBillingAccount, parent, currencyCode: 'USD' };
}

function checkAccountName(name: string): void {
  if (!/^billingAccounts\/[0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6}$/.test(name)) throw invalidArgument();
}

function requireAccount(call: Call, permission: string, name = call.name): BillingAccount {
  checkAccountName(name);
  return requireEntry(call, call.world.state.billingAccounts, name, permission);
}

function updateAccount(call: Call<Decoded<typeof ACCOUNT>>): Json {
  const account = requireAccount(call, 'billing.accounts.update');
  if (![undefined, 'displayName', 'display_name'].includes(call.query.updateMask)) throw invalidArgument();
  account.displayName = call.body.displayName ?? account.displayName;
  call.world.touch('billingAccounts', account.name);
  return accountJson(account);
}

function listAccounts(call: Call): Json {
  const { filter = '' } = call.query;
  const parent = call.id === '' ? call.query.parent : call.name;
  const master = /^master_billing_account\s*=\s*"?(billingAccounts\/[0-9A-F-]+)"?$/.exec(filter)?.[1];
  if (filter !== '' && master === undefined) throw invalidArgument();
  const accounts = visibleAccounts(call)
    .filter((account) => master === undefined || account.masterBillingAccount === master)
    .filter((account) => !parent || account.parent === parent);
  return pageAnswer(call, 'billingAccounts', { items: accounts, keyOf: byName, scope: [filter, parent] }, accountJson);
}

function listSubAccounts(call: Call): Json {
  const master = requireAccount(call, GET).name;
  const accounts = visibleAccounts(call).filter((account) => account.masterBillingAccount === master);
  return pageAnswer(call, 'billingAccounts', { items: accounts, keyOf: byName, scope: ['sub', master] }, accountJson);
}

function visibleAccounts(call: Call): readonly BillingAccount[] {
  return Object.values(call.world.state.billingAccounts).filter((account) => holds(call, account.name, GET));
}

/** Always names the project by its id. A closed account is linked but pays for nothing. */
function billingInfo(call: Call, project: Project, accountName = project.billingAccountName): Json {
  const account = call.world.state.billingAccounts[accountName];
  return {
    name: `projects/${project.projectId}/billingInfo`,
    projectId: project.projectId,
    billingAccountName: accountName,
    billingEnabled: account?.open === true,
  };
}

/** Shows the previous account until a change has propagated. */
function getBillingInfo(call: Call): Json {
  const project = requireProject(call, 'get');
  const lag = project.billingLag;
  if (lag === undefined) return billingInfo(call, project);
  lag.reads -= 1;
  if (lag.reads <= 0) delete project.billingLag;
  call.world.touch('projects', project.name);
  return billingInfo(call, project, lag.shown);
}

function updateBillingInfo(call: Call<Decoded<typeof INFO>>): Json {
  const accountName = call.body.billingAccountName ?? '';
  const project = accountName === '' ? requireUnlinkable(call) : requireLinkable(call, accountName);
  if (!isActive(project)) throw precondition();
  const reads = call.world.knobs.billingLagReads ?? 0;
  if (reads > 0 && accountName !== project.billingAccountName)
    project.billingLag = { shown: project.billingAccountName, reads };
  project.billingAccountName = accountName;
  call.world.touch('projects', project.name);
  return billingInfo(call, project);
}

function requireLinkable(call: Call, accountName: string): Project {
  checkAccountName(accountName);
  const project = requireProject(call, 'createBillingAssignment');
  const account = requireAccount(call, 'billing.resourceAssociations.create', accountName);
  const cap = account.projectCap ?? call.world.knobs.billingProjectCap;
  if (cap !== undefined && linkedProjects(call, account).filter((other) => other !== project).length >= cap)
    throw capExceeded(account);
  return project;
}

/** A permission on either the account or the project is enough. */
function requireUnlinkable(call: Call): Project {
  const project = call.world.findProject(call.id);
  const account = project?.billingAccountName;
  if (account && holds(call, account, 'billing.resourceAssociations.delete')) return project;
  return requireProject(call, 'deleteBillingAssignment');
}

function capExceeded(account: BillingAccount): ApiError {
  const description = 'Cloud billing quota exceeded: https://support.google.com/code/contact/billing_quota_increase';
  return precondition([
    { '@type': 'type.googleapis.com/google.rpc.QuotaFailure', violations: [{ subject: account.name, description }] },
  ]);
}

function linkedProjects(call: Call, account: BillingAccount): readonly Project[] {
  return Object.values(call.world.state.projects).filter((project) => project.billingAccountName === account.name);
}

function listBillingInfo(call: Call): Json {
  const account = requireAccount(call, 'billing.resourceAssociations.list');
  const keyOf = (project: Project) => project.projectId;
  const listing = { items: linkedProjects(call, account), keyOf, scope: [account.name] };
  return pageAnswer(call, 'projectBillingInfo', listing, (project) => billingInfo(call, project));
}

const LIST = { query: ['filter', 'parent', ...PAGING] } as const;

export const BILLING_API: ApiRoutes = {
  api: { service: 'cloudbilling', version: 'v1', rpcService: 'google.cloud.billing.v1.CloudBilling' },
  routes: [
    route('ListBillingAccounts', 'GET billingAccounts', listAccounts, LIST),
    route('ListBillingAccounts', 'GET organizations/{id}/billingAccounts', listAccounts, LIST),
    route('ListBillingAccounts', 'GET billingAccounts/{id}/subAccounts', listSubAccounts, LIST),
    route('GetBillingAccount', 'GET billingAccounts/{id}', (call) => accountJson(requireAccount(call, GET))),
    route('UpdateBillingAccount', 'PATCH billingAccounts/{id}', updateAccount, {
      query: ['updateMask'],
      body: ACCOUNT,
      bodyField: 'account',
    }),
    route('ListProjectBillingInfo', 'GET billingAccounts/{id}/projects', listBillingInfo, { query: PAGING }),
    route('GetProjectBillingInfo', 'GET projects/{id}/billingInfo', getBillingInfo),
    route('UpdateProjectBillingInfo', 'PUT projects/{id}/billingInfo', updateBillingInfo, {
      body: INFO,
      bodyField: 'project_billing_info',
    }),
    ...policyRoutes('billingAccounts'),
  ],
};
