// The entries of infra.yaml's `ignore` that a report offers, as one block to paste. A grant's entry follows the way
// to revoke it.

import type { CloudName } from '../../../core/cloud-names.ts';
import type { DriftReport, Removal, TerraformRemedies, UncoveredGrant } from '../../../core/documents/reports.ts';
import { isHiddenExtraMember } from '../../../core/news/findings.ts';
import { escapeText } from '../../text.ts';
import type { Line } from '../view.ts';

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

/** YAML refuses a second key `ignore`, so the block fits the list that infra.yaml has. */
export function ignoreBlock(lead: string, lines: readonly string[], ignoreLength: number | undefined): readonly Line[] {
  if (ignoreLength) return [`${lead} into the ignore list of infra.yaml:`, { snippet: lines.join('\n') }];
  const place = ignoreLength === 0 ? 'infra.yaml, in place of its empty list' : 'infra.yaml';
  return [`${lead} into ${place}:`, { snippet: ['ignore:', ...lines].join('\n') }];
}

const REVOKING: Readonly<Record<CloudName, string>> = {
  google: "use the console or gcloud's remove-iam-policy-binding",
  yandex: "use the console or yc's remove-access-binding",
};

/** One line for each cloud of these grants or resources. */
export function revokeLinesFor(urns: readonly string[]): readonly string[] {
  return Object.entries(REVOKING)
    .filter(([cloud]) => urns.some((urn) => urn.startsWith(`${cloud}:`)))
    .map(([, way]) => `To revoke a grant, ${way}.`);
}

/** The report's undo already revokes the `unallowed` grants, and the extra members of Terraform's bindings. */
export function revokeGrantsLines(
  grants: readonly UncoveredGrant[],
  unallowed: readonly Removal[] = [],
): readonly string[] {
  const removed = new Set(unallowed.map(({ urn }) => urn));
  const staying = grants.filter(({ urn, isExtraMember }) => !removed.has(urn) && !isExtraMember);
  const roles = staying.filter(({ membership }) => membership === undefined);
  return [
    ...revokeLinesFor(roles.map(({ urn }) => urn)),
    ...(roles.length < staying.length
      ? ["To revoke a group's access from a member, remove the member from the group."]
      : []),
  ];
}

export const IGNORE_HIDES =
  'An ignore entry in infra.yaml hides later changes too, and one for a whole resource even hides public access.';

export function acceptGrantsLines(report: Pick<DriftReport, 'grants' | 'unallowed' | 'ignoreLength'>): readonly Line[] {
  const lines = grantIgnores(report.grants ?? [], report.unallowed);
  const lead = 'To accept the grants that you expect, paste their entries';
  return lines.length === 0 ? [] : [IGNORE_HIDES, ...ignoreBlock(lead, lines, report.ignoreLength)];
}
