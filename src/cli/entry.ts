// The entry point. Keep its imports few: loading modules takes most of a short command's time.
import { writeSync } from 'node:fs';
import { VERSION } from '../library/version.ts';

if (process.argv.length === 3 && process.argv[2] === '--version') {
  printVersion();
} else {
  void start();
}

async function start(): Promise<void> {
  (await import('./host/code-cache.ts')).useCodeCache(__dirname, process.argv[2]);
  await (await import('./main.ts')).main();
}

function printVersion(): void {
  try {
    // Twice as fast as process.stdout, which loads the stream machinery first.
    writeSync(1, `${VERSION}\n`);
  } catch {
    // stdout is closed.
  }
}
