import * as z from 'zod/mini';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { textAt, type ValueObject } from '../../../core/values/value.ts';
import { protects } from '../../kit/dangers.ts';
import { choiceField, problem, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, liveReferences, protectionObstacle, references } from '../define-kind.ts';
import { DELETION_PROTECTION } from '../inputs/fields.ts';
import { matches } from '../inputs/formats.ts';
import type { Live } from '../live-resource.ts';
import { base, bool, id, listOf } from '../yc/response-schemas.ts';
import { network } from './network.ts';

/** A private zone may be the root, ".". */
const zoneNameRule = matches(
  /^(?=.{1,255}$)(\.|[a-z0-9][-a-z0-9]*(\.[-a-z0-9]+)*\.)$/,
  '%s is not a zone such as shop.example.com. A zone has only letters, digits, hyphens and dots.',
  /[-a-z0-9.]/,
);

const row = z.object({
  ...base,
  zone: z.string(),
  public_visibility: z.optional(z.object({})),
  private_visibility: z.optional(z.object({ network_ids: listOf(id) })),
  deletion_protection: bool,
});

export const dnsZone = defineKind({
  kind: 'dns_zone',
  service: 'dns',
  noun: 'DNS zone',
  dangers: { deletion_protection: protects() },
  plural: 'DNS zones',
  data: 'none',
  roles: { read: 'dns.viewer', prefixes: ['dns'] },
  fields: [
    DESCRIPTION,
    {
      input: textField('zone', {
        required: true,
        rule: zoneNameRule,
        normalize: (name) => name.toLowerCase().replace(/\.?$/, '.'),
      }),
      change: 'replace',
      flag: '--zone',
    },
    {
      input: choiceField('visibility', ['public', 'private', 'both'], { required: true, holdsUpChecks: true }),
      change: 'replace',
      flag: (visibility) =>
        (visibility === 'both' ? ['public', 'private'] : [visibility]).map((one) => `--${one}-visibility`),
    },
    ...references('network', network, '--network-ids', '--clear-network-ids'),
    DELETION_PROTECTION,
  ],
  input: { hasWideLabels: true, check: checkZone },
  results: { outputs: ['zone'] },
  traits: { isContainer: true },
  watching: { summary: '{zone}' },
  row,
  live: ({ name, description, zone, public_visibility: outside, private_visibility: inside, deletion_protection }) => ({
    madeFor: networkOfServiceZone(name, inside?.network_ids ?? []),
    deletionObstacle: protectionObstacle(deletion_protection),
    outputs: { zone },
    fields: {
      description,
      zone,
      visibility: outside === undefined ? 'private' : inside === undefined ? 'public' : 'both',
      ...liveReferences('network', inside?.network_ids ?? []),
      deletion_protection,
    },
  }),
});

/** The cloud gives each network zones such as `auto-NETWORK-internal_`, for the names of its machines and hosts. */
function networkOfServiceZone(name: string, networkIds: readonly string[]): Live['madeFor'] {
  const networkId = /^auto-([a-z0-9]+)-.*_$/.exec(name)?.[1] ?? '';
  return networkIds.includes(networkId) ? { kind: network.kind, id: networkId } : undefined;
}

function checkZone(values: ValueObject): readonly InputProblem[] {
  const [zone, visibility] = [textAt(values, 'zone'), values['visibility']];
  if (visibility === 'public' && ['network_dependency', 'network_id', 'network_ids'].some((key) => key in values))
    return [problem(['visibility'], 'A public zone has no network.', 'INPUT_CONFLICT', 'visibility: private')];
  const isTopLevel = /^[^.]*\.$/.test(zone);
  return isTopLevel && (visibility === 'public' || visibility === 'both')
    ? [problem(['zone'], "A top-level domain can't be a public zone.")]
    : [];
}
