// The resources that Compute provides itself: public images, regions and zones.
import type { Json, JsonObject } from '../../../json.ts';
import { ApiError } from '../../wire/errors.ts';
import { linkTo } from '../operations.ts';
import { idOf, type StoreRequest, storedBelow } from '../request.ts';

const IMAGE_PROJECTS = `almalinux-cloud centos-cloud cloud-hpc-image-public confidential-space-images
  confidential-vm-images cos-cloud debian-cloud deeplearning-platform-release fedora-cloud fedora-coreos-cloud
  gce-uefi-images ml-images opensuse-cloud oracle-linux-cloud rhel-cloud rhel-sap-cloud rocky-linux-cloud suse-cloud
  suse-sap-cloud ubuntu-os-cloud ubuntu-os-gke-cloud ubuntu-os-pro-cloud windows-cloud windows-sql-cloud`.split(/\s+/);

/** A public image's name has a date or a build number, and a family's has none. Clients try a name as both. */
const RELEASE = /-v\d{8}.*|(-\d+){3}$/;
const IMAGE = /^projects\/([^/]+)\/global\/images\/(family\/)?([^/]+)$/;

export const notFound = ({ name }: StoreRequest) =>
  new ApiError('NOT_FOUND', `The resource '${name}' was not found.`, [], 'notFound');

/** By Compute Engine's "Operating system details", these families have reached their end, and have no image. */
const RETIRED_FAMILY =
  /-cloud\/global\/images\/family\/(debian-([7-9]|10)|centos-([6-8]|stream-8)|rhel-[67]|ubuntu-(minimal-)?(1[468]|20)04-lts|windows-20(08|12)-r2(-core)?|cos-(\d\d|10\d)-lts)$/;

export function isRetiredFamily(name: string): boolean {
  return RETIRED_FAMILY.test(name);
}

export function readPublicImage(request: StoreRequest): JsonObject | undefined {
  if (isRetiredFamily(request.name)) throw notFound(request);
  return publicImage(request);
}

function imageSizeIn(project: string): string {
  if (project.startsWith('windows-')) return '50';
  return /^(almalinux|centos|oracle-linux|rhel|rhel-sap|rocky-linux)-cloud$/.test(project) ? '20' : '10';
}

/** Any family exists in a public project, and any image whose name has a release. */
function publicImage(request: StoreRequest): JsonObject | undefined {
  const [, project = '', isFamily, id = ''] = IMAGE.exec(request.name) ?? [];
  if (!IMAGE_PROJECTS.includes(project)) return undefined;
  if (!isFamily && !RELEASE.test(id)) throw notFound(request);
  const name = isFamily ? `${id}-v20260101` : id;
  const selfLink = linkTo(request, `projects/${project}/global/images/${name}`);
  const family = isFamily ? id : id.replace(RELEASE, '');
  return { kind: 'compute#image', name, family, status: 'READY', diskSizeGb: imageSizeIn(project), selfLink };
}

/** The newest image of a family in a project's own images. */
export function familyImage(request: StoreRequest): Json | undefined {
  const [, project = '', isFamily, family = ''] = IMAGE.exec(request.name) ?? [];
  if (!isFamily || request.method !== 'GET') return undefined;
  const newest = newestImage(project, family, request);
  if (newest === undefined) throw notFound(request);
  return newest;
}

function newestImage(project: string, family: string, request: StoreRequest): JsonObject | undefined {
  return storedBelow(request, `projects/${project}/global/images/`)
    .map(([, image]) => image)
    .filter((image) => image['family'] === family && image['deprecated'] === undefined)
    .sort((a, b) => String(b['id']).localeCompare(String(a['id'])))[0];
}

/** The link of the image that a family has now. Undefined for any other name, and for a family without an image. */
export function imageOfFamily(name: string, request: StoreRequest): Json | undefined {
  const [, project = '', isFamily, family = ''] = IMAGE.exec(name) ?? [];
  if (!isFamily) return undefined;
  return (publicImage({ ...request, name }) ?? newestImage(project, family, request))?.['selfLink'];
}

/** A list has these regions. A read finds any region or zone with a well-formed name. */
export const REGIONS = `africa-south1 asia-east1 asia-east2 asia-northeast1 asia-northeast2 asia-northeast3 asia-south1
  asia-south2 asia-southeast1 asia-southeast2 australia-southeast1 australia-southeast2 europe-central2 europe-north1
  europe-southwest1 europe-west1 europe-west2 europe-west3 europe-west4 europe-west6 europe-west8 europe-west9
  me-central1 me-west1 northamerica-northeast1 northamerica-northeast2 southamerica-east1 southamerica-west1
  us-central1 us-east1 us-east4 us-east5 us-south1 us-west1 us-west2 us-west3 us-west4`.split(/\s+/);

export function zonesOf(region: string): readonly string[] {
  const letters = ['europe-west1', 'us-east1'].includes(region) ? 'bcd' : 'abc';
  return [...letters].map((letter) => `${region}-${letter}`);
}

export function placeLink(request: StoreRequest, place: string): string {
  return linkTo(request, `projects/${idOf(request, 'projects')}/${place}`);
}

function describePlace(name: string, request: StoreRequest): JsonObject {
  const region = /^[a-z]+-[a-z]+\d+/.exec(name)?.[0];
  const isZone = request.collection === 'zones';
  if (region === undefined || !(isZone ? /^-[a-z]$/ : /^$/).test(name.slice(region.length))) throw notFound(request);
  const common = { name, status: 'UP', selfLink: placeLink(request, `${request.collection}/${name}`) };
  if (isZone) return { ...common, region: placeLink(request, `regions/${region}`) };
  return { ...common, zones: zonesOf(region).map((zone) => placeLink(request, `zones/${zone}`)) };
}

export const PLACES = {
  methods: {
    get: (request: StoreRequest) => describePlace(request.id ?? '', request),
    list: (request: StoreRequest) => {
      const names = request.collection === 'zones' ? REGIONS.flatMap(zonesOf) : REGIONS;
      return { items: names.map((name) => describePlace(name, request)) };
    },
  },
};
