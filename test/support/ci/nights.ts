import type { Cloud } from '../cloud/google.ts';
import { READER } from '../scenes/terraform-states.ts';
import { FakeForge, FORGE_TOKEN, type ForgeKind } from './forge.ts';

/** The nightly jobs beside the states in the folder `tf`. `told` has the posts that notify people. */
export async function openNights(kind: ForgeKind, cloud: Cloud) {
  const forge = await new FakeForge(kind).start();
  cloud.writeText('.config/infra/config.yaml', READER);
  const env = { ...forge.variables({ name: 'schedule' }), [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN };
  const posts = () => [...forge.issues, ...forge.issueComments];
  const night = async (command: 'drift' | 'orphans' = 'drift') => {
    const before = posts();
    const line = `ci ${command} -- --from-terraform tf --who --credential reader --endpoint ${cloud.emulator.url}`;
    const { code } = await cloud.run([...line.split(' '), ...(command === 'orphans' ? ['--unmanaged'] : [])], env);
    const told = posts().filter((post) => !before.includes(post));
    return { code, told: told.map(({ body }) => readable(body)) };
  };
  return { forge, night };
}

export function readable(markdown = ''): string {
  return markdown.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));
}
