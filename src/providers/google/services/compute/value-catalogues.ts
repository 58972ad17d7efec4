import { lastId } from '../../../../core/text/last-part.ts';
import { textAt, type ValueObject } from '../../../../core/values/value.ts';
import { type AskedValue, at, placeOf, type ValueCatalogue } from '../../definition/value-catalogues.ts';
import { withProject } from '../../generic/input/shorten-references.ts';
import { nameSegments } from '../../names.ts';
import { isZone, projectOf, relativeName } from '../../tables/names.ts';

const imageOf = ({ value, own }: AskedValue) => withProject(relativeName(value), own);
const sizeKeyOf = (holder: ValueObject) => ['diskSizeGb', 'sizeGb'].find((key) => Number(holder[key]) > 0);

const IMAGES: ValueCatalogue = {
  fields: {
    'compute.disks': ['sourceImage'],
    'compute.instances': ['disks.initializeParams.sourceImage'],
    'compute.instanceTemplates': ['properties.disks.initializeParams.sourceImage'],
  },
  get: (asked) => {
    const image = imageOf(asked);
    const [, isFamily, id] = /^projects\/[^/]+\/global\/images\/(family\/)?([^/]+)$/.exec(image) ?? [];
    const isDeclared = asked
      .declared('compute.images')
      .some((one) => id === textAt(one, 'family') || id === lastId(textAt(one, 'name')));
    // A single image is a reference, whose own check finds that it is missing.
    const isInDoubt = isFamily !== undefined || sizeKeyOf(asked.holder) !== undefined;
    return at('compute', id !== undefined && isInDoubt && !isDeclared ? `compute/v1/${nameSegments(image)}` : null);
  },
  lacking: () => 'image in that family',
  notFound: /The resource '[^']+\/family\/[^']+' was not found/,
  known: (asked) =>
    (CURRENT_FAMILIES[projectOf(imageOf(asked))] ?? []).map((family) => asked.value.replace(/[^/]+$/, family)),
  misfit: (image, { holder }) => {
    const [key, least] = [sizeKeyOf(holder), Number(image['diskSizeGb'])];
    if (key === undefined || !(Number(holder[key]) < least)) return null;
    return { key, reason: `is ${holder[key]}, but its image ${textAt(image, 'name')} needs at least ${least} GB` };
  },
  isCustom: (asked) => !projectOf(imageOf(asked)).endsWith('-cloud'),
};

/** From Compute Engine's "Operating system details". */
const CURRENT_FAMILIES: Readonly<Record<string, readonly string[]>> = {
  'centos-cloud': ['centos-stream-9', 'centos-stream-10'],
  'cos-cloud': ['cos-stable'],
  'debian-cloud': ['debian-12', 'debian-13'],
  'rhel-cloud': ['rhel-9', 'rhel-10'],
  'rocky-linux-cloud': ['rocky-linux-9', 'rocky-linux-10'],
  'ubuntu-os-cloud': ['ubuntu-2204-lts', 'ubuntu-2404-lts-amd64'],
  'windows-cloud': ['windows-2022', 'windows-2025'],
};

const COMMON_MACHINE_TYPES = [
  ...['micro', 'small', 'medium'].map((size) => `e2-${size}`),
  ...['e2', 'n2', 'n2d'].flatMap((series) =>
    ['standard', 'highmem', 'highcpu'].flatMap((shape) => [2, 4, 8, 16].map((cpus) => `${series}-${shape}-${cpus}`)),
  ),
];

/** A regional cluster's nodes are in zones that Google picks, so only a resource in one zone is asked for. */
const MACHINE_TYPES: ValueCatalogue = {
  fields: {
    'compute.instances': ['machineType'],
    'container.clusters': ['nodeConfig.machineType', 'nodePools.config.machineType'],
    'container.clusters.nodePools': ['config.machineType'],
  },
  get: ({ value, own }) => {
    const name = `projects/${projectOf(own)}/zones/${placeOf(own)}/machineTypes/${lastId(value)}`;
    const isListed = isZone(placeOf(own)) && /^[a-z\d-]+$/.test(lastId(value)) && !value.includes('custom-');
    return at('compute', isListed ? `compute/v1/${nameSegments(name)}` : null);
  },
  lacking: ({ own }) => `such machine type in ${placeOf(own)}`,
  notFound: /The resource '[^']+' was not found/,
  known: () => COMMON_MACHINE_TYPES,
};

export const catalogue: readonly ValueCatalogue[] = [IMAGES, MACHINE_TYPES];
