import { ACCOUNT, type Cloud, ORG, openCloudInside } from '../cloud/google.ts';
import { enable, folder, grant, link, project } from '../cloud/playbooks.ts';

export const steps = (protect: boolean | undefined) => {
  const tool = protect === undefined ? {} : { protect };
  return [
    folder('outer', { parent: ORG, display_name: 'outer' }, tool),
    folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner' }, tool),
    project('web', { project_id: 'acme-web', parent: '{{ steps.inner.resource.name }}' }, tool),
    link('billing', { project_id: 'acme-web', billing_account: ACCOUNT }),
    enable('apis', { project_id: 'acme-web', services: ['dns.googleapis.com', 'iam.googleapis.com'] }),
    grant('team', { project_id: 'acme-web', role: 'roles/browser', member: 'group:team@example.com' }),
    grant('org', { organization: ORG, role: 'roles/browser', member: 'group:team@example.com' }),
  ];
};

export async function openProd(protect: boolean | undefined): Promise<Cloud> {
  const cloud = await openCloudInside();
  return await cloud.given({ defaults: { stack: 'prod' }, steps: steps(protect) });
}
