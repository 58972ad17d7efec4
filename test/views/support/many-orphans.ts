// A project that people have used for years, for the page of orphans.
import { ORG, openCloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { leaving, ORDERS } from '../../support/scenes/old-project.ts';
import { ZONE } from '../../support/scenes/unmanaged.ts';
import { byHand, SHOP } from '../../support/scenes/watching.ts';

const DAY_MS = 86_400_000;
const OWNERS = ['bob', 'ann', 'data-team'];
const numbers = (length: number) => Array.from({ length }, (_, at) => at + 1);

/** The disk `disk-N` has 10 N GB. The ages are in another order. */
function seededDisk(number: number) {
  const name = `disk-${number}`;
  const creationTimestamp = new Date(Date.now() - ((number * 37) % 151) * 9 * DAY_MS).toISOString();
  const labels = { owner: OWNERS[number % OWNERS.length] };
  const selfLink = `https://www.googleapis.com/compute/v1/${ZONE}/disks/${name}`;
  const body = {
    name,
    selfLink,
    labels,
    creationTimestamp,
    sizeGb: `${10 * number}`,
    type: `${ZONE}/diskTypes/pd-ssd`,
  };
  return [`//compute/${ZONE}/disks/${name}`, body];
}

/** The page of 200 orphans. One is the stack's own, one is public, and one only has a grant. */
export async function pageOfManyOrphans(): Promise<string> {
  const resources = Object.fromEntries(numbers(150).map(seededDisk));
  const built = await openCloud({
    seed: { projects: [{ projectId: 'acme-shop', number: '4200', parent: ORG }], resources },
  });
  const cloud = built.inside;
  const own = google('scratch', 'compute.disks.ensure', { name: `${ZONE}/disks/scratch`, sizeGb: 500 });
  await applySteps(cloud, [ORDERS, own]);
  cloud.declare([ORDERS]);
  const { topic, subscription, bucket, machine, sql } = leaving(cloud);
  for (const number of numbers(31)) await topic(`topic-${number}`);
  for (const number of numbers(12)) await subscription(`reader-${number}`, number < 7 ? 'topic-1' : `topic-${number}`);
  for (const number of [1, 2]) await machine(`vm-${number}`, { disks: [{ source: `${ZONE}/disks/disk-${number}` }] });
  await sql('legacy', { ipConfiguration: { ipv4Enabled: false } });
  for (const [name, member] of [
    ['acme-public', 'allUsers'],
    ['acme-shared', 'user:ann@acme.example'],
  ] as const) {
    await bucket(name);
    const bindings = [{ role: 'roles/storage.objectViewer', members: [member] }];
    await byHand(cloud, 'bob', `PUT storage storage/v1/b/${name}/iam`, { bindings });
  }
  // Only the built program has the page's style.
  await built.run(['orphans', 'playbook.yaml', '--unmanaged', '--from', SHOP, '--out', 'orphans.html']);
  return cloud.readText('orphans.html');
}
