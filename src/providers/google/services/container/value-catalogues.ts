import { objectsAt } from '../../../../core/value-paths.ts';
import { listOf } from '../../../../core/values/value.ts';
import { at, inLocation, placeOf, type ValueCatalogue } from '../../definition/value-catalogues.ts';

/** `1.34` and `1.34.2` stand for the newest version that begins so. */
const isAliasOf = (alias: string, version: string) =>
  version.startsWith(alias) && /^($|[.-])/.test(version.slice(alias.length));

const gkeVersions = (fields: ValueCatalogue['fields'], key: string): ValueCatalogue => ({
  fields,
  get: ({ value, own }) => at('container', /^\d/.test(value) ? inLocation(own, 'v1', 'serverConfig') : null),
  lacking: ({ own }) => `such version of GKE in ${placeOf(own)}`,
  offered: (config) =>
    [config[key], ...objectsAt(config, 'channels').map((one) => one['validVersions'])].flatMap((all) =>
      listOf(all).map(String),
    ),
  fits: (value, offered) => isAliasOf(value, offered) || isAliasOf(offered, value),
});

export const catalogue: readonly ValueCatalogue[] = [
  gkeVersions({ 'container.clusters': ['initialClusterVersion', 'currentMasterVersion'] }, 'validMasterVersions'),
  gkeVersions(
    { 'container.clusters': ['nodePools.version'], 'container.clusters.nodePools': ['version'] },
    'validNodeVersions',
  ),
];
