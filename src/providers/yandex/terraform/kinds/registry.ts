import type { TerraformKind } from '../attributes.ts';

const CLOUD_REGISTRY =
  'Container Registry has closed. Write a step yandex.cloudregistry.registry.ensure, of Cloud Registry. To let an account pull, give it the role cloud-registry.artifacts.puller in a step yandex.iam.grant.ensure with registry_id.';

export const terraform: TerraformKind = {
  type: 'yandex_cloudregistry_registry',
  undeclarable: ['properties', 'pattern_filter'],
  instead: { yandex_container_registry: CLOUD_REGISTRY, yandex_container_registry_iam_binding: CLOUD_REGISTRY },
};
