import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FakeClock } from '../fake-clock.ts';
import { closeAfterwards } from '../opened.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { infraInside } from './cli-host.ts';

const CLIENT = fileURLToPath(new URL('relay-client.cjs', import.meta.url));

/**
 * An entry that takes the built program's place in the test of a script. It has each command line run inside this
 * process, at a fraction of the cost. It relays neither stdin nor signals.
 */
export async function relayedCli(clock?: FakeClock): Promise<string> {
  const folder = temporaryFolder();
  const [socket, entry] = [join(folder, 'socket'), join(folder, 'infra.cjs')];
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const chunks: Buffer[] = [];
    client.on('data', (chunk: Buffer) => chunks.push(chunk));
    client.on('end', async () => {
      const { argv, cwd, env } = JSON.parse(Buffer.concat(chunks).toString());
      client.end(
        JSON.stringify(await infraInside(argv, { cwd, env, ...(clock && { now: clock.now, timing: clock.timing }) })),
      );
    });
  });
  await once(server.listen(socket), 'listening');
  closeAfterwards({ close: () => void server.close() });
  writeFileSync(entry, `require(${JSON.stringify(CLIENT)})(${JSON.stringify(socket)});\n`);
  return entry;
}
