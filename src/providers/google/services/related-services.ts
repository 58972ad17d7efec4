// The services whose relative names can mean another service's resources. link/shared-ids.ts keeps all others apart.

/** The kinds that are a second name for the resources of another service. */
export const SERVED_FOR: Readonly<Record<string, string>> = {
  'admin.groups': 'cloudidentity',
  'adsensehost.accounts.adclients.adunits': 'adsense',
  'androidenterprise.enterprises.webApps': 'androidmanagement',
  'css.accounts.labels': 'content',
  'curationpartners.curators.curatedPackages': 'authorizedbuyersmarketplace',
  'curationpartners.curators.dataSegments': 'authorizedbuyersmarketplace',
  'reseller.customers': 'admin',
};

/** The services of projects, folders, billing accounts and users, in which any service may keep resources. */
export const AROUND_ALL: readonly string[] = ['cloudresourcemanager', 'cloudbilling', 'admin'];

/** The services that keep resources inside those of other services. */
export const INSIDE: Readonly<Record<string, readonly string[]>> = {
  adexchangebuyer2: ['adexchangebuyer'],
  admin: ['cloudidentity'],
  analyticsdata: ['analyticsadmin'],
  androidenterprise: ['androidmanagement'],
  content: ['merchantapi'],
  mybusinessnotifications: ['mybusinessaccountmanagement'],
  securitycenter: ['container'],
  serviceconsumermanagement: ['servicemanagement'],
  servicenetworking: ['compute', 'servicemanagement'],
  workflowexecutions: ['workflows'],
};
