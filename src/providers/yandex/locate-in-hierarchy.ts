import type { Locator } from '../../core/documents/hierarchy.ts';

const FOLDER_IN_URN = /^yandex:[^:]*:[^:]*:([^/]+)\//;

export const locateYandex: Locator = () => (resource) => {
  const [, folder] = FOLDER_IN_URN.exec(resource.urn ?? '') ?? [];
  return folder === undefined ? [] : [{ kind: 'folder', name: folder, isHome: true }];
};
