import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { writesOfEdit } from '../../support/edits.ts';

it("commits a revision of a schema's definition", async () => {
  const schema = { name: `${PROJECT}/schemas/orders`, type: 'AVRO' };
  expect(await writesOfEdit('pubsub.schemas', { ...schema, definition: 'one' }, { definition: 'two' })).toMatchObject([
    { method: 'POST', path: `/v1/${schema.name}:commit`, body: { schema: { ...schema, definition: 'two' } } },
  ]);
});
