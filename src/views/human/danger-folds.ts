// The dangers of folded steps say once what they share. Each role and each resource is still named.

import { hintText } from '../../core/command-hints.ts';
import { type DangerLine, headingOf } from '../model/danger-kinds.ts';
import { addressList } from '../model/plan/stopped-steps.ts';

const FEWEST_JOINED = 3;

/**
 * Joins the roles of one member on one resource, and the resources with one reason, within a loop or a module's use.
 * `owners` has that loop or use for each danger of a folded step, and for each grant and each warning. The dangers of
 * one name stand together. A field that many steps have dropped is told once.
 */
export function joinedDangers(
  dangers: readonly DangerLine[],
  owners: ReadonlyMap<DangerLine, string>,
): readonly DangerLine[] {
  const keyOf = (danger: DangerLine) => {
    if (danger.kind === 'dropped-field') return danger.text;
    const shared = owners.has(danger) ? sharedText(danger) : undefined;
    return shared === undefined ? danger : [headingOf(danger), owners.get(danger), shared].join('\n');
  };
  const lines = [...Map.groupBy(dangers, keyOf).values()].flatMap((members) => {
    const [first] = members;
    return first === undefined || members.length < FEWEST_JOINED
      ? members
      : joined({ ...first, name: owners.get(first) ?? first.name }, members);
  });
  return [...Map.groupBy(lines, (line) => `${headingOf(line)} ${line.name}`).values()].flat();
}

function sharedText({ grant, halves }: DangerLine): string | undefined {
  return grant === undefined ? halves?.reason : `${grant.before}\n${grant.after}`;
}

function joined(first: DangerLine, members: readonly DangerLine[]): DangerLine {
  const { grant, halves } = first;
  const line = { ...first, count: members.length };
  if (first.kind === 'dropped-field') return { ...line, name: hintText(addressList(members.map(({ name }) => name))) };
  if (grant !== undefined) {
    const text = grant.before + members.map((one) => one.grant?.role).join(', ') + grant.after;
    return { ...line, text, sentence: text };
  }
  const text = `${members.length} resources: ${halves?.reason}`;
  return { ...line, text, sentence: text, items: members.flatMap((one) => one.halves?.subject ?? []) };
}
