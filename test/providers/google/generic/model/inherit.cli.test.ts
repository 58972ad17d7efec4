import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';

it.each(['global', 'regions/europe-west1'])(
  'the replacement of a template in %s has each danger once',
  async (scope) => {
    const template = (isSafe: boolean) => {
      const properties = {
        machineType: 'e2-small',
        shieldedInstanceConfig: { enableSecureBoot: isSafe },
        metadata: { items: [{ key: 'serial-port-enable', value: String(!isSafe) }] },
      };
      const name = `${PROJECT}/${scope}/instanceTemplates/web`;
      return google('web', 'compute.instanceTemplates.ensure', { name, properties }, { replace: true });
    };
    const cloud = await openProjectWith([template(true)]);
    cloud.declare([template(false)]);
    const { plan } = await cloud.plan();
    const names = plan.steps.flatMap(({ danger_details = [] }) => danger_details.map(({ name }) => name));
    expect(names.sort()).toEqual(['protection-off', 'public-access', 'replacement']);
  },
);
