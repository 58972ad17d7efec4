import type { Cloud } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';

export const ZONE = 'zones/europe-west1-b';
export const URL = `/compute/v1/${PROJECT}/${ZONE}/instances/app`;
export const boot = (image = 'app-1', diskSizeGb = 20) => ({
  boot: true,
  initializeParams: { sourceImage: `projects/debian-cloud/global/images/${image}`, diskSizeGb },
});
export const disk = (id: string, more = {}) => ({ source: `${ZONE}/disks/${id}`, ...more });
export const nics = (more = {}) => ({ networkInterfaces: [{ network: 'global/networks/shared', ...more }] });
export const MACHINE = { machineType: `${ZONE}/machineTypes/e2-small`, disks: [boot()], ...nics() };
export const LARGER = { machineType: `${ZONE}/machineTypes/e2-standard-4` };
export const ALLOWED = { allow_restart: true };
export const NETWORK = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/shared` });
const DISKS = ['a', 'b'].map((id) => google(id, 'compute.disks.ensure', { name: `${PROJECT}/${ZONE}/disks/${id}` }));

export const open = (fields = {}) =>
  openWorkload('compute.instances', `${ZONE}/instances/app`, { ...MACHINE, ...fields }, [NETWORK, ...DISKS]);
export const read = (cloud: Cloud) => cloud.outOfBand('GET', URL);

export function refuseOnce({ emulator }: Cloud, method: string): void {
  const body = { error: { code: 400, message: 'No capacity.' } };
  emulator.addFault({ path: `${URL}/${method}`, nth: 1, action: { kind: 'respond', status: 400, body } });
}
