// ../unwatched.cli.test.ts checks the page's table of steps.
import { byHand, MACHINE, SHOP, setMetadata } from '../../../support/scenes/watching.ts';
import { inConsole } from '../support/clouds.ts';
import { followPage } from '../support/reader.ts';

const VM = `
- step: vm
  action: google.compute.instances.ensure
  input:
    name: vm
    zone: us-east1-b
    machineType: e2-small
    disks: [{ boot: true, initializeParams: { sourceImage: projects/debian-cloud/global/images/family/debian-12 } }]
    networkInterfaces: [{ network: default }]
`;

followPage('docs/guides/drift-limits.md', {
  'What drift does not see': async (reader) => {
    await reader.apply(reader.take());
    const disable = `POST serviceusage v1/${SHOP}/services/drive.googleapis.com:disable`;
    await inConsole(reader, (cloud) => byHand(cloud, 'ann', disable));
  },
  'Stopped resources': async (reader) => {
    await reader.apply(VM);
    await inConsole(reader, (cloud) => byHand(cloud, 'ann', `POST compute compute/v1/${MACHINE}/stop`));
  },
  'SSH keys': async (reader) => {
    await reader.apply(VM);
    await inConsole(reader, (cloud) => setMetadata(cloud, { 'ssh-keys': 'ann:ssh-ed25519 AAAA ann' }));
  },
});
