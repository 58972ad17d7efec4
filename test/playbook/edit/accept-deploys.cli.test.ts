import { expect, test } from 'vitest';
import { ACCOUNT_ID, expectExit } from '../../support/cloud/google.ts';
import { openAppliedFiles, playbook, reviewAndWrite } from '../../support/scenes/adopt-write.ts';

const NAME = 'projects/acme-shop/locations/europe-west1/services/api';
const STEPS = `  - { step: billing, action: google.cloudbilling.projects.link, input: { project_id: acme-shop, billing_account: ${ACCOUNT_ID} } }
  - { step: run, action: google.serviceusage.services.enable, input: { project_id: acme-shop, services: [run.googleapis.com] } }
  - step: api
    action: google.run.services.ensure
    input:
      name: ${NAME}
      template:
        containers:
          - image: gcr.io/{{ workload.project }}/api:1 # deployed
`;

async function service() {
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, STEPS, '{ project: acme-shop }') }));
  const deploy = (tag: number) =>
    cloud.outOfBand(
      'PATCH',
      `/v2/${NAME}`,
      { template: { containers: [{ image: `gcr.io/acme-shop/api:${tag}` }] } },
      'run',
    );
  return { cloud, deploy, text: cloud.readText('playbook.yaml') };
}

test("adopt --write takes a deploy's tag, and keeps the template around it", async () => {
  const { cloud, deploy, text } = await service();
  await deploy(2);
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(text.replace('api:1', 'api:2'));
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
});

test('the reports of a deploy say how to leave the image alone, and that ends the drift', async () => {
  const { cloud, deploy, text } = await service();
  const line = 'create_only: [template.containers.image]';
  await deploy(2);
  for (const verb of ['drift', 'plan', 'adopt'])
    expect((await cloud.run([verb, 'playbook.yaml'])).stdout.replace(/\s+/g, ' ')).toContain(line);
  cloud.writeText('playbook.yaml', `${text}    ${line}\n`);
  await cloud.applied();
  await deploy(3);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
});

test('an edit of the image in the playbook gets no such advice', async () => {
  const { cloud, text } = await service();
  cloud.writeText('playbook.yaml', text.replace('api:1', 'api:2'));
  for (const verb of ['drift', 'plan'])
    expect((await cloud.run([verb, 'playbook.yaml'])).stdout).not.toMatch(/DEPLOYED_ELSEWHERE|create_only/);
});
