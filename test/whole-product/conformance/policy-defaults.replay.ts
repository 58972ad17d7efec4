// Measures whether policies read what Google will hold: on recorded creates, and on the cookbook.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, inject, test } from 'vitest';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { RECIPES, VARIABLES } from '../../support/scenes/recipes.ts';
import { readKind } from './support/recorded.ts';
import { type UnaskedField, unaskedFields } from './support/unasked-fields.ts';

test('a policy reads the fields that Google sets unasked, or says that it cannot tell', () => {
  const creates = inject('facts')
    .recordings.filter(
      (path) => path.endsWith('.json') && /"tier": ?"(cassette|likely)"/.test(readFileSync(path, 'utf8')),
    )
    .flatMap((path) =>
      readKind(path)
        .samples.filter(({ tier }) => tier !== 'unknown')
        .map((sample) => replayed(() => unaskedFields(basename(path).replace(/\..*/, ''), sample))),
    );
  const found = creates.flatMap((fields) => fields ?? []);
  const worst = (samples: readonly UnaskedField[]) =>
    samples.find(({ reading }) => reading === 'wrong') ??
    samples.find(({ reading }) => reading === 'untold') ??
    samples[0];
  const fields = [...Map.groupBy(found, ({ name }) => name).values()].flatMap((samples) => worst(samples) ?? []);
  const [right = [], untold = [], wrong = []] = (['right', 'untold', 'wrong'] as const).map((reading) =>
    fields.filter((field) => field.reading === reading),
  );
  const unread = creates.filter((one) => one === null).length;
  process.stdout.write(
    `In ${creates.length - unread} creates (${unread} more can't be replayed), Google set ${fields.length} fields unasked. ` +
      `A policy reads ${right.length} rightly, can't tell ${untold.length}, and misreads ${wrong.length}:\n` +
      wrong.map(({ name, held }) => `  ${name}: ${JSON.stringify(held).slice(0, 80)}\n`).join(''),
  );
  expect((right.length + untold.length) / fields.length).toBeGreaterThanOrEqual(0.95);
  expect(right.length / fields.length).toBeGreaterThanOrEqual(0.5);
});

test("on the cookbook, the baseline and Google's library can tell each value that they read", async () => {
  const files = readdirSync(inject('policies'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.yaml'),
  );
  // As warnings they stop no apply, so the values that only the apply knows are judged too.
  const library = files.map((file) => `${readFileSync(join(inject('policies'), file), 'utf8')}\nseverity: warning\n`);
  const found: string[] = [];
  for (const recipe of RECIPES) {
    const folder = emulatedFolder(VARIABLES);
    folder.write(recipe.text);
    for (const { text, name } of recipe.files) folder.write(text, name);
    folder.write(library.join('---\n'), 'library.yaml');
    const flags = ['--policy', 'library.yaml', '--format', 'json'];
    if (!recipe.files.some(({ name }) => name === 'infra.yaml'))
      folder.write('policies: [infra/baseline]\n', 'infra.yaml');
    const { digest } = await folder.plan();
    const applied = await folder.run('apply', '--confirm', digest ?? '', ...flags);
    expect(applied.code, applied.stderr).toBe(0);
    const { steps }: PlanDocument = JSON.parse(applied.stdout);
    found.push(
      ...steps
        .flatMap(({ diagnostics }) => diagnostics)
        .flatMap(({ code, detail, hint }) =>
          code === 'POLICY_UNDECIDED' && !hint?.startsWith('Correct the policy') ? `${recipe.task}: ${detail}` : [],
        ),
    );
  }
  process.stdout.write(
    `${RECIPES.length} recipes, ${files.length} constraints: ${found.length} results can't be told.\n`,
  );
  expect(found).toEqual([]);
});

/** The replay of the recordings reports a sample that is no whole life of a resource. */
function replayed<T>(replay: () => T): T | null {
  try {
    return replay();
  } catch {
    return null;
  }
}
