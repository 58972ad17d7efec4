import { expect, test } from 'vitest';
import { rulesByService } from '../../../../src/providers/google/services/rules-by-service.ts';

test("joins the folders' rules with those of the small services, in alphabetical order", () => {
  const terraform = { prefixes: ['zoo'] };
  const rules = rulesByService('terraform', {
    './zoo/terraform.ts': { terraform },
    './aa/terraform.ts': { terraform },
    './bare/terraform.ts': {},
  });
  const services = [...rules.keys()];
  expect([rules.get('zoo'), rules.has('bare')]).toEqual([terraform, false]);
  expect(services.length).toBeGreaterThan(2);
  expect(services).toEqual(services.toSorted());
});
