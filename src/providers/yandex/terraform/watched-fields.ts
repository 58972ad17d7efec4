// The undeclared fields of a resource beside a state. Both the state's copy and the live resource pass through here.
import { type FindUndeclared, fingerprint, type Setting } from '../../../core/changes/baseline.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import type { Live } from '../live-resource.ts';
import { outlineOf, withKeyRing } from '../machine/metadata.ts';
import { undeclaredOf } from '../read/compare.ts';

export type Metadata = Readonly<Record<string, string>>;

/** A machine's settings that only a state has a word on. `disk` has the fields of its boot disk. */
export function machineSettings(disk: JsonObject | undefined, publicAddress: string | undefined): JsonObject {
  return {
    boot_disk: { size_gib: disk?.['size_gib'] ?? null, type: disk?.['type'] ?? null },
    public_address: publicAddress ?? null,
  };
}

/** Unlike a log, a state has the values of a machine's metadata. They are compared by fingerprints, which no report shows. */
export function watchedFieldsOf(live: Live, further: JsonObject, ofMachine: Metadata | undefined): FindUndeclared {
  const metadata = ofMachine ?? live.nodeMetadata;
  const watchedSettings = { ...live.watchedSettings, ...further };
  const find = undeclaredOf({ ...live, watchedSettings, metadata: metadata && outlineOf(metadata) });
  const withFingerprint = (setting: Setting): Setting => {
    const [field, item = ''] = setting.keys;
    return field === 'metadata' && isHidden(setting.value)
      ? { ...setting, mark: fingerprint(metadata?.[item] ?? '') }
      : setting;
  };
  return (desired) => {
    const fields = withKeyRing(find(desired));
    const omitted = fields.omitted.filter(({ reason }) => reason !== 'assigned_values');
    return { ...fields, settings: fields.settings.map(withFingerprint), omitted };
  };
}

/** Names a security group's rule, such as `ingress tcp 22 0.0.0.0/0`. */
export function ruleKey(element: Json): string {
  const rule = objectOf(element);
  const ports = [...new Set([rule['from_port'], rule['to_port']])].join('-');
  const ends = ['cidr', 'security_group_id', 'predefined'].map((key) => textAt(rule, key));
  return [rule['direction'], rule['protocol'], ports, ...ends, ...listOf(rule['cidrs'])].filter(Boolean).join(' ');
}
