// cidrsubnet and cidrhost, as Terraform defines them.

import { type Cidr, formatAddress, parseCidr } from '../../core/values/cidr.ts';
import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { integerArgument, shown, textArgument } from './filter-arguments.ts';
import type { Known } from './known-values.ts';
import type { Apply } from './list-filters.ts';
import { STEPS_PER } from './value-size.ts';

export const cidrSubnet: Apply = (value, args, budget) => {
  const { bits, first, prefix } = parseRange(value, 'cidrsubnet', budget);
  const added = integerArgument(args.get('newbits'), null, 'newbits of cidrsubnet');
  const index = BigInt(integerArgument(args.get('netnum'), null, 'netnum of cidrsubnet'));
  if (added < 0 || prefix + added > bits)
    throw invalid(`cidrsubnet can add 0 to ${bits - prefix} bits to ${value}, not ${added}.`);
  const count = 1n << BigInt(added);
  if (index < 0 || index >= count)
    throw invalid(`cidrsubnet: ${added} more bits give the subnets 0 to ${count - 1n}, not ${index}.`);
  return `${formatAddress(first + (index << BigInt(bits - prefix - added)), bits)}/${prefix + added}`;
};

/** A negative number counts from the end of the range. */
export const cidrHost: Apply = (value, args, budget) => {
  const { bits, first, last } = parseRange(value, 'cidrhost', budget);
  const size = last - first + 1n;
  const index = BigInt(integerArgument(args.get('hostnum'), null, 'cidrhost'));
  if (index < -size || index >= size)
    throw invalid(`cidrhost: ${value} has the hosts 0 to ${size - 1n}, not ${index}.`);
  return formatAddress(first + ((index + size) % size), bits);
};

function parseRange(value: Known, filter: string, budget: Budget): Cidr {
  budget.work(STEPS_PER.address);
  const range = parseCidr(textArgument(value, filter));
  if (range === null) throw invalid(`${filter} needs a range such as 10.0.0.0/16, not ${shown(value)}.`);
  return range;
}
