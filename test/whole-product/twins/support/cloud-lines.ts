// An emulator's resources, as lines that are equal for two clouds with the same history.
import { eachLeaf } from '../../../../src/core/value-paths.ts';
import { objectOf } from '../../../../src/core/values/value.ts';
import { Cloud } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';

/** Times, counters and ids, which are random or follow the order of parallel requests. */
const ARBITRARY = [
  /\d{4}-\d\d-\d\dT[\d:.]+Z/g,
  /[\da-f]{8}-[\da-f-]{27}/g,
  /\b[a-z\d]{20,21}(-[a-z\d]{4})?\b/g,
  /\bYCAJE\w+/g,
  /\b[\da-f]{8,}\b|\d{6,}/g,
];
const ARBITRARY_FIELD = /^(etag|\w*[fF]ingerprint|micros|macAddress)$/;
/** IP addresses and generated passwords. They differ between the clouds, but must be passed on alike. */
const PICKED = /\b\d+\.\d+\.\d+\.\d+\b(?!\/)|(?<== )[\w+/-]{32,}=*$/g;
const COMPUTE = 'https://www.googleapis.com/compute/v1/';

export function blurred(text: string): string {
  return ARBITRARY.reduce((rest, pattern) => rest.replace(pattern, '#'), text);
}

export function cloudLines(cloud: Cloud | YcCloud): string[] {
  const lines = cloud instanceof Cloud ? googleLines(cloud) : yandexLines(cloud);
  // A picked value is called after the first field that has it.
  const homes = new Map<string, string>();
  for (const line of lines)
    for (const value of line.match(PICKED) ?? []) {
      const field = blurred(line.replace(/ = .*/s, '').replace(PICKED, '#'));
      if (field <= (homes.get(value) ?? field)) homes.set(value, field);
    }
  const named = (value: string) => (isPicked(value) ? `<the value of ${homes.get(value)}>` : value);
  return lines.map((line) => `cloud: ${blurred(line.replace(PICKED, named))}`);
}

/** A long path or constant is no password. */
function isPicked(value: string): boolean {
  return /^[\d.]+$/.test(value) || (/[a-z]/.test(value) && /[A-Z]/.test(value) && !/[a-z]{4}s\//.test(value));
}

function googleLines({ state: { projects, policies, resources } }: Cloud): string[] {
  // Cloud SQL keeps a network's link as it was sent.
  return leafLines({ projects, policies, resources }).map((line) => line.replace(COMPUTE, ''));
}

/** Names stand for the ids, to show whether a resource refers to the right one. */
function yandexLines({ fake }: YcCloud): string[] {
  const { resources, services, grants } = fake.state();
  const names = new Map<string, string>();
  for (const [kind, byId] of Object.entries({ ...resources, ...services }))
    for (const [id, stored] of Object.entries(byId)) {
      const { row = stored } = objectOf(stored);
      names.set(id, `<${kind} ${objectOf(row)['name'] ?? ''}>`);
    }
  return leafLines({ resources, services, grants }).map((line) =>
    line.replace(/\b\w{20}\b/g, (id) => names.get(id) ?? id),
  );
}

function leafLines(state: object): string[] {
  const lines: string[] = [];
  eachLeaf(JSON.parse(JSON.stringify(state)), (leaf, keys) => {
    if (keys.some((key) => ARBITRARY_FIELD.test(key))) return;
    lines.push(`${keys.filter((key) => !/^\d+$/.test(key)).join('.')} = ${leaf}`);
  });
  return lines;
}
