import { CHANGES } from '../../../../src/providers/yandex/inputs/change-modes.ts';
import type { Field } from '../../../../src/providers/yandex/kind-types.ts';

export function isUpdatable({ change }: Field): boolean {
  return change === 'restart' || (change !== null && !['fixed', 'identity'].includes(CHANGES[change].rule));
}
