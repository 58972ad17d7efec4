import ipaddr from 'ipaddr.js';

/** A range of IP addresses, from `first` to `last` inclusive. */
export interface Cidr {
  /** The length of an address in bits: 32 for IPv4, and 128 for IPv6. */
  readonly bits: 32 | 128;
  readonly prefix: number;
  readonly first: bigint;
  readonly last: bigint;
}

/** Parses a range such as `10.0.0.0/16` or `fd00::/8`. Host bits are set to zero. Null if the string is not a range. */
export function parseCidr(text: string): Cidr | null {
  const [, written, digits] = /^([\da-f.:]{2,45})\/(\d{1,3})$/i.exec(text) ?? [];
  // Most strings end here. ipaddr.js would throw and catch an error for each, which is slow.
  if (written === undefined) return null;
  const bytes = bytesOf(written);
  if (bytes === null) return null;
  const [bits, prefix] = [bytes.length === 4 ? 32 : 128, Number(digits)] as const;
  if (prefix > bits) return null;
  const address = bytes.reduce((sum, byte) => (sum << 8n) + BigInt(byte), 0n);
  const size = 1n << BigInt(bits - prefix);
  const first = address - (address % size);
  return { bits, prefix, first, last: first + size - 1n };
}

/**
 * The bytes of an IP address, or null if it is invalid. This is stricter than ipaddr.js, which reads `010.1` as 8.0.0.1
 * and `::1.2.3.4` as `::ffff:1.2.3.4`, as no cloud does.
 */
function bytesOf(address: string): readonly number[] | null {
  const ending = address.slice(address.lastIndexOf(':') + 1);
  const endsWithIpv4 = ending === address || ending.includes('.');
  if (endsWithIpv4 && !ipaddr.IPv4.isValidFourPartDecimal(ending)) return null;
  const plain = address.replace(/^::/, '0::');
  return ipaddr.isValid(plain) ? ipaddr.parse(plain).toByteArray() : null;
}

/** Formats an IP address as text, in its shortest form. */
export function formatAddress(address: bigint, bits: Cidr['bits']): string {
  const bytes = Array.from({ length: bits / 8 }, (_, index) =>
    Number((address >> BigInt(bits - 8 - 8 * index)) & 255n),
  );
  return ipaddr.fromByteArray(bytes).toString();
}

export function overlaps(one: Cidr, other: Cidr): boolean {
  return one.bits === other.bits && one.first <= other.last && other.first <= one.last;
}

export function contains(outer: Cidr, inner: Cidr): boolean {
  return outer.bits === inner.bits && outer.first <= inner.first && inner.last <= outer.last;
}

/** One address, as the range that has only it. */
export function parseAddress(text: string): Cidr | null {
  return parseCidr(`${text}/${text.includes(':') ? 128 : 32}`);
}
