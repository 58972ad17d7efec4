import type { PreflightRules } from '../../definition/preflight-rules.ts';

// Google counts the polls of its operations against the caller's project.
export const preflight: PreflightRules = { enabledIn: 'both for polls', needsProjectNumber: true };
