import { onRealCloud } from '../../../../core/command-hints.ts';
import type { Details } from '../../transport/failure-details.ts';
import type { FailureRule, ServiceFailures } from '../../transport/failure-rule.ts';
import { safeId } from '../../transport/gcloud-command.ts';

const NAME_TAKEN = 'A sibling folder has this name; names are unique under a parent.';
const PARENT_DELETED = 'The parent is pending deletion; undelete it or name another one.';

const RULES: readonly FailureRule[] = [
  // The errors of folders.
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

  // The errors of projects.
  {
    when: [{ violation: /^LIEN$/ }],
    code: 'LIEN',
    cause: 'A lien protects the project against deletion; to delete the project, remove the lien first.',
    hint: ({ violations }) => {
      const name = /^(?:liens\/)?(p(\d+)-.+)$/.exec(violations.find(({ type }) => type === 'LIEN')?.subject ?? '');
      if (name === null) return onRealCloud('gcloud alpha resource-manager liens list --project=PROJECT_ID');
      return onRealCloud(
        `gcloud alpha resource-manager liens delete ${safeId('lien', name[1])} --project=${safeId('number', name[2])}`,
      );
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
];

export const failures: ServiceFailures = {
  rules: RULES,
  roles: {
    'resourcemanager.projects.create': 'roles/resourcemanager.projectCreator',
    'resourcemanager.projects.get': 'roles/browser',
    'resourcemanager.projects.list': 'roles/browser',
    'resourcemanager.projects.getIamPolicy': 'roles/browser',
    'resourcemanager.projects.update': 'roles/resourcemanager.projectMover',
    'resourcemanager.projects.move': 'roles/resourcemanager.projectMover',
    'resourcemanager.projects.delete': 'roles/resourcemanager.projectDeleter',
    'resourcemanager.projects.undelete': 'roles/resourcemanager.projectDeleter',
    'resourcemanager.projects.setIamPolicy': 'roles/resourcemanager.projectIamAdmin',
    'resourcemanager.projects.createBillingAssignment': 'roles/billing.projectManager',
    'resourcemanager.projects.deleteBillingAssignment': 'roles/billing.projectManager',
    'resourcemanager.folders.create': 'roles/resourcemanager.folderCreator',
    'resourcemanager.folders.get': 'roles/resourcemanager.folderViewer',
    'resourcemanager.folders.list': 'roles/resourcemanager.folderViewer',
    'resourcemanager.folders.update': 'roles/resourcemanager.folderEditor',
    'resourcemanager.folders.delete': 'roles/resourcemanager.folderEditor',
    'resourcemanager.folders.undelete': 'roles/resourcemanager.folderEditor',
    'resourcemanager.folders.move': 'roles/resourcemanager.folderMover',
    'resourcemanager.folders.getIamPolicy': 'roles/resourcemanager.folderAdmin',
    'resourcemanager.folders.setIamPolicy': 'roles/resourcemanager.folderIamAdmin',
    'resourcemanager.organizations.get': 'roles/resourcemanager.organizationViewer',
    'resourcemanager.organizations.getIamPolicy': 'roles/iam.securityReviewer',
    'resourcemanager.organizations.setIamPolicy': 'roles/resourcemanager.organizationAdmin',
  },
};

function isProjectCreate({ call }: Details): boolean {
  return call?.method === 'POST' && call.path === 'projects';
}
