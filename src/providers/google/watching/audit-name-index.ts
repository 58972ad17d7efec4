/// <reference types="vite/types/importMeta.d.ts" />

import type { AuditNames } from '../definition/audit-names.ts';

const FILES = import.meta.glob('../services/*/audit-names.ts', { eager: true }) as Record<
  string,
  { auditNames: AuditNames }
>;

/** The audit names of each service. */
export const AUDIT_NAMES: ReadonlyMap<string, AuditNames> = new Map(
  Object.entries(FILES).map(([path, file]) => [path.split('/').at(-2) ?? '', file.auditNames]),
);

export function auditNamesOf(service: string): AuditNames {
  return AUDIT_NAMES.get(service) ?? {};
}

/** The service of a project, folder, organisation or billing account. */
export function serviceOfContainer(name: string): string {
  const collection = name.slice(0, name.indexOf('/'));
  return [...AUDIT_NAMES].find(([, { containers }]) => containers?.includes(collection))?.[0] ?? '';
}

/** Whether a kind, such as a bucket's objects, has too many resources to look at each. */
export function isContents(type: string): boolean {
  return auditNamesOf(type.replace(/\..*/, '')).contents?.includes(type) === true;
}
