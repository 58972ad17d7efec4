import type { LiveHooks } from '../../hooks.ts';
import { withAddress } from '../../machine/address-reads.ts';
import { createMachine } from '../../machine/create.ts';
import { withFileVersions } from '../../machine/machine-files.ts';
import { withMetadata } from '../../machine/metadata-reads.ts';
import { updateMachine } from '../../machine/update.ts';

export const instance: LiveHooks = {
  resolve: withFileVersions,
  afterRead: async (live, target, reads) => withMetadata(await withAddress(live, target, reads), target, reads.yc),
  create: createMachine,
  update: updateMachine,
};
