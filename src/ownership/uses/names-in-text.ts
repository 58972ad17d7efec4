// Finds the names of resources in free text. A name matches only as whole words: `topics/events` is in
// `--topic=topics/events`, but not in `topics/events-old` or `topics/events.v2`.

import { textsIn } from '../../core/value-paths.ts';
import { isJsonObject, type Json, mapMembers } from '../../core/values/value.ts';

/** A host name or an IP address is one word. So is an address range, which does not mention its first address. */
const WORD = /\d+(?:\.\d+){3}\/(?!32\b)\d\d?\b|\w[\w-]*(?:\.\w[\w-]*)*/g;
const URL_ESCAPE = /%(?:2f|3a|40)/gi;
/** Services such as nip.io resolve a host name to the address in it: `app.10.0.0.1.nip.io`, `10-0-0-1.sslip.io`. */
const ADDRESS_IN_HOST = /\b\d{1,3}([.-])\d{1,3}\1\d{1,3}\1\d{1,3}(?=\.[a-z])/g;

function withAddressesInHosts(text: string): readonly string[] {
  return [text, ...(text.match(ADDRESS_IN_HOST) ?? []).map((address) => address.replaceAll('-', '.'))];
}

function wordsOf(text: string): readonly string[] {
  return text.replace(URL_ESCAPE, '/').match(WORD) ?? [];
}

/** The first two parts of each longer dotted word. A query names a dataset only within `project.dataset.table`. */
export function qualifiersIn(value: Json): readonly string[] {
  return textsIn(value)
    .flatMap(wordsOf)
    .flatMap((word) => /^[^.]+\.[^.]+(?=\.)/.exec(word)?.[0] ?? []);
}

interface WordNode<Item> {
  items?: Set<Item>;
  next?: Map<string, WordNode<Item>>;
}

/** A trie of names by their words, so that the cost of a search does not depend on the number of names. */
export class NameIndex<Item> {
  readonly #root: WordNode<Item> = {};

  /** Returns whether the name is new for this item. */
  add(name: string, item: Item): boolean {
    let node = this.#root;
    for (const word of wordsOf(name)) {
      node.next ??= new Map();
      const child = node.next.getOrInsertComputed(word, () => ({}));
      node = child;
    }
    node.items ??= new Set();
    const isNew = !node.items.has(item);
    node.items.add(item);
    return isNew;
  }

  mentionedIn(value: Json): readonly Item[] {
    const found: Item[] = [];
    for (const words of textsIn(value).flatMap(withAddressesInHosts).map(wordsOf))
      for (let start = 0; start < words.length; start += 1) {
        let node: WordNode<Item> | undefined = this.#root;
        for (let at = start; node !== undefined && at < words.length; at += 1) {
          node = node.next?.get(words[at] ?? '');
          if (node?.items !== undefined) found.push(...node.items);
        }
      }
    return found;
  }
}

const PROSE = /^(description|display_?[nN]ame|friendlyName|title|documentation|labels|[a-z]+Labels)$/;
/** A map whose keys the user chooses. Its `title` is a variable like any other. */
const VARIABLES = /(env_?vars|variables|^environment|substitutions|parameters|arguments)$/i;

/** The value without its descriptions and labels, at any depth. They are for people, and a name in them is no use. */
export function withoutProse(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutProse);
  if (!isJsonObject(value)) return value;
  return mapMembers(value, (member, key) => {
    if (PROSE.test(key)) return blank(member);
    return VARIABLES.test(key) && isJsonObject(member) ? member : withoutProse(member);
  });
}

/** An empty stand-in for a description or labels. The key stays, because a title may identify its resource. */
function blank(prose: Json): Json {
  return typeof prose === 'string' ? '-' : {};
}
