import { ANOTHER_NAME } from '../../../../core/advised-edits.ts';
import { advice } from '../../../../core/command-hints.ts';
import type { Json, JsonObject } from '../../../../core/values/value.ts';
import { PICKED, pinned, VARIES } from '../../definition/field-facts.ts';
import { isSameAddress } from '../../generic/merge/equivalent-strings.ts';
import { type ForeseenRefusal, refine } from '../../generic/model/kind-rules.ts';
import { projectOf, relativeName } from '../../tables/names.ts';

const PRIVATE_SERVICE_CONNECT = /\/serviceAttachments\/|^(all-apis|vpc-sc)$/;

export const refinement = refine('compute.forwardingRules', {
  summary: '{IPAddress:id}, {IPProtocol} {portRange}',
  example: {
    project: 'acme-web',
    name: 'https',
    portRange: '443',
    target: 'projects/acme-web/global/targetHttpsProxies/site',
  },
  create: {
    setsLater: ({ target }) => (PRIVATE_SERVICE_CONNECT.test(String(target)) ? ['labels'] : []),
    mayDrop: ['labels'],
    onlyRegional: ({ loadBalancingScheme }) =>
      loadBalancingScheme === 'INTERNAL' ? 'an INTERNAL forwarding rule' : null,
  },
  changes: {
    knownInDepth: true,
    fixed: [
      'IPAddress',
      'IPProtocol',
      'description',
      'network',
      'portRange',
      'ports',
      'subnetwork',
      'ipVersion',
      'allPorts',
      'backendService',
      'serviceLabel',
      'sourceIpRanges',
      'isMirroringCollector',
      'noAutomateDnsZone',
    ],
    canUpdateTo: {
      loadBalancingScheme: isMigration,
      target: (_, live) => !PRIVATE_SERVICE_CONNECT.test(String(live)),
    },
    // Google wants externalManagedBackendBucketMigrationState at TEST_ALL_TRAFFIC first.
    uncertain: ['loadBalancingScheme'],
  },
  update: { refusal: whyAccessStays },
  compare: {
    same: {
      // A rule with an IPv6 address serves the /96 block that starts there.
      IPAddress: (declared, live) => String(live).endsWith('/96') && isSameAddress(`${declared}/96`, String(live)),
      portRange: (declared, live) => live === `${declared}-${declared}`,
    },
    // Google returns the IP of an address that was declared by its name.
    resolved: { IPAddress: { field: 'address', name: addressName } },
  },
  fields: {
    IPAddress: { created: PICKED },
    IPProtocol: pinned('TCP'),
    serviceDirectoryRegistrations: { created: VARIES },
  },
});

/** Only a passthrough load balancer turns global access on or off in place. */
function whyAccessStays(next: JsonObject, live: JsonObject): ForeseenRefusal | null {
  const isGlobal = (rule: JsonObject) => rule['allowGlobalAccess'] === true;
  if (live['loadBalancingScheme'] !== 'INTERNAL_MANAGED' || isGlobal(next) === isGlobal(live)) return null;
  return {
    detail: "allowGlobalAccess can't be changed in place in a rule with the scheme INTERNAL_MANAGED.",
    hint: advice`Declare a new rule with ${ANOTHER_NAME}, and prune this one.`,
  };
}

/** A global rule can move from the classic load balancer to the managed one, and back. */
function isMigration(declared: Json, live: Json = 'EXTERNAL', { region, selfLink }: JsonObject): boolean {
  const isGlobal = region === undefined && !String(selfLink).includes('/regions/');
  return isGlobal && [declared, live].every((scheme) => scheme === 'EXTERNAL' || scheme === 'EXTERNAL_MANAGED');
}

/** The address lies in the rule's own project and region, unless its name says otherwise. */
function addressName(declared: string, parent: string): string | null {
  const name = relativeName(declared);
  if (/^[a-z][a-z\d-]*$/.test(name)) return `${parent.replace(/^projects\/[^/]+$/, '$&/global')}/addresses/${name}`;
  if (!/^(projects\/[^/]+\/)?(global|regions\/[\w-]+)\/addresses\/[\w-]+$/.test(name)) return null;
  return name.startsWith('projects/') ? name : `projects/${projectOf(parent)}/${name}`;
}
