import { describe, expect, test } from 'vitest';
import { listOf, objectOf } from '../../../../src/core/values/value.ts';
import { liveSteps, project, resource } from '../../../support/scenes/terraform.ts';
import { keysOf } from '../support/terraform.ts';

// A value that others may move is still the user's to edit.

const P = `projects/${project}`;

describe('no create_only', () => {
  const CLUSTER = `${P}/locations/europe-west1/clusters/main`;
  const place = { project, location: 'europe-west1', name: 'main' };
  const cluster = resource('container_cluster.main', { ...place, id: CLUSTER, min_master_version: '1.34' });

  test.each([
    [cluster],
    [
      resource('container_node_pool.main', {
        ...place,
        id: `${CLUSTER}/nodePools/main`,
        cluster: 'main',
        version: '1.34',
      }),
    ],
  ])('for the version of $type', async (one) => {
    expect(await keysOf(one)).toEqual({});
  });

  test("for an upgraded cluster's version, which --live writes as it runs", async () => {
    const shown = { name: 'main', initialClusterVersion: '1.33.1-gke.1', currentMasterVersion: '1.34.2-gke.7' };
    const [step] = await liveSteps([cluster], shown);
    expect(step?.tool['input']).toMatchObject({ initialClusterVersion: '1.34.2-gke.7' });
    expect(listOf(objectOf(step?.tool)['create_only'])).not.toContain('initialClusterVersion');
  });

  test('for a disk that has grown', async () => {
    const settings = [{ tier: 'db-f1-micro', disk_size: 10, disk_autoresize: true }];
    const [step] = await liveSteps(
      [resource('sql_database_instance.main', { project, name: 'main', id: 'main', settings })],
      {
        name: 'main',
        settings: { tier: 'db-f1-micro', dataDiskSizeGb: '25', storageAutoResize: true },
      },
    );
    expect(step?.tool['input']).toMatchObject({ settings: { dataDiskSizeGb: '25' } });
    expect(step?.tool).not.toHaveProperty('create_only');
  });
});
