import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, detailWithUses, shortList } from '../../core/diagnostics.ts';
import { diagnosticKey, sortDiagnostics } from '../human/diagnostics.ts';
import { escapeText, position } from '../text.ts';
import { html, type Markup } from './markup.ts';
import type { Rows } from './rows.ts';

const TONES = { error: 'remove', warning: 'warning', note: 'plain' } as const;
const STEPS_LINKED = 8;

/** Repeats are shown once, with their places. Without `rows` it stands inside its step, and does not name it. */
export function diagnosticList(diagnostics: readonly Diagnostic[], rows: Rows | null): readonly Markup[] {
  return [...Map.groupBy(sortDiagnostics(diagnostics), diagnosticKey).values()].flatMap((repeats) => {
    const [item] = repeats;
    if (item === undefined) return [];
    const { severity, code, summary, detail, operation, hint, retryable } = item;
    return html`<div class="diagnostic ${TONES[severity]}">
      <p><b>${severity}</b> <code>${code}</code> ${summary}</p>
      ${detail !== '' && html`<p>${hintText(detailWithUses(item))}</p>`}${operation !== null && html`<p>Operation: <code>${operation}</code></p>`}${hint !== null && html`<p>Hint: <code>${hintText(hint)}</code></p>`}${retryable === true && html`<p>It may work when tried again.</p>`}${rows !== null && placesOf(repeats, rows)}
    </div>`;
  });
}

function placesOf(repeats: readonly Diagnostic[], rows: Rows): Markup | null {
  const subjects = [...new Set(repeats.flatMap(({ address, urn }) => address ?? urn ?? []))].map(escapeText);
  const positions = [...new Set(repeats.flatMap(({ source }) => (source === null ? [] : position(source))))];
  if (subjects.length + positions.length === 0) return null;
  const links = subjects.slice(0, STEPS_LINKED).map((name) => {
    const row = rows.named({ name: name });
    return row === undefined ? html`<code>${name}</code> ` : html`<a href="#${row.id}">${name}</a> `;
  });
  const more = subjects.length > STEPS_LINKED && `and ${subjects.length - STEPS_LINKED} more `;
  return html`<p class="links">${links}${more}<code>${shortList(positions)}</code></p>`;
}
