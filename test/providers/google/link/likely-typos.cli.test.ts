import { expect, it } from 'vitest';
import { openCloudInside } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { errorsOf } from '../../../support/scenes/language.ts';

const P = 'projects/acme-shop';
const HERE = `${P}/locations/europe-west1`;

async function warningsOf(...steps: readonly Step[]) {
  const cloud = await openCloudInside();
  cloud.write({ steps });
  return (await cloud.plan('--offline')).plan.diagnostics.filter(({ code }) => code === 'DOUBTFUL_VALUE');
}

const job = (more: object) => google('it', 'cloudscheduler.jobs.ensure', { name: `${HERE}/jobs/nightly`, ...more });
const inRegion = (region: string) => job({ name: `${P}/locations/${region}/jobs/nightly` });
const disk = (zone: string) => google('it', 'compute.disks.ensure', { name: `${P}/zones/${zone}/disks/data` });
const bucket = (more: object) =>
  google('it', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', location: 'US', ...more });
const subnet = (region: string) =>
  google('it', 'compute.subnetworks.ensure', { project: 'acme-shop', region, name: 'web' });
const limited = (limits: object) =>
  google('it', 'run.services.ensure', {
    name: `${HERE}/services/web`,
    template: { containers: [{ image: 'web:1', resources: { limits } }] },
  });

it.each<[string, Step]>([
  ['"europe-west1"?', inRegion('europe-west-1')],
  ['"europe-west4"?', inRegion('eu-west4')],
  ['"us-central1"?', inRegion('us-centrall')],
  ['"europe-west3"?', inRegion('eruope-west3')],
  ['"us-east1"?', subnet('us-east-1')],
  ['"europe-west1"?', subnet('europe-west1-b')],
  ['"europe-west1-c"?', disk('europe-west1c')],
  ['"europe-west1-b"?', disk('europe-west1-a')],
  ['"us-west1-b"?', disk('us-west1')],
  ['"europe-west1"?', bucket({ location: 'EUROPE-WEST' })],
  ['"us-east1"?', bucket({ location: 'US', customPlacementConfig: { dataLocations: ['US-WEST1', 'US-EAST-1'] } })],
  ['"Europe/Berlin"?', job({ timeZone: 'Europe/Berln' })],
  ['"America/New_York"?', job({ timeZone: 'New York' })],
  ['has 6 fields', job({ schedule: '0 0 3 * * *' })],
  ['has 24 as its hour', job({ schedule: '0 1,24 * * *' })],
  ['has 0 as its day of the month', job({ schedule: '0 0 0 * *' })],
  ['"512Mi"?', limited({ memory: '512MB' })],
  ['such as 512Mi', limited({ memory: 512 })],
  ['number of processors', limited({ cpu: '1 vCPU' })],
  [
    '"1Gi"?',
    google('it', 'cloudfunctions.functions.ensure', {
      name: `${HERE}/functions/f`,
      serviceConfig: { availableMemory: '1GB' },
    }),
  ],
])('warns once: %s', async (words, step) => {
  const warnings = await warningsOf(step);
  expect(warnings.map(({ detail, hint }) => `${detail} ${hint}`)).toEqual([expect.stringContaining(words)]);
});

it('says nothing of values that are right, or may be', async () => {
  const places = 'europe-west15 europe-south1 antarctica-south1 uk-west1 global us nam5 aws-us-east-1 us-central1-ai1a';
  const schedules = ['*/90 0-23 1,31 JAN-DEC 7', 'every 5 minutes', '1 of month 09:00', '@daily'];
  const steps = [
    ...places.split(' ').map(inRegion),
    ...schedules.map((schedule, index) => job({ name: `${HERE}/jobs/at-${index}`, schedule })),
    job({
      timeZone: 'Asia/Kolkata',
      httpTarget: { uri: 'https://a.example', headers: { timeZone: 'x', schedule: '1' } },
    }),
    disk('us-central1-f'),
    bucket({ location: 'EUROPE-WEST1', labels: { region: 'us-east-1' } }),
    limited({ memory: '1.5Gi', cpu: 0.5 }),
    google('it', 'appengine.apps.ensure', { name: 'apps/acme-shop', locationId: 'europe-west' }),
  ];
  expect(await warningsOf(...steps.map((step, index) => ({ ...step, step: `step${index}` })))).toEqual([]);
});

it('gives one warning for a slip that many steps share', async () => {
  const loop = { in: '{{ range(50) }}', iterator: 'n' };
  const warnings = await warningsOf({ ...job({ name: `${P}/locations/europe-west-1/jobs/j{{ iter.n }}` }), loop });
  expect(warnings).toMatchObject([{ address: 'it[0]', detail: expect.stringMatching(/also in it\[1\].* more/) }]);
});

const record = (name: string, type: string, more: object) =>
  google('it', 'dns.managedZones.rrsets.ensure', { project: 'acme-shop', zone: 'acme', name, type, ttl: 60, ...more });

it.each<[string, Step]>([
  [
    'write "acme.example."',
    google('it', 'dns.managedZones.ensure', { name: `${P}/managedZones/acme`, dnsName: 'acme.example' }),
  ],
  ['write "www.acme.example."', record('www.acme.example', 'A', { rrdatas: ['203.0.113.7'] })],
  ["with the zone's name", record('www', 'TXT', { rrdatas: ['hello'] })],
  ['write "pages.example."', record('www.acme.example.', 'CNAME', { rrdatas: ['pages.example'] })],
  ['write "20 b.example."', record('acme.example.', 'MX', { rrdatas: ['10 a.example.', '20 b.example'] })],
  [
    'write "a.example."',
    record('www.acme.example.', 'CNAME', { routingPolicy: { wrr: { items: [{ rrdatas: ['a.example'] }] } } }),
  ],
])('refuses a DNS name without its final dot: %s', async (hint, step) => {
  expect((await errorsOf({ steps: [step] })).split('\n')).toEqual([expect.stringContaining(hint)]);
});
