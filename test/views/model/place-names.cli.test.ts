import { expect, test } from 'vitest';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { write } from '../../support/scenes/shop-topics.ts';

test('a folder that only a read names has its name, and so has the project of a service agent', async () => {
  const cloud = await openCloudInside();
  const made = google('dev', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'dev' });
  const project = google('shop', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG });
  write(cloud, made, project);
  const { report } = await cloud.converge();
  const [folder, number] = ['dev', 'shop'].map((step) => String(stepAt(report, step).provider_fact?.resource_id));
  for (const step of ['dev', 'shop']) expectExit(await cloud.run(['forget', stepAt(report, step).urn ?? '']), 0);
  const agent = `serviceAccount:service-${number?.split('/')[1]}@gcp-sa-pubsub.iam.gserviceaccount.com`;
  const grant = { folder, role: 'roles/browser', member: agent };
  write(cloud, made, project, google('grant', 'cloudresourcemanager.folders.iam.ensure_binding', grant));
  const text = (await cloud.run(['plan', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
  expect(text).toContain(`${agent} (of acme-shop) gains roles/browser on ${folder} (dev)`);
});

test("Yandex's folders and accounts have their names beside their ids, from the log or from a read", async () => {
  const folder = emulatedFolder();
  const grant = (step: string, id: string) =>
    `  - { step: ${step}, action: yandex.iam.grant.ensure, input: { role: viewer, service_account_dependency: robot, folder_id: "${id}" } }`;
  folder.write(`apiVersion: infra/v1
metadata: { name: shop }
defaults:
  provider: yandex
  stack: shop
  reconcile: enforce
  auth: { type: yc_profile }
  settings: { folder_id: b1gexamplefolder0001 }
  identity: { project: acme, owner: platform }
workflow:
  - { step: prod, action: yandex.resourcemanager.folder.ensure, input: { name: production } }
  - { step: robot, action: yandex.iam.service_account.ensure, input: { name: deployer } }
${grant('there', '{{ steps.prod.resource.id }}')}
${grant('here', 'b1gexamplefolder0001')}
`);
  const { stdout } = await folder.run('apply', '-v', '--confirm', (await folder.plan()).digest ?? '');
  const text = stdout.replace(/\s+/g, ' ');
  expect(text).toMatch(/serviceAccount:\w{20} \(deployer\) gains viewer on \w{20} \(production\)/);
  expect(text).toMatch(/on b1gexamplefolder0001 \(\S+\)/);
});

test('a move names each folder beside its number', async () => {
  const cloud = await openCloudInside();
  const folder = (name: string) =>
    google(name, 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: name });
  const project = (parent: string) =>
    google('shop', 'cloudresourcemanager.projects.ensure', {
      project_id: 'acme-shop',
      parent: `{{ steps.${parent}.resource.name }}`,
    });
  write(cloud, folder('dev'), folder('prod'), project('dev'));
  const { report } = await cloud.converge();
  write(cloud, folder('dev'), folder('prod'), project('prod'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/moves from folders\/\d+ \(dev\) to folders\/\d+ \(prod\)/);
  await cloud.applied();
  expect((await cloud.run(['why', 'shop'])).stdout).toMatch(/folders\/\d+ \(dev\)\s+→ folders\/\d+ \(prod\)/);
  const dev = stepAt(report, 'dev').provider_fact?.resource_id;
  await cloud.outOfBand('POST', '/v3/projects/acme-shop:move', { destinationParent: dev });
  const drift = (await cloud.run(['drift', 'playbook.yaml'])).stdout;
  expect(drift).toMatch(/\(prod\)\s+→ folders\/\d+ \(dev\)/);
  expect(drift).toMatch(/To undo it, apply this plan:\n +infra plan .*\nTo accept it:\n +infra adopt /);
});
