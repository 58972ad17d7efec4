import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  methods: [[/^container\.nodePools\..*/, 'container.clusters.update']],
  runsAsAccount: true,
  enabledIn: 'both projects',
  alsoEnables: ['artifactregistry', 'bigquery', 'compute', 'dns', 'monitoring', 'pubsub'],
  needsBilling: true,
  furtherReads: { 'container.clusters': ['compute.machineTypes.get'] },
};
