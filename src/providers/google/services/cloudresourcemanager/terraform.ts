import { lastId } from '../../../../core/text/last-part.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { isGeneratedLabel } from '../../definition/generated-labels.ts';
import { type Attributes, isBlock, type TranslatedStep, Withheld } from '../../definition/terraform-attributes.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import { importedByName, plainSteps, type TerraformRules, within } from '../../definition/terraform-rules.ts';
import { bareProject, idOf } from '../../names.ts';
import { encodeName } from '../../tables/names.ts';
import { billingAccount } from '../cloudbilling/terraform.ts';

/** The counterpart of the data source `google_project`. */
export const DESCRIBE_PROJECT = 'google.cloudresourcemanager.projects.describe';

const TAG_BINDING = within('cloudresourcemanager.tagBindings', '{parent}', {
  computed: ['location'],
  takesFullName: 'parent',
  reshape: {
    '': ({ tag_value: value = null, ...rest }) => ({
      ...rest,
      [typeof value === 'string' && value.split('/').length > 2 ? 'tag_value_namespaced_name' : 'tag_value']: value,
    }),
  },
});

export const terraform: TerraformRules = {
  policyShares: {
    project_iam_member_remove: ({ values }) => ({ holder: 'project', bindings: [values], removes: 'these' }),
  },
  prefixes: ['tags'],
  types: {
    tags_tag_key: within('cloudresourcemanager.tagKeys', '{parent}'),
    tags_tag_value: within('cloudresourcemanager.tagValues', 'tagKeys/{parent}'),
    tags_tag_binding: TAG_BINDING,
    tags_location_tag_binding: TAG_BINDING,
    resource_manager_lien: within('cloudresourcemanager.liens', 'projects/{parent}'),
  },
  writtenTypes: {
    folder: {
      container: 'folder',
      nameOf: (attributes) => attributes.fill('folders/{id|name|folder_id}'),
      bareStep: (attributes) => ({
        action: 'cloudresourcemanager.folders.ensure',
        input: { parent: attributes.need('parent'), display_name: attributes.need('display_name') },
      }),
      steps: plainSteps({
        action: 'cloudresourcemanager.folders.ensure',
        input: { parent: '{parent}', display_name: '{display_name}' },
        computed: ['name', 'folder_id', 'lifecycle_state'],
      }),
      refresh: async (stored, reads) => {
        const { parent = null, displayName = null } = active(
          answered(await reads.folder(encodeName(stored.fill('folders/{id|name}')))),
        );
        return { parent, display_name: displayName };
      },
    },
    project: {
      container: 'project',
      nameOf: (attributes) => attributes.fill('projects/{project_id|id}'),
      bareStep: (attributes) => ({
        action: 'cloudresourcemanager.projects.ensure',
        input: { project_id: bareProject(attributes.need('project_id', 'id')) },
      }),
      steps: projectSteps,
      notes: [
        'For auto_create_network = false, first enforce the organisation policy compute.skipDefaultNetworkCreation.',
      ],
      refresh: async (stored, reads) => {
        const id = bareProject(stored.need('project_id', 'id'));
        const live = active(answered(await reads.project(id)));
        const parent = textAt(live, 'parent');
        return {
          project_id: id,
          number: idOf(textAt(live, 'name')),
          name: textAt(live, 'displayName'),
          folder_id: parent.startsWith('folders/') ? parent : null,
          org_id: parent,
          labels: objectOf(live['labels']),
          billing_account: stored.has('billing_account') ? await billingAccount(id, reads) : null,
        };
      },
    },
  },
  givenIds: /\b(?:folders|tagKeys|tagValues)\/\d+\b|(?<=projects\/)\d+\b/,
  imports: {
    folder: importedByName('folder'),
    project: importedByName('project'),
    // The binding of a regional resource has another type, whose id needs the location.
    'cloudresourcemanager.tagBindings': ({ name }) =>
      name.includes('%2Fcloudresourcemanager.') ? { type: 'tags_tag_binding', id: name } : null,
    'cloudresourcemanager.liens': ({ name, project }) =>
      project === '' ? null : { type: 'resource_manager_lien', id: `${project}/${lastId(name)}` },
  },
};

function projectSteps(attributes: Attributes): TranslatedStep[] {
  const id = attributes.need('project_id');
  const parent = attributes.has('folder_id') ? 'folders/{folder_id}' : 'organizations/{org_id}';
  const [name, account = ''] = ['name', 'billing_account'].map((key) => attributes.optional(attributes.take(key), key));
  const given = attributes.take('labels');
  if (given instanceof Withheld) attributes.omit(given.why, 'labels');
  const labels = Object.entries(isBlock(given) ? given : {}).filter(
    ([key, value]) => !isGeneratedLabel(key) && (value === '' || attributes.optional(value, `labels.${key}`)),
  );
  attributes.ignore('number', 'org_id');
  const input = {
    project_id: id,
    ...(attributes.has('folder_id') || attributes.has('org_id') ? { parent: attributes.fill(parent) } : {}),
    ...(name ? { display_name: name } : {}),
    ...(labels.length === 0 ? {} : { labels: Object.fromEntries(labels.map(([key, value]) => [key, String(value)])) }),
  };
  const project = { action: 'cloudresourcemanager.projects.ensure', input };
  const link = { project_id: id, billing_account: account };
  return account ? [project, { suffix: 'billing', action: 'cloudbilling.projects.link', input: link }] : [project];
}

function active(container: JsonObject): JsonObject {
  return container['state'] === 'DELETE_REQUESTED' ? gone() : container;
}
