/// <reference types="vite/types/importMeta.d.ts" />

import type { PreflightRules } from '../definition/preflight-rules.ts';
import { rulesByService } from '../services/rules-by-service.ts';

const BY_SERVICE = rulesByService('preflight', import.meta.glob('../services/*/preflight.ts', { eager: true }));

export const ALL_PREFLIGHT_RULES: readonly PreflightRules[] = [...BY_SERVICE.values()];

/** The service that keeps secrets, and the access to their payloads. */
export const [PAYLOAD_ACCESS] = [...BY_SERVICE].flatMap(([service, { payloadAccess }]) =>
  payloadAccess === undefined ? [] : { service, ...payloadAccess },
);

/** Takes a service's name, its API's host, or one of its kinds. */
export function preflightRulesOf(name: string): PreflightRules {
  return BY_SERVICE.get(name.replace(/\..*/, '')) ?? {};
}
