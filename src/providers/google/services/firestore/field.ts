import { ofField } from '../../../../core/changes/field-dangers.ts';
import { type Json, objectOf } from '../../../../core/values/value.ts';
import { amountOf } from '../../../kit/access-narrowing.ts';
import type { DangerRule } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';

const offsetOf = (config: Json) => amountOf(objectOf(config)['expirationOffset'] ?? 0);

const TURNED_ON = ofField('ttlConfig', 'is turned on, which deletes each document whose time has passed');

/** Even an empty `ttlConfig` turns the expiry on, for the existing documents too. */
const deletesDocuments: DangerRule = {
  kind: 'data-expiry',
  needsBothSides: true,
  find: (path, [before], [after]) => {
    if (after === undefined) return [];
    if (before === undefined) return [{ ...TURNED_ON, gist: TURNED_ON.text }];
    const isNoSooner = offsetOf(after.value) >= offsetOf(before.value);
    return isNoSooner ? [] : [ofField(path, 'gets a shorter expirationOffset, which deletes documents sooner')];
  },
};

export const refinement = refine('firestore.databases.collectionGroups.fields', {
  // Every field exists, so an update is the only way to set these.
  changes: { changeable: ['ttlConfig', 'indexConfig'] },
  dangers: { ttlConfig: deletesDocuments },
});
