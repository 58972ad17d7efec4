// The keys `project`, `region`, `zone` and `labels`, from infra.yaml down to a step.

import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import {
  COMMON_KEYS,
  type CommonKeys,
  EXAMPLE_PLACES,
  PLACE_KEYS,
  type PlaceKey,
} from '../../core/steps/common-keys.ts';
import { withDeclared } from '../../core/values/declared.ts';
import { isKnown, isMap, isUnknown, scalarText, type Unknown, type ValueObject } from '../../core/values/value.ts';
import { PassedError } from '../template/passed.ts';
import { follow, Missing, type Path } from '../template/paths.ts';
import { child, entryOf, type MapNode, positionOf, positionText, type TreeNode } from '../yaml/tree.ts';
import type { Renderer } from './render.ts';

/** A key of place, as the nearest level has it. */
export interface Place {
  readonly value: string | Unknown;
  readonly level: KeyLevel;
  readonly node: TreeNode;
  /** Why no step may use the value. */
  readonly refusal?: Diagnostic;
}

interface LevelSource {
  /** A step's tool, or `defaults`. */
  readonly node: MapNode | null;
  readonly outer: KeyLevel | null;
  /** Makes a renderer whose templates read their own keys from `level`. */
  readonly renderer: (level: KeyLevel) => Renderer;
  /** The level is a step's, where a key that nothing uses is an error. */
  readonly isOfStep?: boolean;
  /** Judges a key that this level takes from further out. */
  readonly refusalOf?: (key: PlaceKey, inherited: Place) => Diagnostic | undefined;
}

export function hasCommonKeys(node: TreeNode | null): boolean {
  return COMMON_KEYS.some((key) => entryOf(node, key) !== undefined);
}

/** The value of `infra.project`, `infra.region` or `infra.zone`. Throws TemplateError. */
export function placeValue(level: KeyLevel | undefined, key: PlaceKey, path: Path): Rendered | Missing {
  const place = level?.place(key);
  if (place === undefined)
    return new Missing(`infra.${key} is not set`, () => `write ${key}: ${EXAMPLE_PLACES[key]} in defaults`);
  place.level.used.add(key);
  if (place.refusal !== undefined) throw new PassedError([place.refusal], place.node);
  return follow({ [key]: place.value }, path, 'infra', null);
}

/** One place where the keys can stand. Each key is rendered when it is first read. */
export class KeyLevel {
  /** Of its own keys, those that a step or a template has used. */
  readonly used = new Set<PlaceKey>();
  readonly #source: LevelSource;
  readonly #places = new Map<PlaceKey, Place | undefined>();
  #all: CommonKeys | undefined;
  #open = 0;

  constructor(source: LevelSource) {
    this.#source = source;
  }

  get isOfStep(): boolean {
    return this.#source.isOfStep === true;
  }

  place(key: PlaceKey): Place | undefined {
    if (this.#places.has(key)) return this.#places.get(key);
    const node = child(this.#source.node, key);
    // In `project: "{{ infra.project }}-logs"`, the template reads the inherited value.
    if (node !== null) this.#places.set(key, this.#source.outer?.place(key));
    const value = node === null ? undefined : this.#render(key, node);
    const place = node === null || value === undefined ? this.#inherited(key) : { value, level: this, node };
    this.#places.set(key, place);
    return place;
  }

  #inherited(key: PlaceKey): Place | undefined {
    const { outer, refusalOf } = this.#source;
    const place = outer?.place(key);
    if (place === undefined) return undefined;
    const refusal = place.refusal ?? refusalOf?.(key, place) ?? this.#strayZone(key, place);
    return refusal === undefined ? place : { ...place, refusal };
  }

  /** The values of all four keys. */
  get all(): CommonKeys {
    if (this.#all !== undefined) return this.#all;
    const places = PLACE_KEYS.map((key) => [key, this.place(key)?.value]).filter(([, value]) => value !== undefined);
    const labels = this.#labels();
    const all = { ...Object.fromEntries(places), ...(Object.keys(labels).length > 0 && { labels }) };
    if (this.#open === 0) this.#all = all;
    return all;
  }

  /** The value of the level's own key. */
  own(key: PlaceKey): Place | undefined {
    const place = child(this.#source.node, key) === null ? undefined : this.place(key);
    return place?.level === this ? place : undefined;
  }

  #render(key: PlaceKey, node: TreeNode): string | Unknown | undefined {
    const renderer = this.#source.renderer(this);
    this.#open += 1;
    const rendered = renderer.omits(node) ? null : renderer.value(node, key);
    this.#open -= 1;
    if (rendered === null) return undefined;
    // After an error the key still has a value, so that no step reports it as missing too.
    const value = rendered === undefined ? EXAMPLE_PLACES[key] : withDeclared(rendered);
    if (isUnknown(value)) return value;
    const text = typeof value === 'object' ? '' : scalarText(value).replace(new RegExp(`^${key}s/`), '');
    if (/^[^\s/]+$/.test(text)) return text;
    renderer.findings.mustBe(key, `the id of a ${key}, such as ${EXAMPLE_PLACES[key]}`, node);
    return EXAMPLE_PLACES[key];
  }

  /** A label without a value drops the inherited one. */
  #labels(): ValueObject {
    const inherited = this.#source.outer?.all.labels ?? {};
    const node = child(this.#source.node, 'labels');
    if (node === null) return inherited;
    const renderer = this.#source.renderer(this);
    const own = renderer.omits(node) ? null : renderer.static(node, 'labels');
    if (own == null) return inherited;
    if (!isMap(own) || !isKnown(own) || Object.values(own).some((value) => value !== null && typeof value === 'object'))
      return renderer.findings.mustBe('labels', 'a mapping of strings, such as { team: shop }', node) ?? inherited;
    const merged = Object.entries({ ...inherited, ...own }).filter(([, value]) => value !== null);
    return Object.fromEntries(merged.map(([name, value]) => [name, String(value)]));
  }

  #strayZone(key: PlaceKey, { value: zone, node: zoneNode }: Place): Diagnostic | undefined {
    const region = key === 'zone' ? this.own('region') : undefined;
    if (typeof region?.value !== 'string' || typeof zone !== 'string' || zone.startsWith(`${region.value}-`))
      return undefined;
    const detail = `The zone ${zone}, from ${positionText(zoneNode)}, is not in the region ${region.value}.`;
    const hint = `write zone: ${region.value}-b, or another of its zones, beside this region`;
    return diagnostic('INPUT_CONFLICT', detail, { source: positionOf(region.node), hint });
  }
}
