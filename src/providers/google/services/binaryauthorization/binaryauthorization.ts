import { matchesPattern } from '../../../../core/text/pattern.ts';
import { allowsEach, loosens, trusts } from '../../../kit/access-widening.ts';
import { protects } from '../../../kit/dangers.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('binaryauthorization', { product: 'Binary Authorization' });

/** Most algorithms also go by their names in Cloud KMS. */
const sameAlgorithm = synonyms((name) => name.replace(/^EC_SIGN_/, 'ECDSA_').replace(/^RSA_SIGN_PSS_/, 'RSA_PSS_'));

const attestor = refine('binaryauthorization.attestors', {
  dangers: {
    'userOwnedGrafeasNote.publicKeys.pkixPublicKey.publicKeyPem': trusts,
    'userOwnedGrafeasNote.publicKeys.asciiArmoredPgpPublicKey': trusts,
  },
  compare: { same: { 'userOwnedGrafeasNote.publicKeys.pkixPublicKey.signatureAlgorithm': sameAlgorithm } },
});

const policy = refine('binaryauthorization.policy', {
  dangers: {
    'admissionWhitelistPatterns.namePattern': allowsEach((known, image) =>
      matchesPattern(String(known), String(image)),
    ),
    'defaultAdmissionRule.evaluationMode': loosens('protection-off', [
      'ALWAYS_DENY',
      'REQUIRE_ATTESTATION',
      'ALWAYS_ALLOW',
    ]),
    'defaultAdmissionRule.enforcementMode': protects('ENFORCED_BLOCK_AND_AUDIT_LOG'),
  },
});

export const refinement = [attestor, policy];
