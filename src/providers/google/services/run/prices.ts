import type { BilledResource, Formula } from '../../../../core/prices/catalogue.ts';
import {
  type Assume,
  type Fields,
  minimumOf,
  type Part,
  part,
  parts,
  times,
  unlisted,
} from '../../../../core/prices/formula.ts';
import { amountOf } from '../../generic/model/common-rules.ts';

export const formulas: Readonly<Record<string, Formula>> = { 'run.services': serviceParts };

/** Only the instances that always run have a fixed price. */
function serviceParts({ fields }: BilledResource): readonly Part[] {
  return parts('minimum instances', (assume) => {
    // The form of Knative has its minimum in an annotation.
    const isKnative = fields
      .at('spec.template.metadata.annotations')
      .keys()
      .some((key) => key.endsWith('/minScale'));
    if (isKnative) return part('minimum instances', () => unlisted());
    const least = Math.max(
      fields.number('scaling.minInstanceCount', 0),
      fields.number('template.scaling.minInstanceCount', 0),
    );
    const isManual = fields.text('scaling.scalingMode') === 'MANUAL';
    const count = isManual ? fields.number('scaling.manualInstanceCount', 0) : minimumOf(least, 'instance', assume);
    return count === 0 ? [] : times(count, instanceParts(fields.at('template'), assume));
  });
}

const ALWAYS_BILLED = 'CPU billed all the time: limits without cpuIdle: true often cost five times as much';

function instanceParts(template: Fields, assume: Assume): readonly Part[] {
  const resources = template.list('containers').map((container) => container.at('resources'));
  const total = (limit: string, usual: string) =>
    resources.reduce((sum, one) => sum + amountOf(one.at('limits').text(limit) || usual), 0);
  // A container that declares resources has its CPU all the time, unless it also says `cpuIdle`.
  const rate = resources.some((one) => one.has('') && !one.isOn('cpuIdle')) ? 'run' : 'run idle';
  // A GPU leaves no choice.
  if (!template.has('nodeSelector.accelerator') && resources.some((one) => one.has('') && !one.has('cpuIdle')))
    assume(rate, ALWAYS_BILLED);
  return [
    ...part('CPU', () => ({ [`${rate} cpu`]: total('cpu', '1') })),
    ...part('memory', () => ({ [`${rate} memory`]: total('memory', '512Mi') / 2 ** 30 })),
    ...part('GPU', () => {
      const gpu = template.text('nodeSelector.accelerator');
      return gpu !== '' && { [`run ${template.isOn('gpuZonalRedundancyDisabled') ? '' : 'redundant '}${gpu}`]: 1 };
    }),
  ];
}
