import { expect } from 'vitest';
import { parse } from 'yaml';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { onFakeYc } from '../support/clouds.ts';
import { CONFIG, followPage, type Reader } from '../support/reader.ts';
import { recipe } from '../support/steps.ts';

const withMachine = (reader: Reader) => reader.after('Create a machine');

/** Plays the section's edits on the machine, and applies them. */
async function editMachine(reader: Reader) {
  await withMachine(reader);
  await reader.rest();
  await reader.apply();
}

followPage('docs/reference/yandex.md', {
  'A public address': editMachine,
  'SSH keys and cloud-init': async (reader) => {
    reader.write('init.yaml', reader.take());
    await editMachine(reader);
  },
  'A Compose file': (reader) => {
    expect(parse(recipe('Run Docker Compose')).workflow.at(-1).input).toMatchObject(parse(reader.take()));
  },
  'Open ports': editMachine,
  'Change something': withMachine,
  'Remove an input': async (reader) => {
    await withMachine(reader);
    await reader.next();
    await reader.next();
    const address = (more: string) =>
      `- { step: address, action: yandex.vpc.address.ensure, input: { name: web${more} } }`;
    await reader.apply(address(', deletion_protection: true'));
    reader.add(address(''));
    await reader.rest();
    await reader.type('infra plan web.yaml');
    await reader.type('infra apply --confirm DIGEST # exit 2');
  },
  'Several folders': editMachine,
  Deleting: withMachine,
  'Import a folder': async (reader) => {
    const cloud = await onFakeYc(reader);
    await cloud.yc('vpc', 'network', 'create', '--name', 'web');
    const stacks = `stacks: { web: { credential: yc_profile, settings: { folder_id: ${FOLDER} } } }`;
    reader.write(CONFIG, stacks);
    const [importing = '', ...later] = reader.take().trim().split('\n');
    const [command = '', file = ''] = importing.split(' > ');
    reader.write(file, (await cloud.run(command.split(' ').slice(1))).stdout);
    for (const line of later) reader.printed = await reader.type(line);
    expect(reader.printed).toContain('0 to create, 1 to change, 0 to delete');
  },
  'Failures and rollback': async (reader) => {
    const cloud = await onFakeYc(reader);
    await withMachine(reader);
    reader.add('- { step: address, action: yandex.vpc.address.ensure, input: { name: web } }');
    cloud.fake.addFaults({ match: 'vpc address create', nth: 1, action: { kind: 'exit', when: 'after' } });
    await reader.type('infra plan web.yaml');
  },
  'Profiles and settings': async (reader) => {
    await onFakeYc(reader);
    reader.write(CONFIG, reader.take());
    await reader.type('infra doctor --provider yandex --stack web');
  },
});
