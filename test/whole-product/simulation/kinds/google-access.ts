import { google, named, ORGANIZATION, PROJECT, PROJECT_ID, STAFF } from './google-kind.ts';
import { DESCRIPTION, type Kind, labels, mutable, type Names, text } from './kind.ts';

const MEMBER = { name: 'MEMBER' };
// OWNER is not drawn, because Google never removes a group's last one.
const ROLES = mutable('roles', [MEMBER], [MEMBER, { name: 'MANAGER' }]);
const CUSTOMER = 'customers/C01234567';
const ADMINS = ['group:admins@acme.example'];
const WEB = `${PROJECT}/iap_web`;

/** `owner` is the kind of the protected resource, and `nameOf` gives that resource's name. */
function iapSettings(id: string, owner: string, nameOf: (name: string) => string): Kind {
  const input: Kind['input'] = ({ name }) => ({
    name: `${nameOf(name)}/iapSettings`,
    applicationSettings: { cookieDomain: 'a.example' },
  });
  return google(id, `${owner}.iapSettings`, input, {
    mutableFields: [
      mutable('applicationSettings.cookieDomain', 'a.example', 'b.example', 'c.example'),
      { ...mutable('accessSettings.corsSettings.allowHttpOptions', true, false), keepsZero: true },
      text('accessSettings.oauthSettings.loginHint'),
    ],
  });
}

const KEY = { needs: ['account'], namedAfter: 'account', rotates: true } as const;
const emailOf = (names: Names) => `${names.of('account')}@${PROJECT_ID}.iam.gserviceaccount.com`;

/** The version step without which a plan refuses the key. `secret` is the expression after the key's `resource`. */
export function versionOf(key: string, secret: string): Kind {
  const input = (names: Names) => ({
    secret: `${PROJECT}/secrets/${names.of('secret')}`,
    data: `{{ steps.${names.step(key)}.resource.${secret} }}`,
  });
  const traits = { loop: 'Google: CheckedWrite', needs: ['secret', key], namedAfter: 'secret', rotates: true } as const;
  return google(`${key}copy`, 'secretmanager.secrets.versions', input, { ...traits, stores: key });
}

/** Keys, and the access that no IAM policy gives or limits. */
export const ACCESS_KINDS: readonly Kind[] = [
  google('sakey', 'iam.serviceAccounts.keys', (names) => ({ parent: `${PROJECT}/serviceAccounts/${emailOf(names)}` }), {
    ...KEY,
    unseen: ['input.keyAlgorithm', 'KEY_ALG_RSA_2048', 'KEY_ALG_RSA_1024'],
  }),
  versionOf('sakey', 'privateKeyData | b64decode'),
  google('hmac', 'storage.hmacKeys', (names) => ({ parent: PROJECT, serviceAccountEmail: emailOf(names) }), {
    ...KEY,
    unseen: ['revision', 1, 2, 3],
  }),
  versionOf('hmac', 'secret'),
  google(
    'group',
    'cloudidentity.groups',
    ({ name }) => ({
      parent: CUSTOMER,
      groupKey: { id: `${name}@acme.example` },
      labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
    }),
    { holdsData: true, mutableFields: [text('displayName'), DESCRIPTION] },
  ),
  google(
    'joiner',
    'cloudidentity.groups.memberships',
    (names) => ({
      parent: `{{ steps.${names.step('group')}.resource.name }}`,
      preferredMemberKey: { id: `${names.name}@acme.example` },
      roles: [MEMBER],
    }),
    { needs: ['group'], mutableFields: [ROLES] },
  ),
  google(
    'grouprole',
    'cloudresourcemanager.projects.iam.ensure_binding',
    (names) => ({
      project_id: PROJECT_ID,
      role: 'roles/logging.viewer',
      member: `group:${names.of('group')}@acme.example`,
    }),
    { type: 'grant', loop: 'Google: IAM', needs: ['group'], namedAfter: 'group' },
  ),
  google(
    'member',
    'cloudidentity.groups.memberships',
    ({ name }) => ({ parent: STAFF, preferredMemberKey: { id: `${name}@acme.example` }, roles: [MEMBER] }),
    { mutableFields: [ROLES] },
  ),
  named(
    'boundary',
    'iam.principalAccessBoundaryPolicies',
    `${ORGANIZATION}/locations/global`,
    () => ({
      details: { rules: [{ effect: 'ALLOW', resources: [`//cloudresourcemanager.googleapis.com/${PROJECT}`] }] },
    }),
    { mutableFields: [text('displayName'), text('details.rules.0.description'), ...labels('annotations')] },
  ),
  named(
    'entitlement',
    'privilegedaccessmanager.entitlements',
    `${PROJECT}/locations/global`,
    () => ({
      maxRequestDuration: '3600s',
      requesterJustificationConfig: { unstructured: {} },
      eligibleUsers: [{ principals: ADMINS }],
      privilegedAccess: {
        gcpIamAccess: {
          resourceType: 'cloudresourcemanager.googleapis.com/Project',
          resource: `//cloudresourcemanager.googleapis.com/${PROJECT}`,
          roleBindings: [{ role: 'roles/storage.admin' }],
        },
      },
    }),
    {
      mutableFields: [
        mutable('maxRequestDuration', '3600s', '7200s', '10800s'),
        mutable('eligibleUsers.0.principals', ADMINS, [...ADMINS, 'group:oncall@acme.example']),
      ],
    },
  ),
  named(
    'attestor',
    'binaryauthorization.attestors',
    PROJECT,
    () => ({ userOwnedGrafeasNote: { noteReference: `${PROJECT}/notes/built` } }),
    { mutableFields: [DESCRIPTION] },
  ),
  iapSettings('iap', 'iap', (name) => `projects/tenant-${name}`),
  iapSettings('iapweb', 'iap.iap_web', (name) => `${WEB}/appengine-${name}`),
  iapSettings('iapservice', 'iap.iap_web.services', (name) => `${WEB}/compute/services/${name}`),
  iapSettings(
    'iapversion',
    'iap.iap_web.services.versions',
    (name) => `${WEB}/appengine-shop/services/default/versions/${name}`,
  ),
];
