import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';

it("changes the description of a log metric's label, and not the type of its values", async () => {
  const metric = (valueType: string, description: string) => ({
    metricDescriptor: { valueType, labels: [{ key: 'zone', description }] },
  });
  const { seen } = await merging('logging.metrics', metric('DISTRIBUTION', 'new'), metric('INT64', 'old'));
  expect(seen.change.fixed).toEqual(['metricDescriptor.valueType']);
});
