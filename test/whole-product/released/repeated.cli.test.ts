import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { differences, newDangerOf } from './compare.ts';
import { commandsOf } from './left-folder.ts';

const BEFORE_060 = ['0.1.0', '0.2.0', '0.3.0', '0.4.0', '0.5.0'];

/** Results that a later version corrected, with the expected differences. */
const CORRECTED: Readonly<Record<string, readonly string[]>> = {
  // Equal elements of a loop count once.
  '0.1.0/mistakes': ['diagnostics: no DUPLICATE_STEP'],
  // A Yandex machine's SSH keys are compared, and so are no gap.
  '0.5.0/drift-later': ['not_checked'],
  '0.6.0/drift-later': ['not_checked'],
  '0.7.0/drift-later': ['not_checked'],
  // A SQL instance and its database hold data.
  '0.2.0/log-owned': ['owned[52].protected: false became true', 'owned[53].protected: false became true'],
  // A new tier restarts a SQL instance.
  '0.4.0/plan-deploy': newDangerOf(5),
  '0.5.0/plan-deploy': newDangerOf(5),
  '0.6.0/plan-deploy': newDangerOf(5),
  '0.7.0/plan-deploy': newDangerOf(5),
  // A new SQL instance gets a public address by default.
  ...Object.fromEntries(
    ['0.4.0', '0.5.0', '0.6.0', '0.7.0'].flatMap((release) =>
      ['plan-shop', 'apply-shop'].map((name) => [`${release}/${name}`, newDangerOf(5)]),
    ),
  ),
};

/** The stack foundation keeps its claim on three resources that media-prod finds later, so it does not record them again. */
const KEPT_CLAIMS: Readonly<Record<string, RegExp>> = {
  'plan-later': /^(digest|steps\[(4|13|35)\]\.record):/,
  'apply-later': /^((steps\[\d+\]\.provider_fact\.)?digest|steps\[(4|13|35)\]\.(record|provider_fact)):/,
  'drift-later': /^resources\[(12|22|39)\]\.stack: "foundation" became "media-prod"/,
  'log-owned': /^owned\[(12|22|23|39|49)\]\.stack: "foundation" became "media-prod"/,
  'log-verify': /^rows: (153 became 150|192 became 189)/,
};

/** `actual` has the live link, where the releases repeated the declared name. */
const LIVE_LINK = /^steps\[\d+\]\.actual\.network: "(.*)" became "https:\/\/www\.googleapis\.com\/compute\/v1\/\1"$/;

/** The report of an apply has the real value, where the releases repeated the plan's placeholder. */
function isFilledIn(name: string, line: string): boolean {
  const [, before, after] = /^steps\[\d+\]\.(?:desired|would_call)\S*: (".*") became (".*")$/.exec(line) ?? [];
  if (!name.startsWith('apply') || before === undefined || after === undefined) return false;
  const around = before.split(/\(known after apply: [^)]+\)/).map((text) => text.replace(/\W/g, '\\$&'));
  return new RegExp(`^${around.join('[\\w/]+')}$`).test(after);
}

function isCorrectedBy060(release: string, name: string, line: string): boolean {
  return (
    BEFORE_060.includes(release) && (KEPT_CLAIMS[name]?.test(line) || LIVE_LINK.test(line) || isFilledIn(name, line))
  );
}

function read(text: string): unknown {
  return text.startsWith('{\n') || text.indexOf('\n') === text.length - 1
    ? JSON.parse(text)
    : text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line));
}

const digestIn = (document: unknown) => (document as { digest?: string }).digest;

test.each([...BEFORE_060, '0.6.0', '0.7.0'])(
  'the commands of %s give the same exit codes, digests and JSON keys, in the same order',
  async (release) => {
    const folder = join(ROOT, 'fixtures/released', release);
    const cwd = temporaryFolder();
    for (const file of readdirSync(folder))
      if (file.endsWith('.yaml')) copyFileSync(join(folder, file), join(cwd, file));

    // A script confirms the digest that its plan has just printed.
    const digests = new Map<string | undefined, string | undefined>();
    for (const { name, code, argv } of commandsOf(release)) {
      const ended = await infraInside([...argv.map((word) => digests.get(word) ?? word), '--format', 'json'], { cwd });
      const released = read(readFileSync(join(folder, `json/${name}.json`), 'utf8'));
      digests.set(digestIn(released), digestIn(read(ended.stdout)));
      const corrected = CORRECTED[`${release}/${name}`] ?? [];
      const found = differences(released, read(ended.stdout)).filter(
        (line) => !corrected.some((place) => line.startsWith(place)) && !isCorrectedBy060(release, name, line),
      );
      expect.soft({ name, code: ended.code, found }).toEqual({ name, code, found: [] });
    }
  },
  300_000,
);
