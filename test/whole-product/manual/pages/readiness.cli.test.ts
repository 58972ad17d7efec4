import { expect } from 'vitest';
import { MINUTE } from '../../../support/scenes/realistic-shop.ts';
import { onRealisticCloud } from '../support/clouds.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { WEB } from '../support/steps.ts';

const MACHINE = `
machineType: e2-small,
networkInterfaces: [{ network: global/networks/default }],
disks: [{ boot: true, initializeParams: { sourceImage: projects/debian-cloud/global/images/family/debian-12 } }]
`.replaceAll('\n', ' ');

/** Adds the section's next block to a step's input, below the line `after`. */
function addToInput(reader: Reader, after: string) {
  reader.edit(`      ${after}\n`, `      ${after}\n      ${reader.take()}`);
}

followPage('docs/reference/readiness.md', {
  'Waiting until a resource is ready': async (reader) => {
    const cloud = await onRealisticCloud(reader, ['redis'], { readySeconds: 900 });
    await reader.rest();
    cloud.clock.advance(15 * MINUTE);
    await reader.type('infra apply --confirm DIGEST');
  },
  'When an edit takes effect': async (reader) => {
    const metadata = '{ items: [{ key: startup-script, value: run v1 }] }';
    const input = `{ name: worker, zone: europe-west1-b, metadata: ${metadata}, ${MACHINE} }`;
    await reader.apply(`- { step: worker, action: google.compute.instances.ensure, input: ${input} }`);
    reader.edit('run v1', 'run v2');
  },
  'Wait for a condition: `until`': async (reader) => {
    const input = `{ name: worker-v1, properties: { ${MACHINE} } }`;
    await reader.apply(`- { step: template, action: google.compute.instanceTemplates.ensure, input: ${input} }`);
    await reader.apply(reader.take());
  },
  'Failed resources': async (reader) => {
    const cloud = await onRealisticCloud(reader, ['run']);
    const error = { code: 9, message: 'The container failed to start.' };
    cloud.emulator.addFault({ method: 'POST', path: '/services\\?', nth: 1, action: { kind: 'lroErrorAfter', error } });
    reader.add(WEB);
    await reader.plan();
    await reader.type('infra apply --confirm DIGEST # exit 7');
  },
  Jobs: async (reader) => {
    const job = reader.take();
    await reader.apply(job.replaceAll('v2', 'v1'));
    reader.add(job);
  },
  'Pinned traffic': async (reader) => {
    reader.add(WEB.replace('name: web,', `name: web, ${reader.take().trim()},`));
    await reader.apply();
  },
  'Managed instance groups': async (reader) => {
    await reader.after('Wait for a condition: `until`');
    addToInput(reader, 'name: workers');
    expect(await reader.plan()).toContain('PROACTIVE');
    await reader.apply();
  },
});
