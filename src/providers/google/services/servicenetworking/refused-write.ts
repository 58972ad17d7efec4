import { advice, onRealCloud } from '../../../../core/command-hints.ts';
import type { Diagnostic } from '../../../../core/diagnostics.ts';
import { heldByCloud, type Occupant, occupiedBy } from '../../../../core/steps/blocking-contents.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { textAt } from '../../../../core/values/value.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { segment } from '../../names.ts';
import { type Reads, valueOr } from '../../read-kit/cached-reads.ts';
import { projectOf } from '../../tables/names.ts';
import { commandLine, safeId } from '../../transport/gcloud-command.ts';
import { freshReads } from '../../write-kit/send.ts';

/** The usual users of a connection. `mark` tells an instance that has its address from the connection. */
const PRODUCERS = [
  { noun: 'Cloud SQL instance', service: 'sqladmin', list: 'instances', member: 'items', mark: '"privateNetwork"' },
  {
    noun: 'Redis instance',
    service: 'redis',
    list: 'locations/-/instances',
    member: 'instances',
    mark: '"PRIVATE_SERVICE_ACCESS"',
  },
  { noun: 'AlloyDB cluster', service: 'alloydb', list: 'locations/-/clusters', member: 'clusters', mark: '"network"' },
];

/** Google refuses in the same words for a live instance and for a deleted one. Only the second case ends by itself. */
export async function whyStillUsed(network: string, peering: string, writing: Writing): Promise<Diagnostic> {
  const [ofLiveInstances] = occupiedBy(await instancesOn(network, freshReads(writing)));
  if (ofLiveInstances !== undefined) return ofLiveInstances;
  const place = [`--network=${lastId(network)}`, `--project=${safeId('project', projectOf(network))}`];
  const remove = onRealCloud(commandLine('gcloud', 'compute', 'networks', 'peerings', 'delete', peering, ...place));
  return heldByCloud(
    'Google still holds it for a service. It does so for hours or days after the last instance is deleted: four days or longer for Cloud SQL.',
    advice`Wait, then run the same command again later. The connection costs nothing meanwhile. If no instance in any project uses the network, and the network goes for good, you can remove the peering first: ${remove}`,
  );
}

/** Only those of the network's own project. A list that can't be read shows none: its API is usually off. */
async function instancesOn(network: string, reads: Reads): Promise<readonly Occupant[]> {
  const lists = PRODUCERS.map(async ({ noun, service, list, member, mark }) => {
    const path = `v1/projects/${segment(projectOf(network))}/${list}`;
    const listed = await reads.list({ service: `${service}.googleapis.com`, method: 'GET', path }, member);
    return valueOr(listed, [])
      .filter((item) => [mark, `/networks/${lastId(network)}"`].every((text) => JSON.stringify(item).includes(text)))
      .map((item) => `the ${noun} ${lastId(textAt(item, 'name'))}`);
  });
  const remedy = 'Delete those instances first. Google may hold the connection for days after that.';
  return (await Promise.all(lists)).flat().map((name) => ({ relation: 'user', name, id: null, urn: null, remedy }));
}
