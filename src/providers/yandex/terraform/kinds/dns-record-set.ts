import { textAt } from '../../../../core/values/value.ts';
import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_dns_recordset',
  parent: ['dns_zone_id', 'zone_id'],
  idSeparator: '/',
  rows: (set, zone) => [{ ...set, name: fullName(textAt(set, 'name'), textAt(zone, 'zone')) }],
};

/** Null for a relative name in a zone that the state lacks. */
function fullName(name: string, zone: string): string | null {
  if (name.endsWith('.')) return name;
  if (zone === '') return null;
  return name === '@' ? zone : `${name}.${zone}`;
}
