// The entry of dist/fake-yc.cjs. A plan starts the fake `yc` dozens of times, and compiling it takes longer than a command.
import { useCodeCache } from './host/code-cache.ts';

/** Called by the executable that `installFakeYc` writes. */
export async function main(options: { readonly stateFile: string }): Promise<void> {
  useCodeCache(__dirname, 'yc');
  const program = await import('../emulator/yc/main.ts');
  await program.main(options);
}
