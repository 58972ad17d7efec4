import type { UncoveredGrant } from '../../core/documents/reports.ts';
import { escapeText } from '../text.ts';
import { authorTexts, lastAuthorText } from './authors.ts';
import type { DangerLine } from './danger-kinds.ts';
import { placeWords, terraformRemarks } from './terraform-drift.ts';
import { valueText } from './values.ts';
import { type EntrySection, entry, list } from './view.ts';

export function grantsSection(grants: readonly UncoveredGrant[], now: number, isBesideTerraform = false): EntrySection {
  const entries = grants.map((grant) => {
    const { resource, role, member, condition, terraform } = grant;
    const since = grant.holder === null ? 'ever' : 'owned';
    const place = terraform === undefined ? [] : [`${grant.isExtraMember ? 'not in' : 'on'} ${placeWords(terraform)}`];
    const when = condition === null ? '' : `, when ${valueText(condition)}`;
    const text = `${escapeText(role)} to ${escapeText(member)}${when}`;
    return entry(escapeText(grant.membership?.group ?? resource), {
      status: 'deviates',
      rule: 'unrecorded-grant',
      text,
      details: [...place, ...authorTexts(grant, now, isBesideTerraform ? 'month' : since)],
      remarks: terraformRemarks(terraform).map(escapeText),
    });
  });
  const title = isBesideTerraform ? 'Grants that no state has' : 'Grants that the log does not record';
  return { ...list(title, 'bold', entries), separator: ': ' };
}

export function publicGrantLines(grants: readonly UncoveredGrant[], now: number): readonly DangerLine[] {
  return grants
    .filter(({ isPublic }) => isPublic)
    .map((grant) => {
      const [name, member, role] = [escapeText(grant.resource), escapeText(grant.member), escapeText(grant.role)];
      const text = `${member} has ${role}${lastAuthorText(grant, now)}`;
      return { kind: 'public-access', name, text, parts: [member, role, `on ${name}`], source: null };
    });
}
