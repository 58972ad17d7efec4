// A project that a stack and a Terraform state share, for `orphans --unmanaged --from-terraform`.
import { stateOf, stored } from './terraform-states.ts';
import { byHand, openShop, SHOP } from './watching.ts';

export const ORPHANS = 'orphans --unmanaged --from-terraform tf.json';
export const topic = (id: string, instance = {}, mode = 'managed') =>
  stored(`pubsub_topic.${id}`, { id: `${SHOP}/topics/${id}`, name: id }, instance, mode);
export const ids = ({ unmanaged }: { unmanaged: { name: string }[] }) =>
  unmanaged.map(({ name }) => name.replace(/.*\//, ''));
export const gapOf = (report: { not_checked: { reason: string }[] }, reason: string) =>
  report.not_checked.find((gap) => gap.reason === reason);

/** The stack `prod` owns the project and three resources in it. */
export async function shopWithState() {
  const cloud = await openShop();
  for (const id of ['plain', 'tainted', 'deposed', 'odd', 'hidden', 'read', 'stray'])
    await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/${id}`);
  const resources = [
    topic('plain'),
    topic('tainted', { status: 'tainted' }),
    topic('deposed', { deposed: 'd1' }),
    topic('read', {}, 'data'),
    stored('pubsub_topic.odd', { id: 'projects/4200/topics/odd', labels: 7, message_storage_policy: 'what' }),
    stored(
      'pubsub_topic.hidden',
      { name: 'hidden', project: 'acme-shop' },
      { sensitive_attributes: [[{ type: 'get_attr', value: 'name' }]] },
    ),
    stored('future_widget.w', { id: `${SHOP}/locations/global/widgets/w` }),
    { ...topic('stray'), type: 'aws_sns_topic' },
  ];
  cloud.writeText('tf.json', stateOf(resources));
  return cloud;
}
