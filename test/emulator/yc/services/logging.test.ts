import { expect, test } from 'vitest';
import { FOLDER } from '../support.ts';
import { openFake } from './support.ts';

test('a group keeps its logs for one hour to 31 days', async () => {
  const { done, refusal } = await openFake();
  const create = 'logging group create --name app --retention-period';
  expect(await refusal(`${create} 59m`)).toContain('at least 1h');
  expect(await refusal(`${create} 745h`)).toContain('Quota limit');
  expect((await done(`${create} 744h`)).retention_period).toBe('2678400s');
});

test('logs have one destination, by default the own folder', async () => {
  const { done, refusal } = await openFake();
  const { id } = await done('logging group create --name app');
  await done('serverless container create --name web');
  const deploy = 'serverless container revision deploy --container-name web --image cr.yandex/r/web';
  expect((await done(deploy)).log_options).toEqual({ folder_id: FOLDER });
  expect((await done(`${deploy} --log-group-id ${id}`)).log_options).toEqual({ log_group_id: id });
  expect(await refusal(`${deploy} --log-group-id ${id} --log-folder-id ${FOLDER}`)).toContain('only one');
});
