import type { Locator } from '../../core/documents/hierarchy.ts';
import { locateGoogle } from '../../providers/google/services/cloudresourcemanager/locate-in-hierarchy.ts';
import { locateYandex } from '../../providers/yandex/locate-in-hierarchy.ts';

/** Asks the provider that a URN names. Only Google has steps whose URN is still unknown. */
export const locate: Locator = (all) => {
  const [google, yandex] = [locateGoogle(all), locateYandex(all)];
  return (resource) => (resource.urn?.startsWith('yandex:') ? yandex : google)(resource);
};
