import { mapAt, textAt } from '../../../../core/values/value.ts';
import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  regionalHost: 'secretmanager.*.rep',
  payloads: {
    kind: 'secrets.versions',
    path: (version) => `v1/${version}:access`,
    base64In: (answer) => textAt(mapAt(answer, 'payload'), 'data'),
    readerRole: 'roles/secretmanager.secretAccessor',
  },
};
