import type { Collection } from '../generic/model/collections.ts';
import { HAND_WRITTEN_PAGES } from '../services/reference-pages.ts';
import TABLE from '../tables/reference-pages.json' with { type: 'json' };

interface Reference {
  /** The URL before the version. */
  readonly root: string;
  /** By a collection's path, where its page is not the usual one. */
  readonly pages: Readonly<Record<string, string>>;
}

const REFERENCES: Readonly<Record<string, Reference>> = TABLE;

/** Most pages are named after the words of the collection's path: `projects.locations.services`. */
export function usualPage(path: string): string {
  return path
    .split('/')
    .filter((word) => !word.startsWith('*'))
    .join('.');
}

/** The names of the other pages, by their collections' paths. */
export function unusualPagesOf(service: string): Reference['pages'] {
  return REFERENCES[service]?.pages ?? {};
}

/** The collections' own pages in Google's REST reference. None for a service whose reference is at no known place. */
export function referencePagesOf(collections: readonly Collection[]): string[] {
  const links = collections.flatMap(({ service, version, base, pattern, parentPattern, rules }) => {
    // A part, such as a router's NAT, is described on the page of its holder.
    const [reference, path] = [REFERENCES[service], base + (rules.naming.part ? parentPattern : pattern)];
    return reference ? `${reference.root}/${version}/${reference.pages[path] ?? usualPage(path)}` : [];
  });
  return [...new Set(links)];
}

export function handWrittenPagesOf(resourceType: string): string[] {
  const [service, page] = HAND_WRITTEN_PAGES[resourceType] ?? [];
  return service === undefined ? [] : [`${REFERENCES[service]?.root}/${page}`];
}
