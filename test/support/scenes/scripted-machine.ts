import { google } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';
import { openWorkload } from '../cloud/workloads.ts';

export const ZONE = 'zones/europe-west1-b';
export const item = (key: string, value: string) => ({ key, value });
export const script = (text: string, team = 'shop') => ({
  metadata: { items: [item('team', team), item('startup-script', text)] },
});
export const image = (id: string) => ({
  disks: [
    { boot: true, autoDelete: true, initializeParams: { sourceImage: `projects/debian-cloud/global/images/${id}` } },
  ],
});
export const MACHINE = {
  machineType: `${ZONE}/machineTypes/e2-small`,
  networkInterfaces: [{ network: 'global/networks/shared' }],
  ...image('one'),
  ...script('one'),
};
export const NETWORK = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/shared` });

/** The machine, applied and not protected. */
export async function openScriptedMachine() {
  const machine = await openWorkload('compute.instances', `${ZONE}/instances/app`, MACHINE, [NETWORK]);
  await machine.apply({}, { protect: false });
  return machine;
}
