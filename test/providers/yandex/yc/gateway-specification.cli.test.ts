import { test } from 'vitest';
import { stringify } from 'yaml';
import {
  declareServices,
  intercepted,
  only,
  openYcWithKnobs,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { withGateway } from '../support/api-gateway.ts';
import { FAST } from '../support/services.ts';

test.each<[string, (text: string) => string]>([
  ['YAML', (text) => stringify(JSON.parse(text))],
  ['a JSON string', (text) => JSON.stringify(text)],
  ['a member in camel case', (text) => JSON.stringify({ openapiSpec: text })],
  ['a member of YAML', (text) => stringify({ openapi_spec: text })],
])('get-spec may print the specification as %s', async (_, print) => {
  const cloud = intercepted(await openYcWithKnobs(FAST), (run) => async (argv, ...rest) => {
    const result = await run(argv, ...rest);
    if (!argv.includes('get-spec')) return result;
    return Object.create(result, { stdout: { value: print(JSON.parse(result.stdout).openapi_spec) } });
  });
  declareServices(cloud, only(withGateway({}), 'api'));
  await settled(cloud);
});
