import { didYouMean } from '../../../../core/text/did-you-mean.ts';
import { memberAt, objectsAt } from '../../../../core/value-paths.ts';
import { isKnown, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { type Combination, type Combinations, isSeen } from '../../definition/refused-combinations.ts';

/** No placeholder has this form. */
const RANGE_NAME = /^[\w-]+$/;

const secondaryRanges: Combination = (cluster, neighbours) => {
  const [subnet] = neighbours.namedAt(['subnetwork']);
  const declared = subnet?.desired['secondaryIpRanges'] ?? null;
  if (subnet === undefined || !isSeen(subnet) || !isKnown(declared)) return [];
  const all = [...listOf(declared), ...objectsAt(objectOf(subnet.live?.resource), 'secondaryIpRanges')];
  const names = [...new Set(all.map((range) => textAt(objectOf(range), 'rangeName')))];
  return ['clusterSecondaryRangeName', 'servicesSecondaryRangeName'].flatMap((key) => {
    const path = ['ipAllocationPolicy', key];
    const name = memberAt(cluster, path);
    if (typeof name !== 'string' || !RANGE_NAME.test(name) || names.includes(name)) return [];
    const detail = `"${path.join('.')}" is "${name}", and the subnet has no secondary range of that name.`;
    const others = names.length === 0 ? '' : `, or write one of ${names.join(', ')}`;
    return { path, detail, hint: didYouMean(name, names) ?? `add the range in step "${subnet.step.address}"${others}` };
  });
};

export const combinations: Combinations = { 'container.clusters': [secondaryRanges] };
