import type { UncoveredGrant } from '../../core/documents/reports.ts';
import { escapeText } from '../text.ts';
import { authorTexts } from './authors.ts';
import { valueText } from './values.ts';
import { type EntrySection, entry, list } from './view.ts';

export function grantsSection(grants: readonly UncoveredGrant[], now: number): EntrySection {
  const entries = grants.map((grant) => {
    const { resource, role, member, condition } = grant;
    const when = condition === null ? '' : `, when ${valueText(condition)}`;
    const text = `${escapeText(role)} to ${escapeText(member)}${when}`;
    return entry(escapeText(resource), {
      status: 'deviates',
      rule: 'unrecorded-grant',
      text,
      details: authorTexts(grant, now),
    });
  });
  return { ...list('Grants that the log does not record', 'bold', entries), separator: ': ' };
}
