import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  collections: { 'cloudbuild.triggers': 'cloudbuild.builds' },
  methods: [[/^cloudbuild\.builds\..*/, 'cloudbuild.builds.create']],
  enabledIn: 'both projects',
  alsoEnables: ['artifactregistry', 'pubsub'],
  needsBilling: true,
};
