import { lastId } from '../../../core/text/last-part.ts';
import { afterUnknownParts, once } from '../../../core/values/value.ts';

// Relative names (`projects/p/topics/t`) and their patterns, which have `*` for each id.

const OWNERS = 'projects|folders|organizations|billingAccounts';
const CONTAINERS: ReadonlySet<string> = new Set([...OWNERS.split('|'), 'locations', 'regions', 'zones', 'global']);
const PLACE = '(?:locations|regions|zones)/([^/]+)';
const OWNER = new RegExp(`^(?:${OWNERS})/[^/]+`);
const OWN_PLACE = new RegExp(`${OWNER.source}/(global(?=/|$)|${PLACE})`);
const ANY_PLACE = new RegExp(`/${PLACE}`);
const SHORT_WORDS: Readonly<Record<string, string>> = { b: 'buckets', o: 'objects' };

/**
 * The kinds under which a read path is indexed: its literal segments without the containers. A path that ends in a
 * container's word (a bucket's `folders`) keeps that word in its own kind, which comes first.
 */
export function kindsOfPath(path: string): readonly string[] {
  const words = path.split('/').flatMap((word) => (word === '*' ? [] : (SHORT_WORDS[word] ?? word)));
  const kept = words.filter((word) => !CONTAINERS.has(word));
  const last = words.at(-1) ?? '';
  return CONTAINERS.has(last) ? [[...kept, last].join('.'), kept.join('.')] : [kept.join('.')];
}

const expressionOf = once((pattern) => {
  const source = pattern
    .replace(/^\*(?=\/\*)/, `(${OWNERS})`)
    .replace('**', '(.+)')
    .replaceAll('*', '([^/]+)');
  return new RegExp(`^${source}$`);
});

/** The ids in a name, or null if it does not fit the pattern. */
export function idsIn(name: string, pattern: string, hasSlashes = false): string[] | null {
  const expression = expressionOf(hasSlashes ? `${pattern}*` : pattern);
  return expression.exec(name)?.slice(1) ?? null;
}

/** A part that is known only after apply may stand for several segments, so only the segments after it are checked. */
export function mayFit(name: string, pattern: string): boolean {
  const tail = afterUnknownParts(name)?.split('/').slice(1);
  if (tail === undefined || pattern === '') return false;
  const words = pattern.split('/');
  return tail.every((segment, index) => ['*', segment].includes(words.at(index - tail.length) ?? ''));
}

export function fill(pattern: string, ids: readonly string[]): string {
  let next = 0;
  return pattern.replaceAll('*', () => ids[next++] ?? '');
}

/** A pattern for people: `projects/{project}/topics/{topic}`. */
export function showPattern(pattern: string): string {
  return pattern
    .replace(/^\*\/\*/, '{parent}')
    .replace(/(\w+)\/\*/g, (_, word: string) => `${word}/{${pieceName(word)}}`)
    .replaceAll('*', '{id}');
}

/** The name of an id in this collection: `keyRing` for `keyRings`. */
export function pieceName(word: string): string {
  return singular(SHORT_WORDS[word] ?? word);
}

export function singular(word: string): string {
  return word.replace(/ies$/, 'y').replace(/(?<=ss|x|sh|tch)es$|(?<!s)s$/, '');
}

/** A colon would start a custom method, so only a domain-scoped project keeps it. Tag bindings have `%2F` in their names. */
export function encodeName(name: string): string {
  if (/^[\w./-]*$/.test(name)) return name;
  return encodeURIComponent(name)
    .replaceAll('%2F', '/')
    .replaceAll('%40', '@')
    .replaceAll('%252F', '%2F')
    .replace(/^(projects\/[^/]+)%3A(?=[^/]+\/)/, '$1:');
}

/** A link or full resource name without scheme, host and version. */
export function relativeName(text: string): string {
  return text
    .replace(
      /^(?:https?:\/\/[^/]+\/(?:\w+\/)?(?:v\d\w*|beta|alpha)\/(?=projects\/|locations\/|b\/)|(?:https:)?\/\/[\w.-]+\.googleapis\.com\/(?:v\d\w*\/)?)/,
      '',
    )
    .replace(/(^|\/)global\/(?=regions\/|zones\/)/, '$1');
}

// The parts of a name. A part that the name lacks is the empty string.

/** The project, folder, organisation or billing account that a name starts with: `projects/p`. */
export function ownerOf(name: string): string {
  return OWNER.exec(name)?.[0] ?? '';
}

export function projectOf(name: string): string {
  return /^projects\/([^/]+)/.exec(name)?.[1] ?? '';
}

/** `/topics/t` for `projects/p/topics/t`, so the same whether an id or a number names the project. */
export function afterProject(name: string): string {
  return name.replace(/^projects\/[^/]+/, '');
}

/** No number is looked up for a warning, so a number may stand for any project. */
export function mayShareProject(one: string, other: string): boolean {
  const projects = [projectOf(one), projectOf(other)];
  return projects[0] === projects[1] || projects.some((project) => /^\d+$/.test(project));
}

export function mayBeSame(one: string, other: string): boolean {
  return afterProject(one) === afterProject(other) && mayShareProject(one, other);
}

/** The place right after the owner: `global`, `regions/r`, `zones/z` or `locations/l`. */
export function placeOf(name: string): string {
  return OWN_PLACE.exec(name)?.[1] ?? '';
}

/** The id of the first region, zone or location in a name, a link or a request's path. */
export function locationIn(text: string): string {
  return ANY_PLACE.exec(text)?.[1] ?? '';
}

export function isZone(location: string): boolean {
  return /\d-[a-z]$/.test(location);
}

/** A zone's region. Any other location stays as it is. */
export function regionOf(location: string): string {
  return isZone(location) ? location.slice(0, -2) : location;
}

/** A name without its last collection and id. */
export function parentNameOf(name: string): string {
  return name.split('/').slice(0, -2).join('/');
}

/** The alias by which a kind's `uses` names a project. Its name would also match each step's `parent`. */
export function asWhole(project: string): string {
  return `all of ${lastId(project)}`;
}
