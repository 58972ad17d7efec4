import { invalidField } from '../cli/failures.ts';
import type { Instance } from '../world/state.ts';

interface Level {
  readonly cores: readonly number[];
  /** GB per core. */
  readonly memory: readonly number[];
  /** The most GB per core, for numbers of cores that allow less. */
  readonly most?: Readonly<Record<number, number>>;
}

type Platform = Readonly<Record<number, Level>>;

/** From the documentation's page on performance levels. */
const PLATFORMS: Readonly<Record<string, Platform>> = {
  'standard-v1': {
    5: { cores: [2, 4], memory: [0.5, 1, 1.5, 2] },
    20: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: { cores: [...steps(2, 16, 2), 20, 24, 28, 32], memory: steps(1, 8, 1) },
  },
  'standard-v2': {
    5: { cores: [2, 4], memory: [0.25, 0.5, 1, 1.5, 2] },
    20: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    50: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: { cores: [...steps(2, 16, 2), ...steps(20, 80, 4)], memory: steps(1, 16, 1) },
  },
  'standard-v3': {
    20: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    50: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: {
      cores: [...steps(2, 16, 2), ...steps(20, 96, 4)],
      memory: steps(1, 16, 1),
      most: {
        ...{ 24: 13, 28: 11, 32: 10, 44: 14, 48: 13, 52: 12, 56: 11, 60: 10, 64: 10, 68: 9 },
        ...{ 72: 8, 76: 8, 80: 8, 84: 7, 88: 7, 92: 6, 96: 6 },
      },
    },
  },
  'highfreq-v3': { 100: { cores: [...steps(2, 16, 2), ...steps(20, 56, 4)], memory: steps(1, 16, 1) } },
  'amd-v1': {
    20: { cores: [2, 4], memory: [0.5, 1, 1.5] },
    50: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: { cores: [2, 4, 8, 16, 32, 48, 64, 96, 128], memory: steps(1, 6, 1) },
  },
  'standard-v4a': {
    20: { cores: [2, 4], memory: steps(0.5, 2, 0.5) },
    50: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: { cores: [2, 4, 8, 16, 32, 48, 64, 96, 128, 224, 256, 288], memory: [1, 2, 4, 8] },
  },
  'highfreq-v4a': {
    20: { cores: [2, 4], memory: steps(0.5, 2, 0.5) },
    50: { cores: [2, 4], memory: steps(0.5, 4, 0.5) },
    100: { cores: [2, 4, 8, 16, 24, 32, 48, 80], memory: [1, 2, 4, 8, 10, 12] },
  },
};

/** From the documentation's page on GPUs. Each size is GPUs/cores/GB. */
const GPU_SIZES: ReadonlyMap<string, string> = new Map([
  ['gpu-standard-v1', '1/8/96 2/16/192 4/32/384'],
  ['gpu-standard-v2', '1/8/48 2/16/96 4/32/192 8/64/384'],
  ['gpu-standard-v3', '1/28/119 2/56/238 4/112/476 8/224/952'],
  ['gpu-standard-v3i', '1/18/144 2/36/288 4/72/576 8/180/1440'],
  ['gpu-standard-v4', '1/22/220 2/44/440 4/88/880 8/180/1800'],
  ['standard-v3-t4', '1/4/16 1/8/32 1/16/64 1/32/128'],
  ['standard-v3-t4i', '1/4/16 1/8/32 1/16/64 1/32/128'],
]);

/** The cloud adds platforms. One that is named like the others is taken with any size, so that it can be rehearsed. */
const NEWER_PLATFORM = /^[a-z][a-z-]*-v\d[a-z\d-]*$/;

export type MachineSize = Pick<Instance, 'platformId' | 'cores' | 'memory' | 'coreFraction' | 'gpus'>;

/** The wording of these refusals is not verified. */
export function checkMachine({ platformId, cores, memory, coreFraction, gpus = 0 }: MachineSize): void {
  const sizes = GPU_SIZES.get(platformId)?.split(' ');
  if (sizes === undefined && !Object.hasOwn(PLATFORMS, platformId) && NEWER_PLATFORM.test(platformId)) return;
  if (coreFraction === 100 && sizes?.includes(`${gpus}/${cores}/${memory / 2 ** 30}`)) return;
  if (sizes !== undefined || gpus > 0)
    throw invalidField(
      'resources_spec',
      `the specified GPU configuration is not available on platform "${platformId}"`,
    );
  const platform = Object.hasOwn(PLATFORMS, platformId) ? PLATFORMS[platformId] : undefined;
  if (platform === undefined) throw invalidField('platform_id', `Platform "${platformId}" not found`);
  const level = platform[coreFraction];
  const unavailable = (what: string, allowed: readonly (number | string)[]) =>
    invalidField(
      'resources_spec',
      `the specified ${what} is not available on platform "${platformId}"; allowed: ${allowed.join(', ')}`,
    );
  if (level === undefined) throw unavailable('core fraction', Object.keys(platform));
  if (!level.cores.includes(cores)) throw unavailable('number of cores', level.cores);
  const perCore = level.memory.filter((gigabytes) => gigabytes <= (level.most?.[cores] ?? Infinity));
  const allowed = perCore.map((gigabytes) => gigabytes * cores);
  if (!allowed.includes(memory / 2 ** 30)) throw unavailable('amount of memory', allowed);
}

function steps(first: number, last: number, step: number): readonly number[] {
  return Array.from({ length: (last - first) / step + 1 }, (_, at) => first + at * step);
}
