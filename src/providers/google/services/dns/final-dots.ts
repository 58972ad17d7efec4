// Cloud DNS refuses a name without its final dot. A record that takes another's place would fail after the old one is
// deleted, so this is an error for every endpoint.
import { lastId } from '../../../../core/text/last-part.ts';
import { eachLeafBelow } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import { display, isUnknown, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { type InputPath, type LinkProblem, problem } from '../../../kit/inputs.ts';

/** The values of these types end in a host name. */
const WITH_TARGET = /^(ALIAS|CNAME|MX|NS|PTR|SRV)$/;

export function checkZoneName({ dnsName }: ValueObject): readonly LinkProblem[] {
  return lackingDot(dnsName, ['dnsName']);
}

export function checkRecordNames(desired: ValueObject): readonly LinkProblem[] {
  const { name = '' } = desired;
  const pieces = isUnknown(name) ? (name.parts ?? []) : [name];
  const [, record, type = ''] = /\/rrsets\/(.+)\/(\w+)$/.exec(String(pieces.at(-1))) ?? [];
  const problems = lackingDot(record, ['name']);
  if (WITH_TARGET.test(type || lastId(String(display(name)))))
    eachLeafBelow(
      desired,
      (key) => key === 'rrdatas',
      (leaf, keys) => problems.push(...lackingDot(leaf as Value, keys.map(String))),
    );
  return problems;
}

function lackingDot(value: Value | undefined, path: InputPath): LinkProblem[] {
  if (typeof value !== 'string' || isHidden(value) || /(^|\.)\s*$/.test(value)) return [];
  const detail = `Cloud DNS takes only full names with a final dot, and ${JSON.stringify(value)} has none.`;
  const isFull = value.includes('.');
  const hint = isFull ? `write "${value}."` : "write the whole name, with the zone's name and its final dot";
  return [problem(path, detail, 'INVALID_VALUE', hint)];
}
