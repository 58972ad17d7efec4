// What the library's types are made from. Node can't run src/, so import only this file's type, and load it with `loadSource`.

export { toJSONSchema } from 'zod/mini';
export { playbookSchemaText } from '../../src/cli/commands/schema/playbook.ts';
export { shippedInputs } from '../../src/cli/commands/schema/shipped-modules.ts';
export { RESULT_SCHEMAS } from '../../src/core/documents/schemas/results.ts';
export { PLACE_KEYS } from '../../src/core/steps/common-keys.ts';
export { FLAGS, METHOD_FLAGS } from '../../src/library/flags.ts';
export { INSTANCE_FLAGS, optionsOfFlags } from '../../src/library/instance/options.ts';
export { providerSchemas } from '../../src/library/wiring/catalogues.ts';
export { USE_KEYS } from '../../src/playbook/modules/use-step.ts';
export { SHORT_KEYS } from '../../src/playbook/syntax/keys.ts';
