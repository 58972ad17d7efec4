import { listOf, textAt } from '../../../../core/values/value.ts';
import { type Attributes, itemsOf, type TranslatedStep, whole } from '../../definition/terraform-attributes.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';
import { segment } from '../../names.ts';
import { projectOf, relativeName } from '../../tables/names.ts';

export const terraform: TerraformRules = {
  writtenTypes: {
    service_networking_connection: {
      steps: (attributes) => [connectionStep(attributes)],
      bareStep: connectionStep,
      nameOf: (attributes) =>
        relativeName(attributes.fill('projects/{project}/global/networks/{network}/connections/{service}')),
      refresh: async (stored, reads) => {
        const name = relativeName(stored.fill('projects/{project}/global/networks/{network}'));
        const project = answered(await reads.project(projectOf(name)));
        const query = { network: name.replace(/^projects\/[^/]+/, textAt(project, 'name')) };
        const path = `v1/services/${segment(stored.need('service'))}/connections`;
        const request = { service: 'servicenetworking.googleapis.com', method: 'GET', path, query } as const;
        const [live = gone()] = answered(await reads.list(request, 'connections'));
        return { reserved_peering_ranges: listOf(live['reservedPeeringRanges']) };
      },
    },
  },
  nouns: { 'servicenetworking.connections': 'connection' },
  imports: {
    'servicenetworking.services.connections': ({ name }) => ({
      type: 'service_networking_connection',
      id: name.replace(/\/connections\/(?=[^/]+$)/, ':'),
    }),
  },
};

function connectionStep(attributes: Attributes): TranslatedStep {
  const ranges = whole(attributes.take('reserved_peering_ranges'), 'reserved_peering_ranges');
  const input = {
    network: relativeName(attributes.fill('projects/{project}/global/networks/{network}')),
    service: attributes.need('service'),
    reservedPeeringRanges: itemsOf(ranges).map(String),
  };
  return { action: 'servicenetworking.services.connections.ensure', input };
}
