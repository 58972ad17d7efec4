import * as z from 'zod/mini';
import { advice, onRealCloud } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { protects } from '../../kit/dangers.ts';
import { added, DESCRIPTION, defineKind, protectionObstacle, ZONE } from '../define-kind.ts';
import { DELETION_PROTECTION } from '../inputs/fields.ts';
import { vpcName } from '../inputs/names.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import type { Live } from '../live-resource.ts';
import { isDynamic } from '../machine/public-address.ts';
import { base, bool, ipv4, word } from '../yc/response-schemas.ts';

const row = z.object({
  ...base,
  external_ipv4_address: z.optional(z.object({ address: z.optional(ipv4), zone_id: z.optional(word) })),
  internal_ipv4_address: z.optional(z.object({ address: z.optional(ipv4) })),
  reserved: bool,
  used: bool,
  deletion_protection: bool,
});

export const address = defineKind({
  kind: 'address',
  service: 'vpc',
  noun: 'address',
  dangers: { deletion_protection: protects() },
  plural: 'addresses',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  order: { inventory: 5, import: 4, delete: 2 },
  fields: [
    { ...ZONE, flag: (zone) => ['--external-ipv4', `zone=${zone}`] },
    { ...DELETION_PROTECTION, updateFlag: (isOn) => [`--deletion-protection=${isOn}`] },
    added(DESCRIPTION),
  ],
  naming: { rule: vpcName },
  results: { stable: { public_addresses: [] }, examples: ({ ip }) => ({ public_addresses: [ip] }) },
  links: {
    isUsedByIp: true,
    obstacle: async (_, live) => (live !== null && isDynamic(live) ? notReserved(live.id, 'error') : null),
  },
  uses: { further: ['subnet', 'dns_zone'] },
  requests: { replacesLabels: true },
  watching: {
    summary: '{address}',
    settings: { dynamic: (row) => row['reserved'] !== true, dns_records: settingAt('dns_records') },
  },
  row,
  live: (found) => {
    const { address: ip, zone_id: zone } = found.external_ipv4_address ?? {};
    return {
      zoneId: zone ?? null,
      publicAddresses: ip === undefined ? [] : [ip],
      isUsed: found.used,
      isBuiltIn: !found.reserved && found.name === '',
      warnings: found.reserved ? [] : [notReserved(found.id, 'warning')],
      deletionObstacle: obstacle(found),
      fields: { description: found.description, zone_id: zone ?? '', deletion_protection: found.deletion_protection },
    };
  },
});

function notReserved(id: string, severity: 'error' | 'warning'): Diagnostic {
  const detail = 'The address is dynamic, not reserved. It is lost when its machine stops.';
  return diagnostic('ACTION_NEEDED', detail, {
    severity,
    hint: advice`Reserve it: ${onRealCloud(`yc vpc address update --id ${id} --reserved=true`)}`,
  });
}

function obstacle({ used, deletion_protection }: z.infer<typeof row>): Live['deletionObstacle'] {
  if (deletion_protection) return protectionObstacle(true);
  return used ? { detail: 'The address is in use: delete the resource that uses it first.', isUse: true } : null;
}
