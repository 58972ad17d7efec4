import { named, type TerraformRules, within } from '../../definition/terraform-rules.ts';
import { ELEMENT_TYPES, withoutElements } from './terraform-elements.ts';

const ACCESS = 'accesscontextmanager.accessPolicies';

export const terraform: TerraformRules = {
  types: {
    access_context_manager_access_policy: within(ACCESS, '{parent}'),
    access_context_manager_access_level: named(`${ACCESS}.accessLevels`, '{parent}/accessLevels/{name}'),
    access_context_manager_service_perimeter: named(
      `${ACCESS}.servicePerimeters`,
      '{parent}/servicePerimeters/{name}',
      {
        addedTo: { by: /_service_perimeter_\w+/, paths: ['status', 'spec'] },
        ownInput: withoutElements,
      },
    ),
  },
  writtenTypes: ELEMENT_TYPES,
  restricting: /^(spec|status|basic)$/,
  givenIds: /\baccessPolicies\/\d+\b/,
};
