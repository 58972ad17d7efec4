import { closedObject, type ProviderSchema } from '../../../core/values/json-schema.ts';
import { propertiesOf } from '../../kit/input-schema.ts';
import type { InputField } from '../../kit/inputs.ts';
import { ACTIONS } from '../actions.ts';
import { IDENTITY } from '../link/drafts.ts';
import { SETTINGS } from '../yc/settings.ts';

export function yandexSchema(): ProviderSchema {
  const schemaOf = (fields: readonly InputField[]) => closedObject(propertiesOf(fields));
  return {
    actions: [...ACTIONS].map(([name, { input }]) => ({ name, input: schemaOf(input) })),
    otherActions: [],
    toolKeys: { settings: schemaOf(SETTINGS), identity: schemaOf(IDENTITY) },
    definitions: {},
  };
}
