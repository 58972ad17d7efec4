// Yandex Cloud deletes some kinds only when they are empty. A disposable resource of such a kind loses its contents first.
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { kindOf } from '../actions.ts';
import type { DeletionRules, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';

function emptyingOf({ action, isDisposable }: Declaration): DeletionRules['emptying'] {
  return isDisposable === true ? kindOf(action.resourceType).deletion.emptying : undefined;
}

/** The commands to send before the delete. */
export function emptyingWords(declaration: Declaration, id: string): readonly Words[] {
  const emptying = emptyingOf(declaration);
  return emptying === undefined ? [] : [emptying.words(id)];
}

export function emptyingWarnings(declaration: Declaration, live: Live): readonly Diagnostic[] {
  const emptying = emptyingOf(declaration);
  if (emptying === undefined) return [];
  const detail = `Its stack is ephemeral, so ${emptying.effect}.`;
  return [diagnostic('CONTENTS_GO', detail, { severity: 'warning', hint: emptying.obstacle(live) })];
}
