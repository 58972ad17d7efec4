import { named, type TerraformRules, within } from '../../definition/terraform-rules.ts';

const ACCESS = 'accesscontextmanager.accessPolicies';

const LISTS = { resource: 'resources', ingress_policy: 'ingressPolicies', egress_policy: 'egressPolicies' };

const ELEMENT_TYPES = Object.entries(LISTS).flatMap(([type, list]) => {
  const step = `write a google.${ACCESS}.servicePerimeters.${list}.ensure step`;
  return [
    [`access_context_manager_service_perimeter_${type}`, step],
    [`access_context_manager_service_perimeter_dry_run_${type}`, `${step} with config: spec`],
  ];
});

export const terraform: TerraformRules = {
  types: {
    access_context_manager_access_policy: within(ACCESS, '{parent}'),
    access_context_manager_access_level: named(`${ACCESS}.accessLevels`, '{parent}/accessLevels/{name}'),
    access_context_manager_service_perimeter: named(
      `${ACCESS}.servicePerimeters`,
      '{parent}/servicePerimeters/{name}',
      {
        addedTo: { by: /_service_perimeter_\w+/, paths: ['status', 'spec'] },
      },
    ),
  },
  instead: Object.fromEntries(ELEMENT_TYPES),
  restricting: /^(spec|status|basic)$/,
  givenIds: /\baccessPolicies\/\d+\b/,
};
