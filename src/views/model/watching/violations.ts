import { forbids, type Violation } from '../../../core/policies/findings.ts';
import { escapeText } from '../../text.ts';
import { namedEntry } from '../resource-names.ts';
import { type Entry, type EntrySection, entry, list, type ResourceNames } from '../view.ts';

export function violationsSection(violations: readonly Violation[], names?: ResourceNames): EntrySection {
  const entries = violations.filter(({ exempted }) => exempted === null).map((one) => violationEntry(one, names));
  return { ...list('Live resources that break a policy', 'remove', entries), separator: ': ' };
}

export function exemptSection(violations: readonly Violation[], names?: ResourceNames): EntrySection {
  const entries = violations.filter(({ exempted }) => exempted !== null).map((one) => violationEntry(one, names));
  return { ...list('Exempt from a policy', 'dim', entries), separator: ': ' };
}

function violationEntry(violation: Violation, names: ResourceNames | undefined): Entry {
  const { urn, code, policy, description, severity, why, exempted } = violation;
  const remarks = [
    ...(why === null ? [] : [`It can't be decided: ${why}`]),
    ...(exempted === null ? [] : [`exempt: ${exempted}`]),
  ];
  const { name, text: words, details } = namedEntry(names, violation, entry(escapeText(urn)));
  const broken = escapeText(exempted === null ? `${policy} (${severity} ${code}) ${description}`.trim() : policy);
  return entry(name, {
    status: forbids(violation) ? 'deviates' : exempted === null ? 'doubtful' : 'skipped',
    rule: code,
    text: words === '' ? broken : `${words}: ${broken}`,
    details,
    remarks: remarks.map(escapeText),
  });
}
