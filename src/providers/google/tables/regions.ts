// Google's regions, and the slips in their names. No name is refused: Google opens new regions every year.
import { editDistance } from '../../../core/text/did-you-mean.ts';
import { once } from '../../../core/values/value.ts';

/** The numbers of the regions, by the start of their names. */
const REGIONS: Readonly<Record<string, readonly number[]>> = {
  'africa-south': [1],
  'asia-east': [1, 2],
  'asia-northeast': [1, 2, 3],
  'asia-south': [1, 2],
  'asia-southeast': [1, 2, 3],
  'australia-southeast': [1, 2],
  'europe-central': [2],
  'europe-north': [1, 2],
  'europe-southwest': [1],
  'europe-west': [1, 2, 3, 4, 6, 8, 9, 10, 12],
  'me-central': [1, 2],
  'me-west': [1],
  'northamerica-northeast': [1, 2],
  'northamerica-south': [1],
  'southamerica-east': [1],
  'southamerica-west': [1],
  'us-central': [1],
  'us-east': [1, 4, 5],
  'us-south': [1],
  'us-west': [1, 2, 3, 4],
};

/** Every other region has a zone `a`. */
const WITHOUT_ZONE_A = ['europe-west1', 'us-east1'];

const AREAS = new Set(Object.keys(REGIONS).map((start) => start.replace(/-.*/, '')));
const WELL_FORMED = /^(([a-z]+)-(?:central|east|west|(?:north|south)(?:east|west)?)[1-9]\d?)(?:-([a-z]))?$/;

/** `location` is a region, a zone, or a multi-region such as `EU`. */
export type PlaceSort = 'region' | 'zone' | 'location';

/** The region or zone that a near miss stands for. Null if the name is right, may be a new one, or is like none. */
export function meantPlace(written: string, sort: PlaceSort): string | null {
  const name = written.toLowerCase();
  const place = wellFormed(name) ?? nearestPlace(name);
  if (place === null) return null;
  const { region, letter = '' } = place;
  const isZone = sort === 'zone' || (sort === 'location' && letter !== '');
  const lacksZone = letter === '' || (letter === 'a' && WITHOUT_ZONE_A.includes(region));
  const meant = isZone ? `${region}-${lacksZone ? 'b' : letter}` : region;
  return meant === name ? null : meant;
}

interface RegionOrZone {
  readonly region: string;
  readonly letter: string | undefined;
}

/** A new area may have two letters, as `me` and `us` do, and is then close to both. `eu` is Amazon's word for Europe. */
function wellFormed(name: string): RegionOrZone | null {
  const [, region, area = '', letter] = WELL_FORMED.exec(name) ?? [];
  const mayExist = AREAS.has(area) || (area.length === 2 && area !== 'eu');
  return region !== undefined && mayExist ? { region, letter } : null;
}

const nearestPlace = once((name): RegionOrZone | null => {
  const squeezed = name.replace(/^eu(?=[-_])/, 'europe').replace(/[-_ ]/g, '');
  const [, words, number, letter] = /^([a-z]{5,25})(\d{0,2})([a-z]?)$/.exec(squeezed) ?? [];
  if (words === undefined) return null;
  const [best] = Object.entries(REGIONS)
    .map(([start, numbers]) => ({ start, numbers, distance: editDistance(words, start.replace('-', '')) }))
    .sort((a, b) => a.distance - b.distance);
  if (best === undefined || best.distance > (words.length < 9 ? 1 : 2)) return null;
  return { region: best.start + (best.numbers.includes(Number(number)) ? number : best.numbers[0]), letter };
});
