import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';

/** The report's text, and its commands without `infra` and the flags that lead to the test's cloud. */
export async function printed(cloud: AnyCloud, line = 'drift playbook.yaml') {
  const { stdout } = await cloud.run(line.split(' '));
  const commands = (verb: string) =>
    [...stdout.matchAll(new RegExp(`^ +infra (${verb} .*?)( --(allow-endpoint|yc) .*)?$`, 'gm'))].map(
      ([, words = '']) => words.replaceAll("'", ''),
    );
  return { text: stdout.replaceAll(/\s+/g, ' '), undo: commands('plan'), accept: commands('adopt') };
}
