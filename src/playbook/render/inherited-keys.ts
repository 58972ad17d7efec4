// The keys `project`, `region`, `zone` and `labels`, from infra.yaml down to a step.

import { type Diagnostic, diagnostic, type SourcePosition } from '../../core/diagnostics.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import {
  COMMON_KEYS,
  type CommonKeys,
  EXAMPLE_PLACES,
  PLACE_KEYS,
  type PlaceKey,
} from '../../core/steps/common-keys.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import {
  isMap,
  isUnknown,
  type Json,
  scalarText,
  type Unknown,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import { PassedError } from '../template/passed-template-text.ts';
import { follow, Missing, type Path } from '../template/path-lookup.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { child, entryOf, type MapNode, positionOf, positionText, type TreeNode } from '../yaml/tree.ts';

/** A key of place, as the nearest level has it. */
export interface Place {
  readonly value: string | Unknown;
  readonly level: KeyLevel;
  readonly node: TreeNode;
  /** Why no step may use the value. */
  readonly refusal?: Diagnostic;
  /** The refusal is that the zone lies outside a nearer region. */
  readonly isOutsideRegion?: true;
}

/** The part of `Renderer` that the keys need. */
interface KeyRenderer {
  readonly findings: Findings;
  omits(node: TreeNode): boolean;
  value(node: TreeNode, what: string): Value | undefined;
  static(node: TreeNode, what: string): Json | undefined;
}

interface LevelSource {
  /** A step's tool, or `defaults`. */
  readonly node: MapNode | null;
  readonly outer: KeyLevel | null;
  /** Makes a renderer whose templates read their own keys from `level`. */
  readonly renderer: (level: KeyLevel, findings?: Findings) => KeyRenderer;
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
  /** The keys that are being rendered. */
  readonly #open = new Set<PlaceKey>();
  #labels: ValueObject | undefined;
  #ownLabels: ValueObject = {};
  #all: CommonKeys | undefined;

  constructor(source: LevelSource) {
    this.#source = source;
  }

  get isOfStep(): boolean {
    return this.#source.isOfStep === true;
  }

  /** The values of all four keys. */
  get all(): CommonKeys {
    if (this.#all !== undefined) return this.#all;
    const places = PLACE_KEYS.map((key) => [key, this.place(key)?.value]).filter(([, value]) => value !== undefined);
    const labels = this.#allLabels();
    const all = { ...Object.fromEntries(places), ...(Object.keys(labels).length > 0 && { labels }) };
    if (this.#open.size === 0) this.#all = all;
    return all;
  }

  place(key: PlaceKey): Place | undefined {
    // In `project: "{{ infra.project }}-logs"`, the template reads the inherited value.
    if (this.#open.has(key)) return this.#source.outer?.place(key);
    return this.#places.getOrInsertComputed(key, () => this.#render(key) ?? this.#inherited(key));
  }

  /** The value of the level's own key. */
  own(key: PlaceKey): Place | undefined {
    const place = child(this.#source.node, key) === null ? undefined : this.place(key);
    return place?.level === this ? place : undefined;
  }

  /** Where the nearest level sets the label. */
  sourceOfLabel(name: string): SourcePosition | undefined {
    const { node, outer, renderer } = this.#source;
    const labels = child(node, 'labels');
    if (labels === null || !Object.hasOwn(this.#ownLabels, name)) return outer?.sourceOfLabel(name);
    return renderer(this).findings.locate(positionOf(entryOf(labels, name) ?? labels));
  }

  #inherited(key: PlaceKey): Place | undefined {
    const place = this.#source.outer?.place(key);
    if (place === undefined) return undefined;
    const region = key === 'zone' ? this.own('region') : undefined;
    const { refusal: outer, isOutsideRegion, ...plain } = place;
    // The nearest region decides whether the zone fits.
    const refusal = (region && isOutsideRegion ? undefined : outer) ?? this.#source.refusalOf?.(key, place);
    if (refusal !== undefined) return refusal === outer ? place : { ...plain, refusal };
    const stray = region && outsideRegion(place, region);
    return stray === undefined ? plain : { ...plain, refusal: stray, isOutsideRegion: true };
  }

  /** A default may read a variable that only the playbooks which use it have. So its error waits for a use. */
  #render(key: PlaceKey): Place | undefined {
    const node = child(this.#source.node, key);
    if (node === null) return undefined;
    const { findings: reported } = this.#source.renderer(this);
    const findings = reported.apart();
    const renderer = this.#source.renderer(this, findings);
    this.#open.add(key);
    const rendered = renderer.omits(node) ? null : renderer.value(node, key);
    this.#open.delete(key);
    if (rendered === null) return undefined;
    const value = withDeclared(rendered ?? null);
    const text = typeof value === 'object' ? '' : scalarText(value).replace(new RegExp(`^${key}s/`), '');
    if (isUnknown(value) || /^[^\s/]+$/.test(text))
      return { value: isUnknown(value) ? value : text, level: this, node };
    if (!findings.failed) findings.mustBe(key, `the id of a ${key}, such as ${EXAMPLE_PLACES[key]}`, node);
    const [refusal] = findings.list();
    if (refusal !== undefined && (this.isOfStep || rendered !== undefined)) reported.push(refusal);
    // The key still has a value, so that no step reports it as missing too.
    return { value: EXAMPLE_PLACES[key], level: this, node, ...(refusal && { refusal }) };
  }

  /** A label without a value drops the inherited one. */
  #allLabels(): ValueObject {
    if (this.#labels !== undefined) return this.#labels;
    const { outer, node: keys, renderer } = this.#source;
    // A label may read another step's name, for which that step asks for its keys.
    this.#labels = outer === null ? {} : outer.#allLabels();
    const node = child(keys, 'labels');
    this.#ownLabels = node === null ? {} : renderLabels(node, renderer(this));
    const merged = Object.entries({ ...this.#labels, ...this.#ownLabels }).filter(([, value]) => value !== null);
    this.#labels = Object.fromEntries(merged.map(([name, value]) => [name, String(value)]));
    this.#all = undefined;
    return this.#labels;
  }
}

function renderLabels(node: TreeNode, renderer: KeyRenderer): ValueObject {
  const labels = renderer.omits(node) ? null : renderer.static(node, 'labels');
  if (labels == null) return {};
  if (isMap(labels) && Object.values(labels).every((value) => value === null || typeof value !== 'object'))
    return labels;
  renderer.findings.mustBe('labels', 'a mapping of strings, such as { team: shop }', node);
  return {};
}

function outsideRegion(zone: Place, region: Place): Diagnostic | undefined {
  if (typeof zone.value !== 'string' || typeof region.value !== 'string' || zone.value.startsWith(`${region.value}-`))
    return undefined;
  const detail = `The zone ${zone.value}, from ${positionText(zone.node)}, is not in the region ${region.value}.`;
  const hint = `write zone: ${region.value}-b, or another of its zones, beside this region; a regional disk or group has its region in the input`;
  return diagnostic('PLACE_CONFLICT', detail, { source: positionOf(region.node), hint });
}
