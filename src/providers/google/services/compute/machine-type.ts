import { lastId } from '../../../../core/text/last-part.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import type { CallsFor, MethodCall } from '../../generic/model/calls.ts';
import type { ForeseenRefusal } from '../../generic/model/kind-rules.ts';

const ANY_PLATFORM = 'Automatic';

const isPinned = ({ minCpuPlatform }: JsonObject) => !/^(automatic)?$/i.test(String(minCpuPlatform ?? ''));

const SET_TYPE: MethodCall = {
  method: 'setMachineType',
  content: ({ machineType }) => ({ body: {}, slots: [['machineType', machineType]] }),
};
const SET_PLATFORM: MethodCall = {
  method: 'setMinCpuPlatform',
  content: ({ minCpuPlatform }) => ({ body: { minCpuPlatform: minCpuPlatform ?? ANY_PLATFORM } }),
};
const UNPIN_PLATFORM: MethodCall = { ...SET_PLATFORM, content: () => ({ body: { minCpuPlatform: ANY_PLATFORM } }) };

/**
 * Writes `machineType` and `minCpuPlatform`. Each has a request of its own, which Google refuses if the two would not
 * fit afterwards. So if both change, the machine has no platform while it gets its new type.
 */
export const typeCalls: CallsFor = ({ paths, before, after }) => {
  const changes = (field: string) => paths.some(([key]) => key === field);
  if (!changes('minCpuPlatform')) return [SET_TYPE];
  if (!changes('machineType')) return [SET_PLATFORM];
  return [...(isPinned(before) ? [UNPIN_PLATFORM] : []), SET_TYPE, ...(isPinned(after(before)) ? [SET_PLATFORM] : [])];
};

/** By a platform's maker: families that have none of its processors. E2 takes no platform at all. */
const FAMILIES_WITHOUT: Readonly<Record<string, RegExp>> = { AMD: /^(e2|[ncm]\d)-/, Intel: /^(e2|[nct]\dd)-/ };

const typeOf = (machine: JsonObject) => lastId(textAt(machine, 'machineType'));

/** Google would refuse such a pair only after the machine has been stopped. */
export function unfitPlatform(next: JsonObject, live: JsonObject): ForeseenRefusal | null {
  const [type, platform] = [typeOf(next), textAt(next, 'minCpuPlatform')];
  if (type === typeOf(live) && platform === textAt(live, 'minCpuPlatform')) return null;
  const fits = !Object.entries(FAMILIES_WITHOUT).some(
    ([maker, types]) => platform.startsWith(maker) && types.test(type),
  );
  if (fits) return null;
  return {
    detail: `The machine type ${type} does not offer the CPU platform ${platform}.`,
    hint: `Write "minCpuPlatform: ${ANY_PLATFORM}", or a platform of that type.`,
  };
}
