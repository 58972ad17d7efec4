// The permissions that a write needs on the other resources that it names.
import { dottedPath, eachLeaf, memberAt, textsIn } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { display, knownAfterApply, referencesIn, type Value } from '../../../core/values/value.ts';
import type { PlannedWrite } from '../../preflight.ts';
import type { Resource } from '../generic/model/resource.ts';
import { isCheckedField, type UsedResource, usedResource } from '../services/used-resources.ts';
import { mayShareProject, ownerOf, relativeName } from '../tables/names.ts';
import type { ApiRequest } from '../transport/client.ts';
import { collectionsIn, permissionFor } from './permission-names.ts';
import { existing, genericResource, isKnownName, type Need, type ScopeFinder } from './places.ts';

/** A guess counts only in another project, where the caller's own roles say nothing. */
export function useNeeds(
  write: PlannedWrite,
  { fields, project }: Resource,
  requests: readonly ApiRequest[],
  places: ScopeFinder,
): readonly Need[] {
  const own = `projects/${project}`;
  const isNew = newTextTest(write, requests);
  const needs: Need[] = [];
  eachLeaf(fields, (text, keys) => {
    if (typeof text !== 'string') return;
    const path = dottedPath(keys);
    const field = `${write.declaration.action.resourceType} ${path}`;
    const declared = memberAt(write.desired, keys) ?? null;
    const linked = declaredName(declared, places);
    const used = usedResource(field, linked ?? text, own);
    if (used !== undefined && isKnownName(used.name, write)) {
      const isOwnGuess = used.isGuess && mayShareProject(used.name, own);
      if (!isOwnGuess && isNew(text)) needs.push(needFor(used, places));
    } else if (linked === undefined && isCheckedField(field) && isNew(text)) {
      for (const source of sourcesOf(declared, places).filter((one) => one !== own))
        needs.push({ permission: undefined, place: existing(source), used: `the value of ${path}` });
    }
  });
  return needs;
}

/** Whether the write sends a text that the live resource lacks. */
function newTextTest({ change, observation }: PlannedWrite, requests: readonly ApiRequest[]) {
  if (change === 'create') return () => true;
  const sent = requests.flatMap(({ body }) => textsIn(body));
  const live = textsIn(observation?.resource);
  const isAmong = (all: readonly string[], text: string) => all.some((one) => one.endsWith(relativeName(text)));
  return (text: string) => isAmong(sent, text) && !isAmong(live, text);
}

const OWN_NAME = /^(resource\.)?(name|selfLink)$/;

/** For a link that only the apply will know: the name in the step that it comes from. */
function declaredName(value: Value, places: ScopeFinder): string | undefined {
  const link = referencesIn(value).find((one) => OWN_NAME.test(one.path) && display(value) === knownAfterApply(one));
  const step = link && places.writeAt(link.address);
  const name = step && genericResource(step)?.name;
  return step && name && isKnownName(name, step) ? name : undefined;
}

/** For a value that names no resource yet: the projects of the steps that it comes from. A secret's is null. */
function sourcesOf(value: Value, places: ScopeFinder): readonly (string | null)[] {
  if (isHidden(value)) return [null];
  return referencesIn(value).flatMap(({ address }) => {
    const step = places.writeAt(address);
    const project = step && genericResource(step)?.project;
    return project ? `projects/${project}` : [];
  });
}

function needFor({ service, name, needs, isGuess, isAlias, doubt }: UsedResource, places: ScopeFinder): Need {
  const permissionTo = (verb: string) => permissionFor(service, collectionsIn(name), verb);
  // The API tables have policy methods even for networks, on which no role lets anybody grant.
  const hasOwnGrants = !isAlias && permissionTo('setIamPolicy') !== undefined;
  return {
    permission: needs.includes('.') ? needs : permissionTo(needs),
    place: places.of(hasOwnGrants ? `//${service}.googleapis.com/${name}` : ownerOf(name)),
    used: name,
    doubt: isGuess ? `Google may not ask for it to use ${name}` : doubt,
  };
}
