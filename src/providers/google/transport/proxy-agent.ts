// The build gives this module to Google's library in place of the package https-proxy-agent, whose requests Node 26
// fails when the server answers quickly. An `agent` among the client's options would not do: the library passes no
// options on to the clients that it makes for a federated or an impersonating credential file.
import { Agent } from 'node:https';
import { readProxy } from '../../../http/proxy.ts';

/** The library calls it with `new`, and takes a function of the URL for an agent. Plain http goes directly. */
export function HttpsProxyAgent(address: string): (url: URL) => Agent | undefined {
  // Node ignores a proxy that is written without its scheme.
  const agent = new Agent({ proxyEnv: { HTTPS_PROXY: readProxy({ HTTPS_PROXY: address })?.url.href } });
  return (url) => (url.protocol === 'https:' ? agent : undefined);
}
