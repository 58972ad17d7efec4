import { isDangerousGrant, type UncoveredGrant } from '../../../core/documents/reports.ts';
import { escapeText } from '../../text.ts';
import { authorTexts, briefAuthor, lastAuthorText } from '../authors.ts';
import type { DangerLine } from '../danger-kinds.ts';
import type { PlaceNames } from '../place-names.ts';
import { namedEntry } from '../resource-names.ts';
import { valueText } from '../values.ts';
import { type Entry, type EntrySection, entry, list, type ResourceNames } from '../view.ts';
import { placeWords, terraformRemarks } from './terraform-drift.ts';

export function grantsSection(
  grants: readonly UncoveredGrant[],
  now: number,
  isBesideTerraform = false,
  names?: ResourceNames,
  places?: PlaceNames,
): EntrySection {
  const gravity = (grant: UncoveredGrant) => Number(grant.isPublic) + Number(isDangerousGrant(grant));
  const sorted = grants.toSorted((a, b) => gravity(b) - gravity(a));
  const entries = sorted.map((grant) => {
    const { resource, role, member, condition, terraform } = grant;
    const since = grant.holder === null ? 'ever' : 'owned';
    const place = terraform === undefined ? [] : [`${grant.isExtraMember ? 'not in' : 'on'} ${placeWords(terraform)}`];
    const when = condition === null ? '' : `, when ${valueText(condition)}`;
    const text = `${escapeText(role)} to ${escapeText(member)}${when}`;
    const holder = holderEntry(grant, grant.membership?.group ?? resource, names);
    return entry(holder.name, {
      status: 'deviates',
      rule: 'unrecorded-grant',
      author: briefAuthor(grant),
      text: holder.text === '' ? text : `${holder.text}: ${text}`,
      details: [...holder.details, ...place, ...authorTexts(grant, now, isBesideTerraform ? 'month' : since, places)],
      remarks: terraformRemarks(terraform).map(escapeText),
    });
  });
  const title = isBesideTerraform ? 'IAM grants that no state has' : 'Unmanaged IAM grants';
  return { ...list(title, 'bold', entries), separator: ': ' };
}

/** The resource that the grant is on: by its step, if a stack owns it. */
function holderEntry({ holder, stack }: UncoveredGrant, resource: string, names: ResourceNames | undefined): Entry {
  const plain = entry(escapeText(resource));
  return holder === null ? plain : namedEntry(names, { urn: holder, stack }, plain);
}

export function dangerousGrantLines(
  grants: readonly UncoveredGrant[],
  now: number,
  names?: ResourceNames,
  places?: PlaceNames,
): readonly DangerLine[] {
  return grants.filter(isDangerousGrant).map((grant) => {
    const [member, role] = [escapeText(grant.member), escapeText(grant.role)];
    const { name, text: words } = holderEntry(grant, grant.resource, names);
    const author = names?.showsUrns === false ? '' : lastAuthorText(grant, now, places);
    const holder = grant.holder === null ? undefined : names?.of(grant.holder, grant.stack);
    const text = `${member} has ${role}${holder ? ` on ${holder.titledWords(places)}` : ''}${author}`;
    const grantedOn = words || name;
    const kind = grant.isPublic ? 'public-access' : 'role-gained';
    return {
      kind,
      isSubtle: !grant.isPublic,
      name,
      text,
      grantedOn,
      parts: [member, role, `on ${grantedOn}`],
      source: null,
    };
  });
}
