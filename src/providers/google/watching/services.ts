/// <reference types="vite/types/importMeta.d.ts" />

import type { Spellings } from '../definition/spellings.ts';

const FILES = import.meta.glob('../services/*/spellings.ts', { eager: true }) as Record<
  string,
  { spellings: Spellings }
>;

/** By service. */
export const SPELLINGS: ReadonlyMap<string, Spellings> = new Map(
  Object.entries(FILES).map(([path, file]) => [path.split('/').at(-2) ?? '', file.spellings]),
);

export function spellingsOf(service: string): Spellings {
  return SPELLINGS.get(service) ?? {};
}

/** The service of a project, folder, organisation or billing account. */
export function serviceOfContainer(name: string): string {
  const collection = name.slice(0, name.indexOf('/'));
  return [...SPELLINGS].find(([, { containers }]) => containers?.includes(collection))?.[0] ?? '';
}

/** Whether a kind, such as a bucket's objects, has too many resources to look at each. */
export function isContents(type: string): boolean {
  return spellingsOf(type.replace(/\..*/, '')).contents?.includes(type) === true;
}
