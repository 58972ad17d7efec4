// scripts/checks/round-trip.mjs runs the steps of a move.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { ROOT } from '../../../support/program/cli-process.ts';
import { expectToWorkAsTyped, followPage, type Reader } from '../support/reader.ts';

const STATE = 'fixtures/terraform/state.json';
const stateAt = (name: string) => (reader: Reader) => reader.write(name, readFileSync(join(ROOT, STATE), 'utf8'));
const inClone = stateAt(STATE);

followPage('docs/guides/from-terraform.md', {
  'Coming from Terraform': inClone,
  'Move a whole state': stateAt('prod.tfstate'),
  Secrets: async (reader) => {
    inClone(reader);
    await reader.type(`infra import --from-terraform ${STATE} --stack demo --out demo.yaml`);
    expect(reader.read('demo.yaml')).toContain(reader.take());
  },
  "Read Terraform's outputs": async (reader) => {
    reader.write('terraform.json', reader.take());
    await expectToWorkAsTyped(reader);
    expect(await reader.type('infra show worker --emulator')).toContain('projects/acme-shop/topics/orders');
  },
  'Pass values to Helm': async (reader) => {
    await reader.after("Read Terraform's outputs");
    await expectToWorkAsTyped(reader);
    expect(JSON.parse(reader.printed)).toEqual({ pubsub: { subscription: 'projects/acme-shop/subscriptions/worker' } });
  },
});
