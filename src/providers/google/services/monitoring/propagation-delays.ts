import { isNotVisible, type LateEffect, type LateEffects, nameOf } from '../../write-kit/match-refusal-to-change.ts';
import { metricTypeOf, metricTypesIn, promqlName } from './queries.ts';

const UNKNOWN_METRIC = /(cannot|could not) find (a )?metric|metric\b.* (is|are) (unknown|invalid)/i;

/** Not each form of the refusal says which metric it means. */
const isUnknownMetric: LateEffect = (change, { failure: { message }, declared }) => {
  if (!UNKNOWN_METRIC.test(message)) return false;
  const type = metricTypeOf(nameOf(change));
  const text = /googleapis[._]com[/:]/.test(message) ? message : declared;
  return (
    type !== '' && (metricTypesIn(text).includes(type) || text.includes(promqlName(type))) && `the new metric ${type}`
  );
};

/** Google's refusal itself names the ten minutes. */
const METRIC = { afterWrite: [isUnknownMetric, isNotVisible], takesMs: 10 * 60_000 };

export const lateEffects: LateEffects = { 'logging.metrics': METRIC, 'monitoring.metricDescriptors': METRIC };
