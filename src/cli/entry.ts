// The entry point. Keep its imports few: loading modules takes most of a short command's time.
import { writeSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { VERSION } from '../library/version.ts';

if (process.argv.length === 3 && process.argv[2] === '--version') {
  printVersion();
} else {
  // The cache sits beside the code, so the same permissions protect both.
  enableCompileCache(`${__dirname}/cache`);
  void import('./main.ts').then(({ main }) => main());
}

function printVersion(): void {
  try {
    // Twice as fast as process.stdout, which loads the stream machinery first.
    writeSync(1, `${VERSION}\n`);
  } catch {
    // stdout is closed.
  }
}
