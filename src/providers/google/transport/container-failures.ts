import { onRealCloud, harmless, advice } from '../../../core/advice.ts';
import { type Details, isActivationBusy, servicesNamed, unbilledProject } from './failure-details.ts';
import type { FailureRule } from './failure-rule.ts';
import { safeId, LIST_OPEN_ACCOUNTS, linkCommand } from './gcloud-command.ts';

const NAME_TAKEN = 'A sibling folder has this name; names are unique under a parent.';
const PARENT_DELETED = 'The parent is pending deletion; undelete it or name another one.';

/** The rows of the failure table about folders, projects, their billing and their services. */
export const CONTAINER_FAILURES: readonly FailureRule[] = [
  // Folders.
  { when: [{ violation: /^FOLDER_NAME_UNIQUENESS_VIOLATION$/ }], code: 'FOLDER_NAME_TAKEN', cause: NAME_TAKEN },
  {
    when: [{ violation: /^(ACTIVE|DELETED)_FOLDER_HEIGHT_VIOLATION$/ }],
    code: 'FOLDER_LIMIT',
    cause: 'The folder would be nested deeper than the limit (10 levels, 20 with deleted ones).',
  },
  {
    when: [{ violation: /^MAX_CHILD_FOLDERS_VIOLATION$/ }],
    code: 'FOLDER_LIMIT',
    cause: 'The parent has the most child folders that are allowed (300).',
  },
  { when: [{ violation: /^PARENT_DELETED_VIOLATION$/ }], code: 'PARENT_DELETED', cause: PARENT_DELETED },
  {
    when: [{ violation: /^RESOURCE_DELETED_VIOLATION$/ }],
    code: 'PENDING_DELETION',
    cause: 'The folder is pending deletion; set undelete: true to get it back.',
  },
  {
    when: [{ violation: /^FOLDER_BEING_MOVED_VIOLATION$/ }],
    code: 'CONFLICT',
    cause: 'The folder, or one above it, is being moved right now; try again when that is over.',
  },
  {
    when: [{ violation: /^CYCLE_INTRODUCED_VIOLATION$/ }],
    code: 'REQUEST_REFUSED',
    cause: 'The folder would end up below itself; choose another parent.',
  },
  {
    when: [{ violation: /^FOLDER_TO_DELETE_NON_EMPTY_VIOLATION$/ }],
    code: 'FOLDER_NOT_EMPTY',
    cause: 'The folder holds active folders or projects, or a firewall policy is attached.',
  },
  {
    when: [{ violation: /^FOLDER_TO_DELETE_CONFIGURED_CAPABILITY_VIOLATION$/ }],
    code: 'REQUEST_REFUSED',
    cause: 'The folder has a capability configured (such as app management); remove it first.',
  },
  { when: [{ text: /violates display name uniqueness/i }], code: 'FOLDER_NAME_TAKEN', cause: NAME_TAKEN },
  { when: [{ text: /destination resource has been deleted/i }], code: 'PARENT_DELETED', cause: PARENT_DELETED },

  // Projects.
  {
    when: [{ violation: /^LIEN$/ }],
    code: 'LIEN',
    cause: 'A lien protects the project against deletion; to delete the project, remove the lien first.',
    hint: ({ violations }) => {
      const name = /^(?:liens\/)?(p(\d+)-.+)$/.exec(violations.find(({ type }) => type === 'LIEN')?.subject ?? '');
      if (name === null) return onRealCloud('gcloud alpha resource-manager liens list --project=PROJECT_ID');
      return onRealCloud(`gcloud alpha resource-manager liens delete ${safeId('lien', name[1])} --project=${safeId('number', name[2])}`);
    },
  },
  {
    when: [{ service: 'crm', text: /active child resource/i }],
    code: 'REQUEST_REFUSED',
    cause: ({ violations }) =>
      `The project still has an active resource (${violations[0]?.subject ?? 'not named'}); delete it first.`,
  },
  {
    when: [
      { text: /project quota(?! to satisfy)/i },
      { service: 'crm', canonical: 'RESOURCE_EXHAUSTED', test: ({ call }) => !call },
    ],
    code: 'PROJECT_QUOTA',
    cause:
      'The identity has used up its number of projects; deleted projects count until they are purged after 30 days.',
    hint: 'ask for more at https://support.google.com/code/contact/project_quota_increase',
  },
  {
    when: [{ service: 'crm', canonical: 'ALREADY_EXISTS', test: isProjectCreate }],
    code: 'PROJECT_ID_TAKEN',
    cause: 'Someone has a project with this id, or it was deleted within 30 days: project ids can never be reused.',
    hint: 'choose another project_id',
  },

  // Billing.
  {
    when: [{ reason: /^UREQ_PROJECT_BILLING_NOT_OPEN$/ }],
    code: 'BILLING_CLOSED',
    cause: 'The billing account that the project is linked to is closed; reopen it or link an open one.',
    hint: LIST_OPEN_ACCOUNTS,
  },
  {
    when: [
      { reason: /^(UREQ_PROJECT_BILLING_NOT_FOUND|BILLING_DISABLED|billingNotEnabled|[uU]serProjectAccountProblem)$/ },
      {
        text: /billing account for [\w ]+ is disabled|(absent|closed|delinquent) billing account|requires billing|billing (is|has) not (been )?enabled/i,
      },
      { violation: /^googleapis\.com\/billing-enabled$/ },
      { text: /billing must be enabled for activation/i },
    ],
    code: 'BILLING_REQUIRED',
    cause: (details) => {
      const project = `the project ${unbilledProject(details) ?? ''}`.trim();
      return `${servicesNamed(details).join(', ') || 'This'} needs billing, and ${project} has no open billing account linked.`;
    },
    hint: (details) =>
      linkCommand(unbilledProject(details)),
  },
  {
    when: [{ canonical: 'FAILED_PRECONDITION', test: isBillingQuota }],
    code: 'BILLING_CAP',
    cause: ({ violations }) =>
      `The billing account (${violations[0]?.subject ?? 'not named'}) has reached its limit of linked projects.`,
    hint: 'unlink a project, or ask for more at https://support.google.com/code/contact/billing_quota_increase',
  },

  // Services.
  {
    when: [{ reason: /^UREQ_TOS_NOT_ACCEPTED$/ }, { violation: /(^|_)TOS(_|$)/ }, { text: /terms of service/i }],
    code: 'TERMS_OF_SERVICE',
    cause: 'Terms of service are not accepted yet, and only a person can accept them.',
    hint: advice`sign in at ${onRealCloud('https://console.cloud.google.com/apis/library')} as a person with rights on the project and enable the API once`,
  },
  {
    when: [
      { reason: /^SERVICE_CONFIG_NOT_FOUND_OR_PERMISSION_DENIED$/ },
      { service: 'serviceusage', text: /^not found or permission denied for service/i },
    ],
    code: 'SERVICE_NOT_FOUND',
    cause: (details) =>
      `${servicesNamed(details).join(', ') || 'The service'} does not exist, or is not shared with this identity. A project that is seconds old can cause this too.`,
    hint: (details) =>
      harmless(`gcloud services list --available --filter=config.name:${safeId('service', servicesNamed(details)[0])}`),
  },
  {
    when: [
      { reason: /^COMMON_SU_SERVICE_HAS_DEPENDENT_SERVICES$/ },
      { text: /is depended on by the following active service/i },
    ],
    code: 'SERVICE_HAS_DEPENDENTS',
    cause: (details) =>
      `Enabled services depend on it: ${servicesNamed(details).join(', ') || 'not named'}. infra never cascades silently; disable them first.`,
  },
  {
    when: [
      { service: 'serviceusage', reason: /SERVICES?_HA(S|VE)_USAGE/i },
      { service: 'serviceusage', text: /SERVICES?_HA(S|VE)_USAGE|usage in the last/i },
    ],
    code: 'SERVICE_IN_USE',
    cause: 'Google refuses to disable the service, because it was used in the last 30 days.',
    hint: 'If nothing needs it any more, plan and apply again with --allow-used-services.',
  },
  {
    when: [{ service: 'serviceusage', test: isActivationBusy }],
    code: 'CONFLICT',
    cause: 'Another activation or deactivation of the same service is in progress; it is over within a minute or two.',
  },
];

function isProjectCreate({ call }: Details): boolean {
  return call?.method === 'POST' && call.path === 'projects';
}

function isBillingQuota({ hasQuotaFailure, violations }: Details): boolean {
  return hasQuotaFailure && violations.some(({ subject, description }) => /billing/i.test(`${subject} ${description}`));
}
