import { expect, test } from 'vitest';
import { yandexClaims } from '../../../../src/providers/yandex/terraform/claims.ts';
import { planOf, shown } from '../../../support/scenes/terraform-plans.ts';

test("a state owns its Yandex resources by their ids, the deposed ones too, and names each one's folder once", () => {
  const values = (id: string, folder_id = 'b1gshop') => ({ values: { id, folder_id } });
  const resources = [
    shown('yandex_vpc_network.main', null, values('enp1')),
    shown('yandex_vpc_network.main', null, { ...values('enp0'), deposed_key: 'old' }),
    shown('yandex_mdb_redis_cluster.cache', null, values('c9q1', 'not an id')),
    shown('yandex_vpc_network.read', null, { ...values('enp2', 'b1gother'), mode: 'data' }),
    shown('google_folder.team', null, values('folders/1', '1')),
  ];
  const { names, places } = yandexClaims(planOf({ resources }));
  expect(new Set(names)).toEqual(new Set(['enp0', 'enp1', 'c9q1']));
  expect(places).toEqual([{ scope: 'b1gshop', settings: { folder_id: 'b1gshop' } }]);
});
