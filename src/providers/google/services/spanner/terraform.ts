import { named, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    spanner_database: named('spanner.instances.databases', 'projects/{project}/instances/{instance}/databases/{name}', {
      rename: { ddl: 'extraStatements' },
    }),
    spanner_instance: { rename: { num_nodes: 'nodeCount' } },
  },
  shortNames: [[/^spanner.instances:config$/, 'instanceConfigs']],
  sameAsNoValue: 'all',
};
