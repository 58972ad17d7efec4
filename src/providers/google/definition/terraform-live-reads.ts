import { detailText } from '../../../core/diagnostics.ts';
import type { Answer } from '../read-kit/cached-reads.ts';
import { given } from './listing.ts';
import { Untranslatable, WHY } from './terraform-attributes.ts';

/** A missing or forbidden resource is left out. Any other failure ends the import. */
export function answered<T>(answer: Answer<T>): T {
  if (answer.kind === 'ok') return answer.value;
  if (answer.status === 404) return gone();
  if ([400, 403, 501].includes(answer.refusal?.status ?? 0))
    throw new Untranslatable(WHY.unreadable, detailText(answer.why));
  return given(answer, 'A resource of the state');
}

export function gone(): never {
  throw new Untranslatable(WHY.gone, '');
}
