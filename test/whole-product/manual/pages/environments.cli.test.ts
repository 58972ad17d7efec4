import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';

const afterTop = (reader: Reader) => reader.after('Variables for each stack');
const afterGroups = (reader: Reader) => reader.after('Group stacks into environments');

followPage('docs/guides/environments.md', {
  'Variables for each stack': async (reader) => {
    await reader.after('Environments: dev and prod from one playbook');
    for (const name of ['prod', 'staging', 'preview']) reader.write(`envs/${name}.yaml`, `project: acme-${name}\n`);
  },
  'Give only prod a resource': async (reader) => {
    await afterTop(reader);
    await reader.rest();
    expect(await reader.type('infra plan --stack dev')).toContain('1 to create');
  },
  'Make dev disposable': async (reader) => {
    await afterTop(reader);
    reader.add('{ defaults: { region: europe-west1 }, workflow: [{ step: network, use: infra/network }] }');
    await reader.next();
    await reader.type('infra apply --stack dev');
    expect(await reader.type('infra destroy --stack dev')).toContain('Result: 10 deleted.');
  },
  'Throw a stack away': async (reader) => {
    await afterTop(reader);
    await reader.type('infra apply --stack pr-12');
  },
  'Group stacks into environments': afterTop,
  'Promote a change': afterGroups,
  'Destroy one environment': async (reader) => {
    await afterGroups(reader);
    reader.add('defaults: { protect: false }');
    await reader.type('infra apply --all');
    await reader.next();
    expect(reader.printed).toContain('1 deleted');
  },
  "Use another stack's outputs": async (reader) => {
    await afterTop(reader);
    await reader.next();
    reader.playbook = 'app.yaml';
  },
});
