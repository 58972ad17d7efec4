// A set-up that several tests of one file need runs once. Call these in a test file, since its end removes the cloud.
import { Cloud } from './google.ts';
import { copyOf, type YcCloud } from './yandex.ts';

/** Each call gives the same Google cloud, rewound to the end of its set-up. So its tests must not be concurrent. */
export function rewinding<T extends Cloud | { readonly cloud: Cloud }>(setUp: () => Promise<T>): () => Promise<T> {
  const start = async () => {
    const made = await setUp();
    return { made, rewind: (made instanceof Cloud ? made : made.cloud).savepoint() };
  };
  let started: ReturnType<typeof start> | undefined;
  return async () => {
    started ??= start();
    const { made, rewind } = await started;
    rewind();
    return made;
  };
}

/** Each call gives a copy of one Yandex cloud. */
export function copying(setUp: () => Promise<YcCloud>): () => Promise<YcCloud> {
  let original: Promise<YcCloud> | undefined;
  return async () => {
    original ??= setUp();
    return copyOf(await original);
  };
}
