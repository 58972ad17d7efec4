import type { AccessEntry } from '../../../core/documents/pipeline-access.ts';
import { ACCESS_FILE } from '../../../playbook/config/pipeline-access.ts';
import type { AccessUpdate } from './access.ts';
import { isPermission, type ListedRole } from './access-file.ts';

type Wrap = (text: string, indent: string) => readonly string[];

/** A custom role with more is only counted. The file has them all. */
const MOST_PERMISSIONS = 30;

export function accessKeys({ added, unneeded, proposals, warnings }: AccessUpdate): object {
  const marked = (one: Pick<AccessEntry, 'mark'>) => ({ ...one, mark: one.mark ?? null });
  return { added: added.map(marked), unneeded, proposals: proposals.map(marked), warnings };
}

/** Unless `listsAdded`, the file stands for the added access, and only its marked roles are named. */
export function accessLines(
  { added, unneeded, listedRoles, proposals, warnings, bootstrapFile }: AccessUpdate,
  wrap: Wrap,
  listsAdded: boolean,
): readonly string[] {
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', ...wrap(title, ''), ...lines];
  const revoke = `To revoke them, wait until their resources are pruned, delete their lines from ${ACCESS_FILE}, and run infra apply ${bootstrapFile}.`;
  return [
    ...(added.length === 0
      ? ['', 'No access was added.']
      : listsAdded
        ? section(`Added to ${ACCESS_FILE}:`, entryLines(added, wrap))
        : section(`Powerful roles in ${ACCESS_FILE}:`, markedLines(added, wrap))),
    ...section(`No playbook needs these any more. ${revoke}`, entryLines(unneeded, wrap, listedRoles)),
    ...warnings.flatMap((text) => ['', ...wrap(`Warning: ${text}`, '')]),
    ...section(
      `These grants are needed, but not derived. If you accept them, and once their resources exist, put them under additions in ${bootstrapFile}:`,
      proposalLines(proposals),
    ),
  ];
}

function markedLines(entries: readonly AccessEntry[], wrap: Wrap): readonly string[] {
  const marked = entries.flatMap(({ value, mark }) => (mark === undefined ? [] : `${value} (${mark})`));
  return [...new Set(marked)].flatMap((text) => wrap(text, '  '));
}

function entryLines(
  entries: readonly AccessEntry[],
  wrap: Wrap,
  listedRoles: readonly ListedRole[] = [],
): readonly string[] {
  return [...Map.groupBy(entries, ({ keys }) => keys[0])].flatMap(([environment, own]) => [
    `  ${environment}`,
    ...[...Map.groupBy(own, titleOf)].flatMap(([name, listed]) => {
      const role = listedRoles.find(({ keys }) => keys.join() === listed[0]?.keys.join());
      if (role?.isRetired) return wrap(`${name}: the role's own line, not the list that it names`, '    ');
      const title = role === undefined ? name : `${name}, in the list ${role.list}`;
      if (listed.some(isPermission) && listed.length > MOST_PERMISSIONS)
        return wrap(`${title}: ${listed.length} permissions`, '    ');
      const plain = listed.filter(({ mark }) => mark === undefined).map(({ value }) => value);
      const marked = listed.flatMap(({ value, mark }) =>
        mark === undefined ? [] : wrap(`${value} (${mark})`, '      '),
      );
      return [...wrap(`${title}: ${plain.join(', ')}`.trimEnd(), '    '), ...marked];
    }),
  ]);
}

function titleOf({ keys: [, list, place, identity] }: AccessEntry): string {
  if (identity !== undefined) return `${identity} on ${place}`;
  return place === undefined ? `${list}` : `${list} of ${place}`;
}

/** YAML, indented for pasting. */
function proposalLines(proposals: AccessUpdate['proposals']): readonly string[] {
  return [...Map.groupBy(proposals, ({ place }) => place)].flatMap(([place, onPlace]) => [
    `    ${place}:`,
    ...[...Map.groupBy(onPlace, ({ identity }) => identity)].flatMap(([identity, own]) => [
      `      ${identity}:`,
      ...own.map(({ role, mark }) => `        - ${role}${mark === undefined ? '' : ` # ${mark}`}`),
    ]),
  ]);
}
