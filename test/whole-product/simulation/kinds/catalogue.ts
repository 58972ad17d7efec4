import { ACCESS_KINDS } from './google-access.ts';
import { COMPUTE_KINDS } from './google-compute.ts';
import { DATA_KINDS } from './google-data.ts';
import { ORGANISATION_KINDS } from './google-organisation.ts';
import { SERVICE_KINDS } from './google-services.ts';
import type { Kind } from './kind.ts';
import { YANDEX_KINDS } from './yandex.ts';

export const KINDS: readonly Kind[] = [
  ...ORGANISATION_KINDS,
  ...ACCESS_KINDS,
  ...COMPUTE_KINDS,
  ...DATA_KINDS,
  ...SERVICE_KINDS,
  ...YANDEX_KINDS,
];

export function kindWithId(id: string): Kind {
  const kind = KINDS.find((one) => one.id === id);
  if (kind === undefined) throw new RangeError(`no kind has the id ${id}`);
  return kind;
}

export function isYandex({ action }: Kind): boolean {
  return action.startsWith('yandex.');
}
