import { Ajv } from 'ajv';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { runInfra } from '../../../support/program/cli-host.ts';
import { EU_ONLY } from '../../../support/scenes/policies.ts';

it("a policy's schema takes either spelling of a key, but not both", async () => {
  const isValid = new Ajv({ strict: false }).compile(JSON.parse((await runInfra(['schema', 'policy'])).stdout));
  const texts = [EU_ONLY, EU_ONLY.replace('actionType', 'action_type'), EU_ONLY.replace('actionType', 'action')];
  expect(texts.map((text) => isValid(parse(text)))).toEqual([true, true, false]);
  expect(isValid({ ...parse(EU_ONLY), action_type: 'DENY' })).toBe(false);
});
