import type { Host } from '../request.ts';

export const SECRET_MANAGER: Host = {
  names: 'number',
  collections: { secrets: { guard: 'etag', rewrites: () => ({ ttl: null }) } },
};
