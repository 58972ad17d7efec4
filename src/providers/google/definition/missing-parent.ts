import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { textAt } from '../../../core/values/value.ts';
import { nearestDeclared, suggestionHint } from '../../kit/nearest-declared.ts';
import type { Target } from '../../read-records.ts';
import { mayBeSame } from '../tables/names.ts';

/**
 * The warning of a step whose own read has shown that the resource `name`, which would hold its entry, is missing. None
 * if the step waits for that resource's create.
 */
export function missingHolder(name: string, detail: string, { peers = [], pending }: Target): Diagnostic[] {
  if (peers.some(({ address, desired }) => pending.has(address) && mayBeSame(name, textAt(desired, 'name')))) return [];
  const idOf = ({ desired }: Declaration) => lastId(textAt(desired, 'name'));
  const collection = name.slice(0, -lastId(name).length);
  const siblings = peers.filter((one) => one.desired['name'] === collection + idOf(one) && idOf(one) !== lastId(name));
  // All accounts of a project have the same domain.
  const withoutDomain = (id: string) => id.replace(/@.*/, '');
  const found = nearestDeclared(withoutDomain(lastId(name)), siblings, [
    (one) => withoutDomain(idOf(one)),
    ({ address }) => lastId(address),
  ]);
  const hint = suggestionHint(found, (one) => `"${idOf(one)}"`);
  return [diagnostic('NOT_FOUND', detail, { severity: 'warning', hint })];
}
