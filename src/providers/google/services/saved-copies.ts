import type { KindRules } from '../generic/model/kind-rules.ts';

/** The rules of a backup or snapshot that NoETL's playbooks prune and destroy without consent. */
export const SAVED_COPY = {
  deletion: { holdsData: true, storesFiles: true },
  traits: { hasLooseProtection: true, mayBeUsedUnseen: false },
} as const satisfies KindRules;
