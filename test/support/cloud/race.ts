import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { newSignal } from '../in-memory/signal.ts';
import { closeAfterwards } from '../opened.ts';
import { machine, startCloud, type Variables } from '../scenes/team.ts';

/** A proxy before the emulator that holds chosen requests, so that a test decides how two runs overlap. */
async function startGate(target: string) {
  const holds: { matches(method: string, url: string): boolean; wait(): Promise<void> }[] = [];
  const server = createServer(async (request, response) => {
    const { method = '', url = '', headers } = request;
    const index = holds.findIndex((hold) => hold.matches(method, url));
    if (index !== -1) await holds.splice(index, 1)[0]?.wait();
    const sent = forward(target + url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    request.pipe(sent.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return closeAfterwards({
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** Holds the next request of this method whose URL contains `part`. */
    hold(method: string, part: string) {
      const [reached, opened] = [newSignal(), newSignal()];
      holds.push({
        matches: (sent, url) => sent === method && url.includes(part),
        wait: () => {
          reached.fire();
          return opened.reached;
        },
      });
      return { reached: reached.reached, open: () => opened.fire() };
    },
    close: async () => {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  });
}

/** A cloud behind a gate, and a machine for each stack. All use the log that `log` names, and may share resources. */
export async function startRace(log: Variables | ((origin: string) => Variables)) {
  const cloud = await startCloud();
  const gate = await startGate(cloud.url);
  const variables = typeof log === 'function' ? log(cloud.url) : log;
  const stack = (name: string, steps: readonly object[]) => {
    const own = machine({ ...cloud, url: gate.url }, variables, steps, name);
    own.letStacksShare();
    const destroy = async () => {
      const { digest } = (await own.run('destroy', 'p.yaml')).json;
      return own.run('destroy', 'p.yaml', '--confirm', digest);
    };
    return { ...own, destroy };
  };
  return { cloud, gate, stack };
}
