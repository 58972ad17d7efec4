import { expect, test } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';
import { describeEdits } from '../support/verdicts.ts';

const ALGORITHM = 'userOwnedGrafeasNote.publicKeys[].pkixPublicKey.signatureAlgorithm';

describeEdits('binaryauthorization.attestors', [
  [ALGORITHM, 'ECDSA_P256_SHA256', 'EC_SIGN_P256_SHA256', 'same'],
  [ALGORITHM, 'RSA_PSS_2048_SHA256', 'RSA_SIGN_PSS_2048_SHA256', 'same'],
]);

const admitting = (namePattern: string) => ({ admissionWhitelistPatterns: [{ namePattern }] });
const rule = (defaultAdmissionRule: object) => ({ defaultAdmissionRule });

test.each([
  [admitting('gcr.io/shop/web'), admitting('gcr.io/shop/*')],
  [rule({ evaluationMode: 'ALWAYS_DENY' }), rule({ evaluationMode: 'REQUIRE_ATTESTATION' })],
  [rule({ evaluationMode: 'REQUIRE_ATTESTATION' }), rule({ evaluationMode: 'ALWAYS_ALLOW' })],
  [rule({ enforcementMode: 'ENFORCED_BLOCK_AND_AUDIT_LOG' }), rule({ enforcementMode: 'DRYRUN_AUDIT_LOG_ONLY' })],
])('a policy that goes from %j to %j has a danger, and the way back has none', (strict, loose) => {
  expect(kindsOf('binaryauthorization.policy', strict, loose)).toHaveLength(1);
  expect(kindsOf('binaryauthorization.policy', loose, strict)).toEqual([]);
});
