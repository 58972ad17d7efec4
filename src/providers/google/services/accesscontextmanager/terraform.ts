import { lastId } from '../../../../core/text/last-part.ts';
import { addedToBy, named, type TerraformRules, within } from '../../definition/terraform-rules.ts';
import { ELEMENT_TYPES, PARENT_LISTS, withoutElements } from './terraform-elements.ts';

const ACCESS = 'accesscontextmanager.accessPolicies';
const PROJECT = { holder: 'access_context_manager_service_perimeter', fields: ['status.resources'] };

export const terraform: TerraformRules = {
  types: {
    access_context_manager_access_policy: within(ACCESS, '{parent}'),
    access_context_manager_access_level: named(`${ACCESS}.accessLevels`, '{parent}/accessLevels/{name}'),
    access_context_manager_service_perimeter: named(
      `${ACCESS}.servicePerimeters`,
      '{parent}/servicePerimeters/{name}',
      {
        addedTo: addedToBy(/_service_perimeter_\w+/, 'status', 'spec'),
        ownInput: withoutElements,
      },
    ),
  },
  // An imported step is named after this noun.
  nouns: { [`${ACCESS}.servicePerimeters.resources`]: 'perimeter member' },
  parentLists: PARENT_LISTS,
  writtenTypes: ELEMENT_TYPES,
  // Despite their names, these two add a project to a perimeter.
  parts: { access_context_manager_egress_policy: PROJECT, access_context_manager_ingress_policy: PROJECT },
  restricting: /^(spec|status|basic)$/,
  givenIds: /\baccessPolicies\/\d+\b/,
  imports: {
    [ACCESS]: ({ name }) => ({ type: 'access_context_manager_access_policy', id: lastId(name) }),
  },
};
