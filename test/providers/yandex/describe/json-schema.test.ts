import { expect, test } from 'vitest';
import { ACTIONS } from '../../../../src/providers/yandex/actions.ts';
import { yandexSchema } from '../../../../src/providers/yandex/describe/json-schema.ts';

test('the schema has a closed input for each action, and the keys of settings and identity', () => {
  const { actions, toolKeys } = yandexSchema();
  expect(actions).toMatchObject([...ACTIONS.keys()].map((name) => ({ name, input: { additionalProperties: false } })));
  expect(toolKeys).toHaveProperty('settings.properties.folder_id');
  expect(toolKeys).toHaveProperty('identity.properties.owner');
});
