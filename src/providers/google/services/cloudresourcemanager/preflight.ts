import { textAt } from '../../../../core/values/value.ts';
import type { AskedWrite, OwnNeed, PreflightRules } from '../../definition/preflight-rules.ts';
import { policyResource, splitFullName } from '../../iam/requests.ts';
import { HIERARCHY } from '../../names.ts';

export const preflight: PreflightRules = {
  permissionPrefix: 'resourcemanager',
  enabledIn: 'quota project',
  ownNeeds: { 'cloudresourcemanager.tagBindings': tagBindingNeeds },
  doctorAsks: {
    project: [
      'resourcemanager.projects.get',
      'resourcemanager.projects.update',
      'resourcemanager.projects.getIamPolicy',
      'resourcemanager.projects.setIamPolicy',
    ],
    parent: [
      'resourcemanager.folders.create',
      'resourcemanager.folders.list',
      'resourcemanager.projects.create',
      'resourcemanager.projects.list',
    ],
  },
};

/** A binding needs one permission on the tag's value, and one of the tagged resource's own service on that resource. */
function tagBindingNeeds({ verb, desired, fields, live, permissionOn }: AskedWrite): readonly OwnNeed[] {
  const tagged = policyResource(textAt(fields, 'parent'));
  const { service = 'cloudresourcemanager', name = '' } = splitFullName(tagged) ?? {};
  const holder = service === 'cloudresourcemanager' ? 'hierarchyNodes/-' : name;
  // Permissions can't be tested on a tag value that is known only by its namespaced name.
  const value = textAt(fields, 'tagValue') || textAt(live, 'tagValue');
  return [
    { permission: permissionOn(service, holder, `${verb}TagBinding`), on: tagged, declared: desired['parent'] },
    {
      permission: `resourcemanager.tagValueBindings.${verb}`,
      on: HIERARCHY + value,
      declared: desired['tagValue'] ?? desired['tagValueNamespacedName'],
    },
  ];
}
