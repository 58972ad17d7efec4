// The cautions of a clean-up, in the words that its report and its file share. The lines are not escaped.
import type { PlainGrant } from './authors-and-unmanaged.ts';

/** The grants on a resource's project or folder, its `home`, by which programs reach its service. */
export type Reach =
  | { readonly kind: 'read'; readonly home: string; readonly grants: readonly Omit<PlainGrant, 'resource'>[] }
  | { readonly kind: 'unread'; readonly why: string };

export interface UnseenUse {
  readonly urn: string;
  readonly reach: Reach;
}

/** Resources that the same accounts reach share one list of them. */
export function unseenUseLines(uses: readonly UnseenUse[], hasFile: boolean): readonly string[] {
  if (uses.length === 0) return [];
  const [these, each] = uses.length === 1 ? ['this', 'it'] : ['these', 'each'];
  const groups = [...Map.groupBy(uses, ({ reach }) => reachLines(reach).join('\n')).values()];
  return [
    '',
    `Programs may use ${these} unseen:`,
    ...groups.flatMap((alike) => [
      ...alike.map(({ urn }) => `  ${urn}`),
      ...alike.slice(0, 1).flatMap(({ reach }) => reachLines(reach).map((line) => `    ${line}`)),
    ]),
    `First disable ${each} or take its access away, and wait a week.`,
    ...(hasFile ? ['If nothing has failed by then, write the clean-up again, and apply that.'] : []),
  ];
}

function reachLines(reach: Reach): readonly string[] {
  if (reach.kind === 'unread') return [`The roles that reach the service were not checked: ${reach.why}`];
  if (reach.grants.length === 0) return [`The roles on ${reach.home} give no clue to such programs.`];
  const accounts = [...Map.groupBy(reach.grants, ({ member }) => member)].map(([member, grants]) => {
    const roles = [...new Set(grants.map(({ role }) => role))].sort();
    return `  ${member.replace(/^serviceAccount:/, '')}: ${roles.join(', ')}`;
  });
  return [`These accounts reach the service by a role on ${reach.home}:`, ...accounts.sort()];
}

export function finalBackupLines(urns: readonly string[]): readonly string[] {
  if (urns.length === 0) return [];
  return [
    '',
    'The delete asks for a final backup, which is billed until it expires:',
    ...urns.map((urn) => `  ${urn}`),
  ];
}
