import { forbids, type Violation } from '../../core/policies/findings.ts';
import { escapeText } from '../text.ts';
import { type EntrySection, entry, list } from './view.ts';

export function violationsSection(violations: readonly Violation[]): EntrySection {
  const entries = violations.map((violation) => {
    const { urn, code, policy, description, severity, why, exempted } = violation;
    const remarks = [
      ...(why === null ? [] : [`It can't be decided: ${why}`]),
      ...(exempted === null ? [] : [`exempt: ${exempted}`]),
    ];
    return entry(escapeText(urn), {
      status: forbids(violation) ? 'deviates' : exempted === null ? 'doubtful' : 'skipped',
      rule: code,
      text: escapeText(`${policy} (${severity} ${code}) ${description}`.trim()),
      remarks: remarks.map(escapeText),
    });
  });
  return { ...list('Live resources that break a policy', 'remove', entries), separator: ': ' };
}
