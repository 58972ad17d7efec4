import type { AnyCloud } from '../cloud/any-cloud.ts';
import type { Cloud } from '../cloud/google.ts';
import { READER } from '../scenes/terraform-states.ts';
import { FakeForge, FORGE_TOKEN, type ForgeKind } from './forge.ts';

type Check = 'drift' | 'orphans';

/** The nightly jobs beside the states in the folder `tf`. */
export function openNights(kind: ForgeKind, cloud: Cloud) {
  cloud.writeText('.config/infra/config.yaml', READER);
  return openNightsOf(kind, cloud, `--from-terraform tf --credential reader --endpoint ${cloud.emulator.url}`);
}

/** `told` has the posts that notify people, and `log` the last job's log. */
export async function openNightsOf(kind: ForgeKind, cloud: AnyCloud, words = 'playbook.yaml') {
  const forge = await new FakeForge(kind).start();
  const env = { ...forge.variables({ name: 'schedule' }), [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN };
  const posts = () => [...forge.issues, ...forge.issueComments];
  let log = '';
  const night = async (command: Check = 'drift') => {
    const before = posts();
    const line = `ci ${command} -- ${words} --who${command === 'orphans' ? ' --unmanaged' : ''}`;
    const { code, stdout, stderr } = await cloud.run(line.split(' '), env);
    log = stdout + stderr;
    const told = posts().filter((post) => !before.includes(post));
    return { code, told: told.map(({ body }) => readable(body)) };
  };
  return { forge, env, night, log: () => log };
}

export function readable(markdown = ''): string {
  return markdown.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));
}
