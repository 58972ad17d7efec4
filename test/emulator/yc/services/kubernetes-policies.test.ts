import { expect, test } from 'vitest';
import { FOLDER, ZONE } from '../support.ts';
import { openFake } from './support.ts';

async function createCluster(flags: string) {
  const { done, subnet } = await openFake();
  const [{ networkId }, { id }] = [await subnet(), await done('iam service-account create --name nodes')];
  await done(`resource-manager folder add-access-binding --id ${FOLDER} --role editor --subject serviceAccount:${id}`);
  const accounts = `--service-account-id ${id} --node-service-account-id ${id}`;
  return done(
    `managed-kubernetes cluster create --name main --network-id ${networkId} --master-location zone=${ZONE} ${accounts} ${flags}`,
  );
}

test("a maintenance window comes back in the API's form, without its zeros", async () => {
  const { master } = await createCluster('--daily-maintenance-window start=22:00,duration=3h');
  expect(master.maintenance_policy.maintenance_window).toEqual({
    daily_maintenance_window: { start_time: { hours: 22 }, duration: '10800s' },
  });
});

test.each([
  ['--daily-maintenance-window start=24:00,duration=3h', 'HH:MM'],
  ['--daily-maintenance-window start=22:00,duration=30m', 'duration'],
  ['--weekly-maintenance-window days=mon,start=22:00,duration=3h', 'unknown day'],
  ['--master-logging enabled=true,log-group-id=a,folder-id=b', 'only one'],
])('%s is refused: %s', async (flags, says) => {
  await expect(createCluster(flags)).rejects.toThrow(says);
});
