import { objectsAt } from '../../../../core/value-paths.ts';
import { textAt } from '../../../../core/values/value.ts';
import { at, inLocation, type ValueCatalogue } from '../../definition/value-catalogues.ts';

export const catalogue: ValueCatalogue = {
  fields: { 'cloudfunctions.functions': ['buildConfig.runtime'] },
  get: ({ own }) => at('cloudfunctions', inLocation(own, 'v2', 'runtimes')),
  lacking: () => 'such runtime, or has retired it',
  offered: (list) =>
    objectsAt(list, 'runtimes').flatMap((one) => (one['stage'] === 'DECOMMISSIONED' ? [] : textAt(one, 'name'))),
};
