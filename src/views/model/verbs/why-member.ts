import type { Access, AccessReport } from '../../../core/documents/access-report.ts';
import { objectOf } from '../../../core/values/value.ts';
import { count, escapeText } from '../../text.ts';
import { ending } from '../ending.ts';
import { valueText } from '../values.ts';
import { type Detail, type Entry, type EntrySection, entry, list, type View, view } from '../view.ts';
import { targetWords } from '../words.ts';

export function accessView(report: AccessReport, detail: Detail): View {
  const { member, target, stack, roles, memberships, searched, diagnostics } = report;
  const section = (title: string, all: readonly Access[]): EntrySection => ({
    ...list(title, 'bold', all.map(accessEntry)),
    separator: ': ',
  });
  const places = (searched ?? []).map((name) => entry(escapeText(name)));
  return view({
    title: `Access of ${escapeText(member)} on ${targetWords(target)}${stack === null ? '' : `, stack ${escapeText(stack)}`}`,
    sections: [section('Groups', memberships), section('Roles', roles), list('Searched', 'dim', places)],
    diagnostics,
    ...ending({ summary: verdictOf(report), gaps: report.gaps, limits: limitsOf(report) }, detail),
  });
}

function accessEntry({ role, resource, group, condition, through, stack, step, urn }: Access): Entry {
  const when = condition === null ? '' : `, when ${valueText(objectOf(condition)['expression'] ?? condition)}`;
  const way = through.length === 0 ? '' : `, through ${escapeText(through.join(' in '))}`;
  const origin = stack === null ? 'no stack owns it' : `${step === null ? urn : `step ${step}`} of stack ${stack}`;
  return entry(escapeText(group ?? resource), {
    text: `${escapeText(role)}${when}${way}`,
    details: [escapeText(origin)],
    status: stack === null ? 'deviates' : 'ok',
    rule: stack === null ? 'unrecorded-grant' : 'access',
  });
}

function verdictOf({ roles, memberships, searched }: AccessReport): string {
  const all = [...roles, ...memberships];
  const found = `${count(roles.length, 'role')} and ${count(memberships.length, 'membership')}`;
  if (searched === null) return `The stacks give ${found}.`;
  const unowned = all.filter(({ stack }) => stack === null).length;
  return `Found ${found}${all.length === 0 ? '' : `, ${unowned} of them unmanaged`}.`;
}

function limitsOf({ searched, unsearchedGroups, memberships }: AccessReport): readonly string[] {
  const nameless = memberships.filter(({ group }) => group === null).map(({ resource }) => resource);
  return [
    ...(searched === null ? [] : ['grants on other resources']),
    ...(unsearchedGroups.length === 0 ? [] : [`members of ${escapeText(unsearchedGroups.join(', '))}`]),
    ...(nameless.length === 0 ? [] : [`roles of ${escapeText(nameless.join(', '))} (address unknown)`]),
  ];
}
