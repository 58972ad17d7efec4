import { ACCOUNTS, google, ORG, openRig, type ProviderRig } from './support/google-rig.ts';
import { type ContractWorld, providerContract } from './support/provider.contract.ts';

type World = Omit<ContractWorld, 'providers' | 'forbid' | 'close'>;

function contract(what: string, worldOf: (rig: ProviderRig) => World): void {
  providerContract(`google: ${what}`, async () => {
    const rig = await openRig();
    return {
      ...worldOf(rig),
      providers: rig.providers,
      forbid: () => rig.forbid(),
      close: () => rig.close(),
    };
  });
}

contract('a folder', (rig) => {
  const it = { parent: ORG, display_name: 'It lives' };
  const find = async () => {
    const { folders } = await rig.stranger('GET', `/v3/folders?parent=${ORG}`);
    const found = (folders as readonly { name: string; displayName: string }[]).find(
      (item) => item.displayName === 'It lives',
    );
    if (found === undefined) throw new Error('no folder');
    return found.name;
  };
  return {
    ensure: (overrides) => google('it', 'cloudresourcemanager.folders.ensure', it, overrides),
    otherChange: 'move',
    ensureOther: () =>
      google('it', 'cloudresourcemanager.folders.ensure', {
        parent: 'folders/200',
        display_name: 'It lives',
        was: { parent: ORG },
      }),
    remove: () => google('drop', 'cloudresourcemanager.folders.delete', it),
    list: () => ({ step: google('look', 'cloudresourcemanager.folders.list', { parent: ORG }), names: '"It lives"' }),
    changeOutside: async () => {
      await rig.stranger('PATCH', `/v3/${await find()}?updateMask=displayName`, { displayName: 'theirs' });
    },
    makeOutside: async () => {
      await rig.stranger('POST', '/v3/folders', { parent: ORG, displayName: 'It lives' });
    },
  };
});

contract('a project', (rig) => {
  const it = { project_id: 'acme-it', parent: ORG, display_name: 'Acme It', labels: { team: 'a' } };
  return {
    forbiddenChange: 'create',
    hidesAbsence: true,
    ensure: (overrides) => google('it', 'cloudresourcemanager.projects.ensure', it, overrides),
    otherChange: 'move',
    ensureOther: () =>
      google('it', 'cloudresourcemanager.projects.ensure', {
        ...it,
        display_name: 'Acme Other',
        parent: 'folders/200',
      }),
    remove: () => google('drop', 'cloudresourcemanager.projects.delete', { project_id: 'acme-it' }),
    list: () => ({
      step: google('look', 'cloudresourcemanager.projects.describe', { project_id: 'acme-it' }),
      names: '"acme-it"',
    }),
    changeOutside: async () => {
      await rig.stranger('PATCH', '/v3/projects/acme-it?updateMask=displayName', { displayName: 'Theirs' });
    },
    makeOutside: async () => {
      const { project_id, display_name, ...rest } = it;
      await rig.stranger('POST', '/v3/projects', { ...rest, projectId: project_id, displayName: display_name });
    },
  };
});

contract('a billing link', (rig) => {
  const it = { project_id: 'acme-base', billing_account: ACCOUNTS[0] };
  const link = async (billingAccountName: string) => {
    await rig.stranger('PUT', '/v1/projects/acme-base/billingInfo', { billingAccountName });
  };
  return {
    ensure: (overrides) => google('it', 'cloudbilling.projects.link', it, overrides),
    forbiddenChange: 'create',
    ensureOther: () => google('it', 'cloudbilling.projects.link', { ...it, billing_account: ACCOUNTS[1] }),
    remove: () => google('drop', 'cloudbilling.projects.unlink', it),
    list: () => null,
    changeOutside: () => link(ACCOUNTS[1]),
    makeOutside: () => link(ACCOUNTS[0]),
  };
});

contract('a service', (rig) => {
  const it = { project_id: 'acme-base', service_name: 'logging.googleapis.com' };
  const path = '/v1/projects/acme-base/services/logging.googleapis.com';
  return {
    ensure: (overrides) => google('it', 'serviceusage.services.enable', it, overrides),
    ensureOther: () => null,
    remove: () => google('drop', 'serviceusage.services.disable', it),
    list: () => ({
      step: google('look', 'serviceusage.services.list_enabled', { project_id: 'acme-base' }),
      names: 'logging.googleapis.com',
    }),
    changeOutside: async () => {
      await rig.stranger('POST', `${path}:disable`);
    },
    makeOutside: async () => {
      await rig.stranger('POST', `${path}:enable`);
    },
  };
});

for (const [place, prefix, input, resource] of [
  ['a project', 'cloudresourcemanager.projects', { project_id: 'acme-base' }, 'v3/projects/acme-base'],
  ['a folder', 'cloudresourcemanager.folders', { folder: 'folders/200' }, 'v3/folders/200'],
  ['the organisation', 'cloudresourcemanager.organizations', { organization: ORG }, `v3/${ORG}`],
] as const) {
  contract(`a grant on ${place}`, (rig) => {
    const it = { ...input, role: 'roles/viewer', member: 'user:it@example.com' };
    const set = async (bindings: readonly unknown[]) => {
      await rig.stranger('POST', `/${resource}:setIamPolicy`, { policy: { version: 3, bindings } });
    };
    return {
      ensure: (overrides) => google('it', `${prefix}.iam.ensure_binding`, it, overrides),
      ensureOther: () => null,
      remove: () => google('drop', `${prefix}.iam.remove_binding`, it),
      list: () => ({ step: google('look', `${prefix}.iam.get_policy`, input), names: 'user:it@example.com' }),
      changeOutside: () => set([{ role: 'roles/browser', members: ['user:else@example.com'] }]),
      makeOutside: () => set([{ role: 'roles/viewer', members: ['user:it@example.com'] }]),
    };
  });
}
