// The lines of text in DOT and Mermaid, before either format's own escapes.

import { hintText } from '../../core/command-hints.ts';
import { isError } from '../../core/diagnostics.ts';
import { DANGERS } from '../model/danger-kinds.ts';
import { headlineText, type View } from '../model/view.ts';
import { escapeText, truncate, wrap } from '../text.ts';
import type { Node } from './drawing.ts';

const NODE_WIDTH = 60;
const CAPTION_WIDTH = 100;
/** A string that needs more lines than this is cut. */
const MOST_LINES = 4;

function wrapped(texts: readonly string[], width: number): readonly string[] {
  return texts
    .filter((text) => text !== '')
    .flatMap((text) => wrap(truncate(text, width * MOST_LINES), width))
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

export function nodeLines({ name, text, danger }: Node): readonly string[] {
  return wrapped([name, text, danger === null ? '' : `⚠ ${DANGERS[danger].title}`], NODE_WIDTH);
}

const ERRORS_SHOWN = 10;

/** A run that failed has no nodes, so the caption has its errors. */
export function captionLines(view: View, folding: string | null): readonly string[] {
  const { title, summary, diagnostics } = view;
  const heading = title ?? headlineText(view) ?? '';
  const errors = diagnostics
    .filter(isError)
    .map(({ code, detail }) => escapeText(`error[${code}]: ${hintText(detail)}`));
  const more = errors.length > ERRORS_SHOWN ? `… and ${errors.length - ERRORS_SHOWN} more errors` : '';
  return wrapped([heading, summary ?? '', folding ?? '', ...errors.slice(0, ERRORS_SHOWN), more], CAPTION_WIDTH);
}
