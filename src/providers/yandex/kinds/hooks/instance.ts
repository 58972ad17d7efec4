import type { LiveHooks } from '../../hooks.ts';
import { withAddress } from '../../machine/address-reads.ts';
import { withFileVersions } from '../../machine/machine-files.ts';
import { withMetadata } from '../../machine/metadata-reads.ts';
import { createMachine, updateMachine } from '../../machine/writes.ts';

export const instance: LiveHooks = {
  resolve: withFileVersions,
  afterRead: async (live, target, reads) => withMetadata(await withAddress(live, target, reads), target, reads.yc),
  create: createMachine,
  update: updateMachine,
};
