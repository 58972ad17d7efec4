import { describeEdits, LATER, PAST, SOON } from '../support/verdicts.ts';

describeEdits('cloudkms.keyRings.cryptoKeys', [
  ['nextRotationTime', SOON, PAST, 'moved'],
  ['nextRotationTime', LATER, SOON, 'update'],
]);
