import { ofField } from '../../../../core/changes/field-dangers.ts';
import { inlineValue } from '../../../../core/text/inline-value.ts';
import { textsIn } from '../../../../core/value-paths.ts';
import { objectOf, textAt } from '../../../../core/values/value.ts';
import {
  admitsIf,
  allowsEach,
  allowsFor,
  allowsOnly,
  isEmptySide,
  trusts,
  widening,
  wideningOfWhole,
} from '../../../kit/access-widening.ts';
import { type DangerRules, protects, restricts } from '../../../kit/dangers.ts';
import { pinned } from '../../definition/field-facts.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';

const retention = { days: 30, undelete: true };

const NEW_CERTIFICATE = widening((path, had, has) =>
  textsIn(has).every((certificate) => textsIn(had).includes(certificate))
    ? []
    : [ofField(path, 'trusts something new')],
);

const pool = refine('iam.workloadIdentityPools', {
  example: { project: 'acme-ci', name: 'github', displayName: 'GitHub Actions' },
  changes: { knownInDepth: true, fixed: ['mode'] },
  // Only a trust domain has attestation rules.
  lists: { lacksMembers: ({ mode }) => mode !== 'TRUST_DOMAIN' },
  deletion: { retention },
  import: { locations: ['global'] },
  permissions: usualPermissions('iam.googleapis.com/workloadIdentityPools'),
  dangers: { disabled: protects(), 'inlineTrustConfig.additionalTrustBundles': NEW_CERTIFICATE },
});

/** Grants name identities by these attributes, so a new mapping lets others have them. */
const NEW_MAPPING = widening((path, [had], [has]) =>
  Object.entries(objectOf(has))
    .filter(([attribute, source]) => source !== objectOf(had)[attribute])
    .map(([attribute, source]) => ofField(path, `takes ${attribute} from ${inlineValue(source)}`)),
);

const WITHOUT_CONDITION = wideningOfWhole((had, has) =>
  isEmptySide(had) && !isEmptySide(has) && !has['attributeCondition'] && has['disabled'] !== true
    ? ['it has no attributeCondition, so every identity of its issuer can sign in to the pool']
    : [],
);

const PROVIDER_DANGERS: DangerRules = {
  disabled: protects(),
  attributeMapping: NEW_MAPPING,
  'oidc.issuerUri': trusts,
  'oidc.jwksJson': trusts,
  'saml.idpMetadataXml': trusts,
};

const provider = refine('iam.workloadIdentityPools.providers', {
  noun: 'workload identity provider',
  // A grant names only the pool, and its members sign in through any provider.
  addresses: (live) => /workloadIdentityPools\/[^/]+/.exec(textAt(live, 'name'))?.[0] ?? '',
  example: {
    project: 'acme-ci',
    pool: 'github',
    name: 'actions',
    oidc: { issuerUri: 'https://token.actions.githubusercontent.com' },
    attributeMapping: { 'google.subject': 'assertion.sub' },
    attributeCondition: "assertion.repository_owner == 'acme'",
  },
  naming: { aliases: { workloadIdentityPool: ['pool'] } },
  changes: { knownInDepth: true },
  dangers: {
    ...PROVIDER_DANGERS,
    attributeCondition: [restricts(), admitsIf, WITHOUT_CONDITION],
    'oidc.allowedAudiences': allowsEach(),
    'aws.accountId': trusts,
    'x509.trustStore.trustAnchors.pemCertificate': trusts,
  },
  deletion: { retention },
  permissions: usualPermissions('iam.googleapis.com/workloadIdentityPoolProviders'),
});

export const refinement = [
  pool,
  provider,
  refine('iam.workforcePools', {
    fields: { sessionDuration: pinned('3600s') },
    dangers: {
      disabled: protects(),
      sessionDuration: allowsFor,
      'accessRestrictions.allowedServices.domain': allowsOnly(),
      'accessRestrictions.disableProgrammaticSignin': protects(),
    },
  }),
  refine('iam.workforcePools.providers', {
    dangers: { ...PROVIDER_DANGERS, attributeCondition: [restricts(), admitsIf], 'oidc.clientId': trusts },
  }),
  refine('iam.oauthClients', {
    dangers: { disabled: protects(), allowedScopes: allowsEach(), allowedRedirectUris: allowsEach() },
  }),
];
