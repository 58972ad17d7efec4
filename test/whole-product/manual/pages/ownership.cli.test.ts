import { expect } from 'vitest';
import { givenUnowned } from '../support/clouds.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { bucket, topic } from '../support/steps.ts';

async function withStagingOnProd(reader: Reader) {
  await reader.apply(topic('orders'));
  reader.write('staging.yaml', reader.read().replaceAll(': shop', ': staging'));
}

followPage('docs/reference/ownership.md', {
  Ownership: async (reader) => {
    await reader.apply(topic('orders') + bucket('uploads'));
  },
  'Adopting a found resource': async (reader) => {
    await givenUnowned(reader, 'orders');
    await reader.apply(topic('orders'));
    await reader.rest();
    expect(await reader.type('infra destroy shop.yaml')).toContain('Result: 1 deleted');
  },
  'Stacks are isolated': withStagingOnProd,
  'Several stacks, one resource': async (reader) => {
    await withStagingOnProd(reader);
    await reader.rest();
    expect(await reader.plan()).toContain('OTHER_STACK');
    await reader.apply();
    expect(await reader.type('infra destroy staging.yaml')).not.toContain('1 deleted');
    expect(await reader.type('infra destroy shop.yaml')).toContain('1 deleted');
  },
});
