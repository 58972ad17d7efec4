import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readTerraformFile } from '../../../../src/providers/google/terraform/convert/translate-state.ts';
import { rootBlockOf } from '../../../../src/providers/kit/terraform/part.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { casesOf } from '../../../support/soak.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const STATES = ['back-office', 'landing-zone', 'web-service'].map((name) => `${name}/terraform.tfstate`);
/** Some are words of the template language, or of JavaScript's objects. */
const NAMES = ['env', 'Env_2', 'region_9', 'items', 'in', 'none', 'true', 'constructor', 'data', 'body'];

test.each([...STATES, 'state.json', 'plan.json'])(
  'no word of --set changes what the first environment of %s declares',
  async (file) => {
    const cwd = temporaryFolder();
    writeFileSync(join(cwd, 'tf.json'), fixture(file));
    const { instances } = readTerraformFile(String(fixture(file)), file);
    const blocks = [...new Set(instances.filter(({ isData }) => !isData).map(({ address }) => rootBlockOf(address)))];
    const run = (...words: string[]) => infraInside(words, { cwd, env: {} });
    const runImport = (flags: readonly string[]) =>
      run('import', '--from-terraform', 'tf.json', '--short', '--stack', 'prod', ...flags);
    async function declaredBy(text: string): Promise<string[]> {
      // A step that is held for its secret gets one, so that the playbook loads.
      writeFileSync(join(cwd, 'p.yaml'), text.replace(/\{\{ env\.\w+ \}\}/g, "{{ 'stand-in' | secret }}"));
      const planned = await run('plan', 'p.yaml', '--offline', '--format', 'json');
      expectExit(planned, 0);
      const steps: Record<string, unknown>[] = JSON.parse(planned.stdout).steps;
      const texts = steps.map(({ action, urn, desired, would_call }) =>
        JSON.stringify([action, urn, desired, would_call]),
      );
      // A step's name loses the word, so that it fits every environment. A key's first rotation follows the clock.
      const varying = /(?<=known after apply: )\S*?(?=\.resource)|(?<="nextRotationTime":")[^"]*/g;
      return texts.map((text) => text.replace(varying, '')).sort();
    }
    let compared = 0;
    const chosen = fc.uniqueArray(fc.tuple(fc.constantFrom(...NAMES), fc.noBias(fc.nat())), {
      selector: ([name]) => name,
      minLength: 1,
      maxLength: 3,
    });
    await fc.assert(
      fc.property(fc.option(fc.subarray(blocks, { minLength: 1 }), { freq: 2 }), chosen, async (part, picks) => {
        const targets = (part ?? []).flatMap((block) => ['--target', block]);
        const plain = await runImport(targets);
        fc.pre(!plain.stderr.includes('has no resource that a playbook could declare'));
        expectExit(plain, 0);
        const before = await declaredBy(plain.stdout);
        const inputs = before.map((step) => JSON.stringify(JSON.parse(step)[2])).join();
        const words = [
          ...new Set([/[A-Za-z0-9]+(?!\w*":)/g, /\w+[.-]\w+/g].flatMap((form) => inputs.match(form) ?? [])),
        ];
        const sets = picks.flatMap(([name, at]) => ['--set', `${name}=${words[at % words.length]}`]);
        const short = await runImport([...targets, ...sets]);
        fc.pre(!/error\[USAGE\][\s\S]*--set/.test(short.stderr));
        expectExit(short, 0);
        expect(await declaredBy(short.stdout), sets.join(' ')).toEqual(before);
        compared++;
      }),
      { numRuns: casesOf(50) },
    );
    expect(compared).toBeGreaterThan(0);
  },
  600_000,
);
