import { join } from 'node:path';
import { RELEASED } from './left-folder.ts';

/** The flags, keys, codes and types of the last release. */
export const CONTRACT = join(RELEASED, '0.18.0/contract');

/** What a release left, by the operands that select a part of it. */
interface Fixture {
  /** The playbooks are applied: they plan no write, and have no drift. */
  readonly settled?: readonly string[];
  /** They plan no write either, but `drift` exits with 2, as it did in that release. */
  readonly drifted?: readonly string[];
  /** The same with an open edit, for which the apply exits with 2 too. */
  readonly open?: readonly string[];
  /** Those of the above that have leftovers, which the plan holds. */
  readonly holding?: readonly string[];
  /** Settled, but for a field that their release has kept. Their first apply records it as an open edit. */
  readonly keeping?: readonly string[];
  /** Their log has a secret in clear, so their first plan has a fact to record. */
  readonly inClear?: readonly string[];
  /** Their log lacks a step's own `protect`, `guard` or `authoritative`, which their first plan records. */
  readonly lackingSafeguard?: readonly string[];
}

const stacks = (names: string) => names.split(' ').map((name) => `--stack ${name}`);

function inEach(releases: string, folder: string, fixture: Fixture): Readonly<Record<string, Fixture>> {
  return Object.fromEntries(releases.split(' ').map((release) => [release + folder, fixture]));
}

const KEPT = {
  settled: stacks('app cleared reader env yc'),
  open: stacks('open'),
  keeping: stacks('app cleared'),
  holding: stacks('app yc'),
};

/** By folder of fixtures/released. A stack that is missing here has a pending edit in its files, or in its cloud. */
export const FIXTURES: Readonly<Record<string, Fixture>> = {
  '0.1.0': { settled: ['later.yaml', 'gateway.yaml'] },
  ...inEach('0.2.0 0.3.0 0.4.0 0.5.0 0.6.0 0.7.0', '', { settled: ['later.yaml', 'gateway.yaml', 'shop.yaml'] }),
  ...inEach('0.3.0 0.4.0 0.5.0 0.6.0 0.7.0', '/modules', { settled: ['modules.yaml --prune', 'machine.yaml --prune'] }),
  ...inEach('0.3.0 0.4.0', '/team', { settled: ['org.yaml', 'shop.yaml'] }),
  '0.5.0/team': { settled: ['org.yaml', 'shop.yaml', 'data.yaml'], lackingSafeguard: ['data.yaml'] },
  ...inEach('0.6.0 0.7.0 0.10.0', '/team', { settled: ['org.yaml', 'shop.yaml', 'data.yaml'] }),
  ...inEach('0.4.0 0.5.0 0.6.0 0.7.0', '/stacks', {
    settled: stacks('base dev pr-11 pr-12 yc yc-pr-12'),
    holding: stacks('pr-11'),
  }),
  ...inEach('0.5.0 0.6.0 0.7.0', '/access', { settled: stacks('yc') }),
  ...inEach('0.6.0 0.7.0', '/joined', { settled: stacks('org app') }),
  '0.7.0/staged': { settled: stacks('old') },
  '0.8.0/edited': { settled: ['--stack old --set release=v1'] },
  '0.9.0/short': { settled: stacks('app hook') },
  '0.10.0/watched': { settled: stacks('app machine') },
  '0.11.0/zoned': { settled: stacks('yc') },
  '0.12.0/priced': { settled: stacks('yc') },
  '0.13.0/embedded': { settled: stacks('app') },
  '0.13.0/freed': {},
  '0.14.0/newer': { settled: stacks('yc'), drifted: stacks('app') },
  '0.15.0/accepted': {},
  '0.15.0/passwords': { settled: ['shop.yaml'] },
  '0.16.0/posted': { settled: ['--all'] },
  '0.16.0/results': { settled: stacks('legacy app db url data yc yc-db'), inClear: stacks('url') },
  '0.16.0/titled': { settled: ['google.yaml --prune', 'yc.yaml --prune'], lackingSafeguard: ['yc.yaml --prune'] },
  '0.17.0/committed': { settled: stacks('titles') },
  '0.17.0/reverted': { settled: stacks('nulls removed declared uncleared masked options yc') },
  '0.18.0/kept': KEPT,
  '0.18.0/team': { ...KEPT, settled: [...KEPT.settled, 'topics.yaml --stack topics --set count=50'] },
  '0.18.0/literals': { settled: stacks('app'), inClear: stacks('app') },
  '0.18.0/killed-google': { settled: ['google.yaml'], holding: ['google.yaml'] },
  '0.18.0/killed-yc': {},
};
