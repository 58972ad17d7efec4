import * as z from 'zod/mini';
import { listAt } from '../../../core/values/value.ts';
import { allowsEach, loosens, trusts } from '../../kit/access-widening.ts';
import { booleanField, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { setField, sorted } from '../inputs/fields.ts';
import { lineRule, matches } from '../inputs/formats.ts';
import { staysOpen } from '../inputs/if-removed.ts';
import { listArgument } from '../yc/flag-values.ts';
import { base, listOf } from '../yc/response-schemas.ts';

const urlRule = matches(
  /^(?=.{1,8000}$)https?:\/\/[!-~]+$/,
  '%s is not a URL such as https://token.actions.githubusercontent.com.',
  /[!-~]/,
);

/** Trusts the OIDC tokens of an issuer outside the cloud. Only a federated credential gives such a token any access. */
export const federation = defineKind({
  kind: 'federation',
  service: 'iam',
  noun: 'federation',
  plural: 'federations',
  command: ['iam', 'workload-identity', 'oidc', 'federation'],
  data: 'none',
  roles: { read: 'iam.serviceAccounts.federatedCredentialViewer', prefixes: ['iam'] },
  dangers: {
    issuer: trusts,
    jwks_url: trusts,
    audiences: allowsEach(),
    disabled: loosens('role-gained', [true, false], false),
  },
  fields: [
    DESCRIPTION,
    { input: textField('issuer', { required: true, rule: urlRule }), change: 'replace', flag: '--issuer' },
    { input: textField('jwks_url', { required: true, rule: urlRule }), change: 'in place', flag: '--jwks-url' },
    {
      input: setField(textField('audiences', { rule: lineRule('An audience', 255) }), {
        required: true,
        min: 1,
        max: 100,
      }),
      change: 'in place',
      flag: (_, desired) => ['--audiences', listArgument(listAt(desired, 'audiences'))],
    },
    {
      input: booleanField('disabled'),
      change: 'in place',
      flag: (isOff) => (isOff === 'true' ? ['--disabled'] : []),
      updateFlag: (isOff) => [isOff === 'true' ? '--disable' : '--enable'],
      ifRemoved: staysOpen('access', false),
    },
  ],
  uses: { only: [] },
  requests: { lacksOperations: true },
  watching: { summary: '{issuer}, {disabled:flag}' },
  row: z.object({
    ...base,
    issuer: z.string(),
    jwks_url: z.string(),
    audiences: listOf(z.string()),
    enabled: z._default(z.boolean(), false),
  }),
  live: ({ description, issuer, jwks_url, audiences, enabled }) => ({
    fields: { description, issuer, jwks_url, audiences: sorted(audiences), disabled: !enabled },
  }),
});
