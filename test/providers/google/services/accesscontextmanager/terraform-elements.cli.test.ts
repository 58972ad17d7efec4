import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { project, resource, translate } from '../../../../support/scenes/terraform.ts';
import { changesIn, confirmWithEnv, importLive } from '../../support/live-import.ts';

describe("a perimeter's elements", () => {
  const TYPE = 'access_context_manager_service_perimeter';
  const operations = [{ serviceName: 'storage.googleapis.com', methodSelectors: [{ method: '*' }] }];
  const RULE = { title: 'ci', ingressFrom: { identityType: 'ANY_IDENTITY' }, ingressTo: { operations } };
  const STORED_RULE = {
    title: 'ci',
    ingress_from: [{ identity_type: 'ANY_IDENTITY', identities: [], sources: [] }],
    ingress_to: [
      { operations: [{ service_name: 'storage.googleapis.com', method_selectors: [{ method: '*', permission: '' }] }] },
    ],
  };
  const stateOf = (...resources: object[]) => ({ format_version: '1.0', values: { root_module: { resources } } });

  function resourcesIn(parent: string) {
    const name = `${parent}/servicePerimeters/data`;
    const status = [{ resources: ['projects/555', 'projects/777'], ingress_policies: [STORED_RULE] }];
    return [
      resource(`${TYPE}.data`, { id: name, parent, name, title: 'Data', status }),
      resource(`${TYPE}_resource.web`, { perimeter_name: name, resource: 'projects/777', access_policy_id: parent }),
      resource(`${TYPE}_ingress_policy.ci`, { perimeter: name, ...STORED_RULE }),
      resource(`${TYPE}_dry_run_resource.next`, { perimeter_name: name, resource: 'projects/555' }),
      resource(`${TYPE}_egress_policy.untitled`, { perimeter: name, title: '' }),
    ];
  }

  test("become steps, which the perimeter's step leaves out", async () => {
    const { inputs, held, leftOut } = await translate(stateOf(...resourcesIn('accessPolicies/1001')));
    const perimeter = 'accessPolicies/1001/servicePerimeters/data';
    expect(inputs).toEqual({
      data: { name: perimeter, title: 'Data', status: { resources: ['projects/555'], ingressPolicies: [] } },
      web: { perimeter, resource: 'projects/777' },
      ci: { perimeter, ...RULE },
      next: { perimeter, config: 'spec', resource: 'projects/555' },
    });
    expect([held, leftOut]).toEqual([[], { [WHY.incomplete]: [expect.stringContaining('title is not set')] }]);
  });

  test('come over as Google has them, and are adopted without a write', async () => {
    const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
    const parent = 'accessPolicies/1001';
    const edited = { ...RULE, ingressFrom: { identityType: 'ANY_USER_ACCOUNT' } };
    const status = { resources: ['projects/555', 'projects/777'], ingressPolicies: [edited] };
    const body = { name: `${parent}/servicePerimeters/data`, title: 'Data', status };
    await cloud.outOfBand('POST', `/v1/${parent}/servicePerimeters`, body, 'accesscontextmanager');
    const { playbook, left_out } = await importLive(cloud, JSON.stringify(stateOf(...resourcesIn(parent))));
    expect(parse(playbook).workflow).toContainEqual(
      expect.objectContaining({ input: { perimeter: body.name, ...edited } }),
    );
    expect(left_out).toContainEqual({ why: WHY.gone, what: [expect.stringContaining('resource.next')] });
    cloud.resetRequests();
    await confirmWithEnv(cloud, 'adopt', 'adopt');
    expect([await changesIn(cloud), cloud.writes]).toEqual([[], []]);
  });
});
