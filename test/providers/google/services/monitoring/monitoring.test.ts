import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { applied, merging } from '../../support/merging.ts';
import { describeEdits, fixed, swapped } from '../support/verdicts.ts';

describeEdits('monitoring.alertPolicies', [
  swapped(
    'conditions[].conditionThreshold.aggregations',
    { alignmentPeriod: '60s' },
    { alignmentPeriod: '90s' },
    'update',
  ),
]);

describeEdits('monitoring.uptimeCheckConfigs', [
  ...fixed('monitoredResource.labels.host', 'resourceGroup.groupId', 'checkerType', 'httpCheck.requestMethod'),
  ['httpCheck.path', '/health', 'health', 'same'],
]);

const chart = (title: string, more: JsonObject = {}, query = title) => ({
  title,
  xyChart: { dataSets: [{ timeSeriesQuery: { prometheusQuery: query }, ...more }] },
});
const column = (...widgets: readonly JsonObject[]) => ({
  mosaicLayout: { tiles: widgets.map((widget, row) => ({ ...(row > 0 && { yPos: row * 4 }), height: 4, widget })) },
});
const [Y1, Y2] = [{ targetAxis: 'Y1' }, { targetAxis: 'Y2' }];

it.each([
  ['a tile comes at the top', [chart('new'), chart('a'), chart('b')], [chart('new'), chart('a', Y1), chart('b', Y2)]],
  ['the top tile goes', [chart('b')], [chart('b', Y2)]],
  ['two tiles change places', [chart('b'), chart('a')], [chart('b', Y2), chart('a', Y1)]],
  ['one comes and another goes', [chart('new'), chart('a')], [chart('new'), chart('a', Y1)]],
  ['a title is edited', [chart('a'), chart('c', {}, 'b')], [chart('a', Y1), chart('c', Y2, 'b')]],
  [
    'one comes and another is edited',
    [chart('new'), chart('a'), chart('b', { legendTemplate: 'x' })],
    [chart('new'), chart('a', Y1), chart('b', { ...Y2, legendTemplate: 'x' })],
  ],
])('each tile keeps its own live values where %s', async (_, declared, written) => {
  const [live, past] = [column(chart('a', Y1), chart('b', Y2)), applied(column(chart('a'), chart('b')))];
  const { codes, next } = await merging('monitoring.dashboards', column(...declared), live, past);
  expect({ codes, next }).toEqual({ codes: [], next: column(...written) });
});

it('sees that the widgets of a grid have changed places', async () => {
  const grid = (...titles: string[]) => ({ gridLayout: { widgets: titles.map((title) => chart(title)) } });
  const { changes } = await merging('monitoring.dashboards', grid('b', 'a'), grid('a', 'b'));
  expect(Object.keys(changes)).toEqual(['gridLayout.widgets']);
});
