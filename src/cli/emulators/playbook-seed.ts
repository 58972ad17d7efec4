import type { Playbook, Step } from '../../core/step.ts';
import { isUnknown, sha256Hex, type Value, type ValueObject } from '../../core/value.ts';
import type { EmulatorSeed } from '../../emulator/google/options.ts';
import type { FakeYcImageSeed, FakeYcSeed } from '../../emulator/yc/options.ts';

const ORGANIZATION = /^organizations\/(\d{1,25})(?:\/|$)/;
const BILLING_ACCOUNT = /^(?:billingAccounts\/)?([0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6})(?:\/|$)/;
const DEFAULT_DISPLAY_NAME = 'emulator.example';

/** The organisations and billing accounts that the playbook names, since no step can create them. */
export function seedOf(playbook: Playbook): EmulatorSeed {
  const organizations = new Map<string, string>();
  const accounts = new Set<string>();
  for (const step of playbook.steps) {
    const name = step.guard?.requireOrgDisplayName ?? null;
    for (const text of textsOf(step)) {
      const id = ORGANIZATION.exec(text)?.[1];
      if (id !== undefined && (name !== null || !organizations.has(id)))
        organizations.set(id, name ?? DEFAULT_DISPLAY_NAME);
      const account = BILLING_ACCOUNT.exec(text)?.[1];
      if (account !== undefined) accounts.add(account);
    }
  }
  const [first] = organizations.keys();
  return {
    organizations: [...organizations].map(([id, displayName]) => ({ id, displayName })),
    billingAccounts: [...accounts].map((id) => ({
      id,
      open: true,
      ...(first === undefined ? {} : { parent: `organizations/${first}` }),
    })),
  };
}

function textsOf(step: Step): readonly string[] {
  const { requireOrg, requireBillingAccount } = step.guard ?? { requireOrg: null, requireBillingAccount: null };
  const pinned = [requireOrg === null ? null : `organizations/${requireOrg}`, requireBillingAccount];
  return [...pinned.filter((text): text is string => text !== null), ...strings(step.input)];
}

function strings(value: Value): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null || isUnknown(value)) return [];
  return Object.values(value).flatMap((item: Value) => strings(item));
}

/** The folders and images that the playbook names, since no step can create them. */
export function ycSeedOf(playbook: Playbook): FakeYcSeed {
  const folders = new Map<string, string | null>();
  const images: FakeYcImageSeed[] = [];
  for (const { provider, settings, guard, input } of playbook.steps) {
    const folder = provider === 'yandex' ? settings?.['folder_id'] : undefined;
    if (typeof folder === 'string') folders.set(folder, guard?.requireCloudId ?? folders.get(folder) ?? null);
    if (provider === 'yandex') images.push(...imagesOf(input));
  }
  return {
    folders: [...folders].map(([id, cloudId]) => ({ id, ...(cloudId === null ? {} : { cloudId }) })),
    images,
  };
}

function imagesOf({ image_id: id, image_family: family, image_folder_id: folder }: ValueObject): FakeYcImageSeed[] {
  if (typeof family !== 'string') return typeof id === 'string' ? [{ id }] : [];
  const folderId = typeof folder === 'string' ? folder : 'standard-images';
  return [{ id: `fd8${sha256Hex(`${folderId}/${family}`).slice(0, 17)}`, family, folderId }];
}
