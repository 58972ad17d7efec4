// The entries of infra.yaml's `ignore` that a report offers, as one block to paste. A grant's entry follows the way
// to revoke it.

import type { CloudName } from '../../../core/cloud-names.ts';
import type {
  DriftReport,
  OrphansReport,
  Removal,
  TerraformRemedies,
  UncoveredGrant,
} from '../../../core/documents/reports.ts';
import { isHiddenExtraMember } from '../../../core/news/findings.ts';
import { escapeText } from '../../text.ts';
import type { NextStep } from '../ending.ts';
import { isPublicResource } from './unmanaged-dangers.ts';

export const MOST_IGNORES = 20;

type IgnoreEntry = TerraformRemedies['ignores'][number];

const quoted = (text: string) => `'${escapeText(text).replaceAll("'", "''")}'`;

export function ignoreLine({ urn, field }: IgnoreEntry): string {
  return `  - { urn: ${quoted(urn)}, ${field === undefined ? '' : `field: ${quoted(field)}, `}reason: expected }`;
}

/**
 * Nobody should accept a public grant in passing. Nor does an entry save a grant that an authoritative step removes.
 * The administrators come last, each with a mark.
 */
export function grantIgnores(grants: readonly UncoveredGrant[], unallowed: readonly Removal[] = []): readonly string[] {
  const removed = new Set(unallowed.map(({ urn }) => urn));
  const offered = grants.filter((one) => !one.isPublic && !isHiddenExtraMember(one) && !removed.has(one.urn));
  return [
    ...offered.filter(({ administers }) => !administers).map(ignoreLine),
    ...offered.filter(({ administers }) => administers).map((one) => `${ignoreLine(one)} # administrator`),
  ];
}

/** YAML refuses a second key `ignore`, so the block fits the list that infra.yaml has. None without entries. */
export function ignoreSteps(
  purpose: string,
  entries: readonly string[],
  ignoreLength: number | undefined,
): readonly NextStep[] {
  if (entries.length === 0) return [];
  const paste = (place: string, lines: readonly string[]) => [
    {
      label: `${purpose}, paste its entry ${place} (hides later changes too):`,
      lines: [{ snippet: lines.join('\n') }],
    },
  ];
  if (ignoreLength) return paste('into the ignore list of infra.yaml', entries);
  return paste(ignoreLength === 0 ? "in place of infra.yaml's empty list" : 'into infra.yaml', ['ignore:', ...entries]);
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
export function revokeGrantsSteps(
  grants: readonly UncoveredGrant[],
  unallowed: readonly Removal[] = [],
): readonly NextStep[] {
  const removed = new Set(unallowed.map(({ urn }) => urn));
  const staying = grants.filter(({ urn, isExtraMember }) => !removed.has(urn) && !isExtraMember);
  const roles = staying.filter(({ membership }) => membership === undefined);
  return [
    ...revokeLinesFor(roles.map(({ urn }) => urn)),
    ...(roles.length < staying.length
      ? ["To revoke a group's access from a member, remove the member from the group."]
      : []),
  ].map((label) => ({ label }));
}

const GRANT_STEPS: Readonly<Record<CloudName, string>> = {
  google: 'a google.iam.bindings.ensure step',
  yandex: 'a yandex.iam.grant.ensure step',
};

/** A public grant gets no entry of `ignore`, and may still be meant. */
export function keepPublicSteps(grants: readonly UncoveredGrant[]): readonly NextStep[] {
  return Object.entries(GRANT_STEPS)
    .filter(([cloud]) => grants.some(({ urn, isPublic }) => isPublic && urn.startsWith(`${cloud}:`)))
    .map(([, step]) => ({ label: `To keep a public grant, declare it in ${step}, and apply.` }));
}

export function acceptGrantsSteps({
  grants = [],
  unallowed,
  ignoreLength,
}: Pick<DriftReport, 'grants' | 'unallowed' | 'ignoreLength'>): readonly NextStep[] {
  return ignoreSteps('To ignore a grant', grantIgnores(grants, unallowed), ignoreLength);
}

/** For the nightly issue, which stays open until each finding is dealt with. A public resource gets no entry. */
export function acceptUnmanagedSteps(report: OrphansReport): readonly NextStep[] {
  const offered = (report.unmanaged?.resources ?? []).filter((one) => !isPublicResource(one));
  if (offered.length === 0) return acceptGrantsSteps(report);
  // A long issue needs its room for the findings.
  const examples = offered.length > MOST_IGNORES ? offered.slice(0, 1) : offered;
  const shown = examples.map(({ urn, name }) => ignoreLine({ urn: urn ?? name }));
  const more = shown.length < offered.length ? [`  # and likewise for ${offered.length - shown.length} more`] : [];
  return ignoreSteps('To ignore a finding', [...shown, ...more, ...grantIgnores(report.grants)], report.ignoreLength);
}
