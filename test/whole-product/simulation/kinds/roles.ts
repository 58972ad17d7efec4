// The kinds that no run draws: the events of needs and releases add them.
import { kindWithId } from './catalogue.ts';
import { LOCATION, named } from './google-kind.ts';
import { type Kind, labels } from './kind.ts';

export function outputTemplate(name: string): string {
  return `{{ needs.base.outputs.${name} }}`;
}

/** A kind of the catalogue without its needs, and with further input. */
function variant(id: string, of: string, more: object): Kind {
  const kind = kindWithId(of);
  return { ...kind, id, needs: [], input: (names) => ({ ...kind.input(names), ...more }) };
}

const TIERED = { labels: { tier: 'first' } };

/** The needed stack publishes one as its output `source`. */
export const HUBS = { google: variant('hub', 'topic', TIERED), yandex: variant('hubnet', 'vpc', TIERED) };

/** A dependant's subscription to the hub, or its subnet in it. Neither can move to another hub. */
export const SPOKES = {
  google: variant('spoke', 'sub', { topic: outputTemplate('source') }),
  yandex: variant('spokenet', 'segment', { network_dependency: undefined, network_id: outputTemplate('source') }),
};

export const MIGRATION: Kind = { ...variant('migration', 'job', { runExecutionToken: 'v0' }), showsState: true };

export const CACHE = named('cache', 'redis.instances', LOCATION, () => ({ tier: 'BASIC', memorySizeGb: 1 }), {
  holdsData: true,
  showsState: true,
  mutableFields: labels(),
});

export function isHub(kind: Kind | undefined): boolean {
  return kind === HUBS.google || kind === HUBS.yandex;
}

export function isSpoke(kind: Kind | undefined): boolean {
  return kind === SPOKES.google || kind === SPOKES.yandex;
}
