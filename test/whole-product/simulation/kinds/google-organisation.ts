import { BILLING_ACCOUNT, google, LOCATION, ORGANIZATION, PROJECT, PROJECT_ID, REGION } from './google-kind.ts';
import { DESCRIPTION, type Kind, labels, mutable, type Names, type Traits, text } from './kind.ts';

const SINGLE = { loop: 'Google: SingleWrite' } as const;
const GRANT = { type: 'grant', loop: 'Google: IAM' } as const;
const parent = ORGANIZATION;
const project = PROJECT_ID;

const member = ({ name }: Names) => `group:${name}@acme.example`;
const nameOf = (names: Names, kind: string) => `{{ steps.${names.step(kind)}.resource.name }}`;

function grantOn(id: string, kind: string, role: string, resource: (name: string) => string): Kind {
  const input = (names: Names) => ({ resource: resource(names.of(kind)), role, member: member(names) });
  return google(id, 'iam.bindings', input, { ...GRANT, needs: [kind] });
}

/** An element of one of a perimeter's lists. */
function element(id: string, list: string, fields: Kind['input'], traits: Traits = {}): Kind {
  const input = (names: Names) => ({ perimeter: nameOf(names, 'perimeter'), ...fields(names) });
  const words = `accesscontextmanager.accessPolicies.servicePerimeters.${list}`;
  return google(id, words, input, { loop: 'Google: CheckedWrite', needs: ['perimeter'], ...traits });
}

function perimeterRule(way: 'ingress' | 'egress'): Kind {
  const fields = ({ name }: Names) => ({
    title: name,
    [`${way}From`]: { identityType: 'ANY_IDENTITY' },
    [`${way}To`]: { resources: ['*'] },
  });
  const mutableFields = [
    mutable(`${way}From.identityType`, 'ANY_IDENTITY', 'ANY_USER_ACCOUNT', 'ANY_SERVICE_ACCOUNT'),
    mutable(`${way}To.resources`, ['*'], ['projects/555'], ['projects/555', 'projects/777']),
  ];
  return element(way, `${way}Policies`, fields, { mutableFields });
}

/** The hierarchy, access, and the rules of an organisation. */
export const ORGANISATION_KINDS: readonly Kind[] = [
  google('folder', 'cloudresourcemanager.folders', ({ name }) => ({ parent, display_name: name }), {
    ...SINGLE,
    holdsData: true,
  }),
  google('project', 'cloudresourcemanager.projects', ({ name }) => ({ parent, project_id: name }), {
    ...SINGLE,
    holdsData: true,
    mutableFields: [{ ...text('display_name'), live: 'displayName' }, ...labels()],
  }),
  google(
    'billing',
    'cloudbilling.projects.link',
    (names) => ({ project_id: names.of('project'), billing_account: BILLING_ACCOUNT }),
    { ...SINGLE, type: 'billing', needs: ['project'], namedAfter: 'project' },
  ),
  google(
    'api',
    'serviceusage.services.enable',
    ({ name }) => ({ project_id: project, service: `${name}.googleapis.com` }),
    {
      type: 'api',
      loop: 'Google: services',
    },
  ),
  google(
    'agent',
    'serviceusage.serviceIdentities',
    (names) => ({ project_id: project, service: `${names.of('api')}.googleapis.com` }),
    { ...SINGLE, type: null, needs: ['api'], namedAfter: 'api' },
  ),
  google(
    'lien',
    'cloudresourcemanager.liens',
    ({ name }) => ({
      parent: PROJECT,
      origin: name,
      reason: 'kept',
      restrictions: ['resourcemanager.projects.delete'],
    }),
    {},
  ),
  google('tagkey', 'cloudresourcemanager.tagKeys', ({ name }) => ({ parent, shortName: name }), {
    mutableFields: [DESCRIPTION],
  }),
  google(
    'tagvalue',
    'cloudresourcemanager.tagValues',
    (names) => ({ parent: nameOf(names, 'tagkey'), shortName: names.name }),
    { needs: ['tagkey'], mutableFields: [DESCRIPTION] },
  ),
  google(
    'tagged',
    'cloudresourcemanager.tagBindings',
    (names) => ({
      parent: `//cloudresourcemanager.googleapis.com/${nameOf(names, 'project')}`,
      tagValue: nameOf(names, 'tagvalue'),
    }),
    { needs: ['project', 'tagvalue'], namedAfter: 'project' },
  ),
  google(
    'budget',
    'billingbudgets.budgets',
    ({ name }) => ({
      parent: BILLING_ACCOUNT,
      displayName: name,
      amount: { specifiedAmount: { currencyCode: 'EUR', units: '100' } },
    }),
    { mutableFields: [mutable('amount.specifiedAmount.units', '100', '200', '300')] },
  ),
  google(
    'quota',
    'cloudquotas.quotaPreferences',
    ({ name }) => ({
      parent: `${PROJECT}/locations/global`,
      service: 'compute.googleapis.com',
      quotaId: name,
      dimensions: { region: REGION },
      quotaConfig: { preferredValue: '100' },
      contactEmail: 'ops@acme.example',
    }),
    {
      mutableFields: [mutable('quotaConfig.preferredValue', '100', '200', '300')],
      unseen: ['input.justification', 'first', 'second'],
    },
  ),
  google(
    'contact',
    'essentialcontacts.contacts',
    ({ name }) => ({
      parent,
      email: `${name}@acme.example`,
      languageTag: 'en',
      notificationCategorySubscriptions: ['ALL'],
    }),
    {
      mutableFields: [
        mutable('languageTag', 'en', 'de', 'fr'),
        mutable('notificationCategorySubscriptions', ['ALL'], ['LEGAL']),
      ],
    },
  ),
  google(
    'constraint',
    'orgpolicy.customConstraints',
    ({ name }) => ({
      parent,
      name: `custom.${name}`,
      resourceTypes: ['container.googleapis.com/NodePool'],
      methodTypes: ['CREATE'],
      condition: 'resource.management.autoUpgrade == false',
      actionType: 'DENY',
    }),
    { mutableFields: [DESCRIPTION, text('displayName')] },
  ),
  google(
    'orgpolicy',
    'orgpolicy.policies',
    ({ name }) => ({ resource: parent, constraint: `compute.${name}`, spec: { rules: [{ enforce: true }] } }),
    { mutableFields: [mutable('spec.rules.0.enforce', true, false)] },
  ),
  google('access', 'accesscontextmanager.accessPolicies', (names) => ({
    parent,
    title: names.name,
    scopes: [`projects/${names.name}`],
  })),
  google(
    'level',
    'accesscontextmanager.accessPolicies.accessLevels',
    (names) => ({
      policy: nameOf(names, 'access'),
      name: names.name,
      title: names.name,
      basic: { conditions: [{ ipSubnetworks: ['203.0.113.0/24'] }] },
    }),
    { needs: ['access'], mutableFields: [DESCRIPTION] },
  ),
  google(
    'perimeter',
    'accesscontextmanager.accessPolicies.servicePerimeters',
    (names) => ({ policy: nameOf(names, 'access'), name: names.name, title: names.name }),
    { needs: ['access'], mutableFields: [DESCRIPTION] },
  ),
  element('inside', 'resources', ({ name }) => ({ resource: `projects/tenant-${name}` })),
  element('guarded', 'resources', (names) => ({ resource: nameOf(names, 'project') }), {
    needs: ['perimeter', 'project'],
    namedAfter: 'project',
  }),
  perimeterRule('ingress'),
  perimeterRule('egress'),

  google('account', 'iam.serviceAccounts', ({ name }) => ({ project, account_id: name }), {
    mutableFields: [text('displayName'), DESCRIPTION],
  }),
  google(
    'role',
    'iam.roles',
    ({ name }) => ({ parent: PROJECT, name, includedPermissions: ['storage.buckets.list'] }),
    {
      mutableFields: [text('title'), mutable('includedPermissions', ['storage.buckets.list'], ['storage.buckets.get'])],
    },
  ),
  google('idpool', 'iam.workloadIdentityPools', ({ name }) => ({ project, name }), {
    mutableFields: [text('displayName'), DESCRIPTION],
  }),
  google(
    'idp',
    'iam.workloadIdentityPools.providers',
    (names) => ({
      project,
      pool: names.of('idpool'),
      name: names.name,
      oidc: { issuerUri: 'https://issuer.acme.example' },
      attributeMapping: { 'google.subject': 'assertion.sub' },
    }),
    { needs: ['idpool'], mutableFields: [text('displayName'), DESCRIPTION] },
  ),
  google(
    'audit',
    'iam.auditConfigs',
    ({ name }) => ({
      resource: PROJECT,
      service: `${name}.googleapis.com`,
      auditLogConfigs: [{ logType: 'DATA_READ' }],
    }),
    {
      loop: 'Google: IAM',
      mutableFields: [mutable('auditLogConfigs.0.logType', 'DATA_READ', 'DATA_WRITE', 'ADMIN_READ')],
    },
  ),
  google(
    'viewer',
    'cloudresourcemanager.projects.iam.ensure_binding',
    (names) => ({ project_id: project, role: 'roles/browser', member: member(names) }),
    GRANT,
  ),
  google(
    'orgviewer',
    'cloudresourcemanager.organizations.iam.ensure_binding',
    (names) => ({ organization: parent, role: 'roles/browser', member: member(names) }),
    GRANT,
  ),
  google(
    'fviewer',
    'cloudresourcemanager.folders.iam.ensure_binding',
    (names) => ({ folder: nameOf(names, 'folder'), role: 'roles/browser', member: member(names) }),
    { ...GRANT, needs: ['folder'] },
  ),
  google(
    'payer',
    'cloudbilling.billing_accounts.iam.ensure_binding',
    (names) => ({ billing_account: BILLING_ACCOUNT, role: 'roles/billing.viewer', member: member(names) }),
    GRANT,
  ),
  grantOn('reader', 'bucket', 'roles/storage.objectViewer', (name) => `gs://${name}`),
  grantOn('sender', 'topic', 'roles/pubsub.publisher', (name) => `//pubsub.googleapis.com/${PROJECT}/topics/${name}`),
  {
    ...grantOn(
      'analyst',
      'dataset',
      'roles/bigquery.dataViewer',
      (name) => `//bigquery.googleapis.com/${PROJECT}/datasets/${name}`,
    ),
    loop: 'Google: CheckedWrite',
  },

  google('logs', 'logging.buckets', ({ name }) => ({ project, location: 'global', name }), {
    holdsData: true,
    mutableFields: [mutable('retentionDays', 40, 50, 60), DESCRIPTION],
  }),
  google(
    'sink',
    'logging.sinks',
    ({ name }) => ({ parent: PROJECT, name, destination: 'storage.googleapis.com/acme-audit' }),
    {
      mutableFields: [DESCRIPTION, mutable('filter', 'severity>=ERROR', 'severity>=INFO')],
      unseen: ['options.customWriterIdentity', 'serviceAccount:a@acme.example', 'serviceAccount:b@acme.example'],
    },
  ),
  google('ring', 'cloudkms.keyRings', ({ name }) => ({ project, location: REGION, name })),
  google(
    'key',
    'cloudkms.keyRings.cryptoKeys',
    (names) => ({
      name: `${LOCATION}/keyRings/${names.of('ring')}/cryptoKeys/${names.name}`,
      purpose: 'ENCRYPT_DECRYPT',
    }),
    { needs: ['ring'], holdsData: true, mutableFields: labels() },
  ),
];
