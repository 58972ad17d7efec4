import { type Json, listOf, objectOf } from '../../../core/value.ts';
import { allocatedRange, within } from '../generic/common-rules.ts';
import { refine } from '../generic/refine.ts';

export const refinement = refine('file.instances', {
  knownInDepth: true,
  fixed: [
    'tier',
    'protocol',
    'networks',
    'kmsKeyName',
    ...within('fileShares', ['name', 'sourceBackup', 'sourceBackupdrBackup']),
  ],
  uncertain: ['directoryServices', 'replication'],
  // Shares are matched by name, so a renamed one would look like one that goes and one that comes.
  growing: { fileShares: keepsShares },
  keptByPrune: { 'fileShares.capacityGb': true },
  same: { 'networks.reservedIpRange': allocatedRange },
});

function keepsShares(declared: Json, live: Json | undefined): boolean {
  const namesIn = (shares: Json | undefined) => listOf(shares).map((share) => objectOf(share)['name']);
  const [wanted, existing] = [namesIn(declared), namesIn(live)];
  return wanted.length === existing.length && wanted.every((name) => name === undefined || existing.includes(name));
}
