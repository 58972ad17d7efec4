import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  permissionPrefix: 'source',
  methods: [[/^source\.repos\.update$/, 'source.repos.updateRepoConfig']],
};
