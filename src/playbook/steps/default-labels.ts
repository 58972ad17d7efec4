// The labels of `defaults.input`.

import { isMap, omit, type ValueObject } from '../../core/values/value.ts';
import type { Renderer } from '../render/render.ts';
import { child, type MapNode } from '../yaml/tree.ts';
import type { ChosenTool } from './instances.ts';

/**
 * Where a kind's `labels` mean something else, as a notification channel's address does, keeps only those of the default
 * labels that have a meaning there. `written` is the step's own tool, and `renderer` one for this check alone.
 */
export function withoutStrayLabels(
  input: ValueObject,
  { action, tool }: ChosenTool,
  written: MapNode | null,
  renderer: () => Renderer,
): ValueObject {
  const { labels } = input;
  const ownNode = child(child(written, 'input'), 'labels');
  const merged = child(child(tool, 'input'), 'labels');
  const hasMeaning = merged === null || merged === ownNode ? undefined : action.fieldMarks?.labelTest?.(input);
  if (hasMeaning === undefined || !isMap(labels)) return input;
  const own = ownNode && (renderer().omits(ownNode) ? null : renderer().shown(ownNode));
  const kept = Object.entries(labels).filter(([key]) => hasMeaning(key) || (isMap(own) && key in own));
  return kept.length === 0 && !isMap(own) ? omit(input, ['labels']) : { ...input, labels: Object.fromEntries(kept) };
}
