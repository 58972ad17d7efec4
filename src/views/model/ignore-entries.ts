// The entries of infra.yaml's `ignore` that a report offers, as one block to paste.

import type { Removal, TerraformRemedies, UncoveredGrant } from '../../core/documents/reports.ts';
import { isHiddenExtraMember } from '../../core/news/findings.ts';
import { escapeText } from '../text.ts';
import type { Line } from './view.ts';

type IgnoreEntry = TerraformRemedies['ignores'][number];

const quoted = (text: string) => `'${escapeText(text).replaceAll("'", "''")}'`;

export function ignoreLine({ urn, field }: IgnoreEntry): string {
  return `  - { urn: ${quoted(urn)}, ${field === undefined ? '' : `field: ${quoted(field)}, `}reason: expected }`;
}

/** Nobody should accept a public grant in passing. Nor does an entry save a grant that an authoritative step removes. */
export function grantIgnores(grants: readonly UncoveredGrant[], unallowed: readonly Removal[] = []): readonly string[] {
  const removed = new Set(unallowed.map(({ urn }) => urn));
  return grants.filter((one) => !one.isPublic && !isHiddenExtraMember(one) && !removed.has(one.urn)).map(ignoreLine);
}

export function ignoreBlock(lead: string, lines: readonly string[]): readonly Line[] {
  return lines.length === 0 ? [] : [lead, { snippet: ['ignore:', ...lines].join('\n') }];
}

export function acceptGrantsLines(grants: readonly UncoveredGrant[], unallowed?: readonly Removal[]): readonly Line[] {
  return ignoreBlock(
    'To accept the grants that you expect, paste their entries into infra.yaml:',
    grantIgnores(grants, unallowed),
  );
}
