import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = { alsoEnables: ['compute'], needsBilling: true };
