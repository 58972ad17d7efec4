import type { Block } from '../../definition/terraform-attributes.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';

const X509 = { ca_options: withMeantZeros };

export const terraform: TerraformRules = {
  types: {
    privateca_ca_pool: { reshape: X509 },
    privateca_certificate: { reshape: X509, optionFor: { certificate_authority: 'issuingCertificateAuthorityId' } },
    privateca_certificate_authority: {
      reshape: { ...X509, '': withState },
      implied: ['desired_state'],
      optionFor: { ignore_active_certificates_on_deletion: 'ignoreActiveCertificates' },
    },
    privateca_certificate_template: { reshape: X509 },
  },
  meantWhenZero: (path) => /(^|\.)(caOptions\.(isCa|maxIssuerPathLength)|(base|extended)KeyUsage\.\w+)$/.test(path),
};

/** Terraform enables a new authority, unless it is told otherwise. Google leaves it staged. */
function withState({ desired_state: desired, ...authority }: Block, { type, state: stored }: Block): Block {
  const state = desired || stored;
  const isStaged = state === 'STAGED' || (type === 'SUBORDINATE' && state !== 'DISABLED');
  return { ...authority, state: isStaged ? null : state || 'ENABLED' };
}

/** Terraform has flags that tell `false` and `0` from no value. */
function withMeantZeros(given: Block): Block {
  const { non_ca: isNoCa, null_ca: isUnset, zero_max_issuer_path_length: isZero, ...options } = given;
  return {
    ...options,
    is_ca: options['is_ca'] || (isNoCa === true || isUnset === false ? false : null),
    max_issuer_path_length: options['max_issuer_path_length'] || (isZero === true ? 0 : null),
  };
}
