import { objectsAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listAt, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { loosensAny } from '../../../kit/access-widening.ts';
import { opensToInternet } from '../../../kit/dangers.ts';
import { VARIES } from '../../definition/field-facts.ts';
import { allocatedRange, isNoSmaller, within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('file', { product: 'Filestore', shortForm: { mayBeZonal: true } });

/** STANDARD and PREMIUM are the former names of the basic tiers. */
const isBasic = (instance: JsonObject) => /^(BASIC_|STANDARD|PREMIUM)/.test(textAt(instance, 'tier'));

export const refinement = [
  refine('file.instances', {
    summary: '{tier}, {fileShares.0.capacityGb} GB',
    shortForm: {
      location: 'zone',
      locationOf: ({ tier }) => (tier === 'REGIONAL' || tier === 'ENTERPRISE' ? 'region' : undefined),
    },
    addresses: (live) => objectsAt(live, 'networks').map((network) => listAt(network, 'ipAddresses')),
    changes: {
      knownInDepth: true,
      fixed: [
        'tier',
        'protocol',
        'networks',
        'kmsKeyName',
        ...within('fileShares', ['name', 'sourceBackup', 'sourceBackupdrBackup']),
      ],
      uncertain: ['directoryServices'],
      canUpdateTo: {
        // Shares are matched by name, so a renamed one would look like one removal and one addition.
        fileShares: keepsShares,
        'fileShares.capacityGb': (declared, live, instance) => !isBasic(instance) || isNoSmaller(declared, live),
      },
    },
    compare: { keptByPrune: { 'fileShares.capacityGb': true }, same: { 'networks.reservedIpRange': allocatedRange } },
    effects: [
      {
        sort: 'irreversible',
        fields: ['fileShares.capacityGb'],
        consequence: "can't be undone: a share of a basic tier never shrinks",
        holdsFor: (_, { before }) => isBasic(before),
      },
    ],
    dangers: {
      'fileShares.nfsExportOptions.ipRanges': opensToInternet(),
      'fileShares.nfsExportOptions.accessMode': loosensAny('READ_ONLY'),
      'fileShares.nfsExportOptions.squashMode': loosensAny('ROOT_SQUASH'),
    },
    deletion: {
      holdsData: true,
      storesFiles: true,
      guard: 'deletionProtectionEnabled',
      refused: { contents: ['snapshots'], option: 'force' },
    },
    fields: { 'networks.reservedIpRange': { created: VARIES }, capacityGb: { movesWith: ['fileShares'] } },
  }),
  refine('file.backups', { deletion: { holdsData: true } }),
  refine('file.instances.shares', { deletion: { holdsData: true, isUnlistedByPlanner: true } }),
  refine('file.instances.snapshots', { deletion: { holdsData: true } }),
  refine('file.volumePools', { deletion: { holdsData: true, refused: { contents: ['volumes'], option: 'force' } } }),
  refine('file.volumePools.volumes', {
    deletion: { holdsData: true, isUnlistedByPlanner: true },
    fields: { state: { outputOnly: true } },
  }),
];

function keepsShares(declared: Json, live: Json | undefined): boolean {
  const namesIn = (shares: Json | undefined) => listOf(shares).map((share) => objectOf(share)['name']);
  const [wanted, existing] = [namesIn(declared), namesIn(live)];
  return wanted.length === existing.length && wanted.every((name) => name === undefined || existing.includes(name));
}
