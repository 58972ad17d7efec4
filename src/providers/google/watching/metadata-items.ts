// The items of the projects' metadata that open machines. Cloud Asset Inventory has no asset for them.

import { mapSome, type Survey } from '../definition/listing.ts';
import { GenericFinder } from '../inventory/generic-finder.ts';
import { plainAsset } from '../inventory/neighbouring-resources.ts';
import { idOf } from '../names.ts';
import { OPENING_ITEMS } from '../services/compute/opening-items.ts';

/** Reads each project once. Throws ReadFailed. */
export async function openingItems(survey: Survey) {
  const { service, kind, read } = OPENING_ITEMS;
  const finder = new GenericFinder(survey, false);
  const projects = (await finder.containersFor(service)).filter(({ name }) => name.startsWith('projects/'));
  const found = await mapSome(projects, async ({ name: home }) => {
    const answer = await read(idOf(home), survey.reads);
    const items = (await finder.isUnused(service, home, answer)) ? null : finder.accept(answer, kind, home);
    return (items ?? []).map((item) => ({
      ...item,
      asset: plainAsset(service, item.name, home, {}),
      isUnimportable: true,
    }));
  });
  // An item's value is kept from the graph of uses, so even a read item is no user.
  const refused = finder.refused.map((list) => ({ ...list, usedKinds: [] }));
  return { kind, items: found.flat(), notSearched: finder.notSearched, refused };
}
