/** A step's name with the keys of its loops and list inputs. */
interface AddressSegment {
  readonly name: string;
  readonly keys: readonly string[];
}

/** A step's place in its playbook: the steps that use a module, outermost first, then the step itself. */
export type Address = readonly AddressSegment[];

export function brackets(keys: readonly (string | number)[]): string {
  return keys.map((key) => `[${key}]`).join('');
}

/** `queue[dev]/topic`. */
export function printAddress(address: Address): string {
  return address.map(({ name, keys }) => name + brackets(keys)).join('/');
}

/** Whether a user's word means the address. It may leave out the inner segments, and the last keys of any segment. */
export function isMeantBy([segment, ...inner]: Address, word: string): boolean {
  if (segment === undefined || !word.startsWith(segment.name)) return false;
  for (let count = 0; count <= segment.keys.length; count += 1) {
    const start = segment.name + brackets(segment.keys.slice(0, count));
    if (word === start) return true;
    if (word.startsWith(`${start}/`) && isMeantBy(inner, word.slice(start.length + 1))) return true;
  }
  return false;
}

/** For the log, which has only printed addresses: whether one is `outer`, an instance of it, or a step of its module. */
export function isWithin(printed: string | null | undefined, outer: string): boolean {
  return printed?.startsWith(outer) === true && ['', '[', '/'].includes(printed.charAt(outer.length));
}

/** For the log and for stored plans: `queue/topic` for `queue[dev]/topic`. */
export function withoutKeys(printed: string): string {
  return printed.replace(/\[.*?\](?=\/|$)/g, '');
}

/** The address as each module around the step would write it: `app/db[eu]/user` gives `db[eu]/user` and `user`. */
export function innerAddresses(printed: string): readonly string[] {
  const slashes = [...printed.matchAll(/\[.*?\](?=\/|$)|\//g)].filter(([text]) => text === '/');
  return slashes.map(({ index }) => printed.slice(index + 1));
}
